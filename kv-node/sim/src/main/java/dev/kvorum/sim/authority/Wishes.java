package dev.kvorum.sim.authority;

import dev.kvorum.core.authority.command.ClusterSetting;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.ShardEpoch;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.ShardState;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Level;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.sim.engine.Dice;
import java.util.ArrayList;
import java.util.List;

/**
 * Draws random commands for the authority, as operators and administrators would send them. Some are invalid or
 * outdated on purpose.
 */
final class Wishes {

    private final AuthorityWorld world;
    private final Dice dice;
    private long session;
    private int operators;

    Wishes(AuthorityWorld world, Dice dice) {
        this.world = world;
        this.dice = dice;
    }

    void onAnswer(CommandResult answer) {
        if (answer instanceof CommandResult.SessionOpened(long number)) {
            session = Math.max(session, number);
        }
    }

    /**
     * Draws the session number to send with a command: 0 for none, the latest one, or the one before it. An operator
     * opens a session before it changes the cluster, and commands of earlier sessions must then be refused.
     */
    long session() {
        return dice.chance(500) ? 0 : Math.max(0, session - dice.below(2));
    }

    Command draw() {
        AuthorityState known = world.checker().latest();
        return switch (dice.below(known.isFounded() ? 10 : 4)) {
            case 0 -> new Command.OpenSession("operator-" + ++operators);
            case 1, 2 -> setting();
            case 3 -> new Command.DeclareBucket(BucketSettings.named("b-" + dice.below(6)));
            case 4 -> weaker(dice.below(6));
            case 5 -> acceptLoss(known);
            case 6 -> retireOwner(known);
            case 7 -> reportOfAnother(known);
            case 8 -> rebuilt(known);
            default -> new Command.RaiseFeatureLevel(1);
        };
    }

    Command setting() {
        return new Command.SetSetting(ClusterSetting.MAX_CONCURRENT_MOVES_PER_NODE, dice.between(1, 64));
    }

    private Command weaker(int bucket) {
        BucketSettings now = BucketSettings.named("b-" + bucket);
        Level write = dice.chance(100) ? Level.ONE : now.write();
        return new Command.AlterBucket(
                new BucketSettings(now.name(), now.mode(), now.conflict(), Level.ONE, write, now.sloppy()));
    }

    /**
     * Draws a command by which an administrator accepts that a shard may have lost writes. It names the shard's present
     * epoch or an earlier one. The authority must refuse an outdated command.
     */
    private Command acceptLoss(AuthorityState known) {
        List<ShardState> candidates = new ArrayList<>(known.shards());
        candidates.removeIf(shard -> shard.loss() == Loss.NONE);
        ShardState shard = dice.pick(candidates.isEmpty() ? known.shards() : candidates);
        return new Command.AcceptLoss(
                shard.shard(), dice.chance(500) ? shard.epoch() : Math.max(1, shard.epoch() - dice.below(8)));
    }

    private Command retireOwner(AuthorityState known) {
        List<NodeEntry> owners = new ArrayList<>(known.nodes().values());
        owners.removeIf(node -> node.registered() == null
                || known.shards().stream().noneMatch(shard -> shard.entry().isReplica(node.id())));
        if (owners.isEmpty()) {
            return setting();
        }
        NodeEntry owner = dice.pick(owners);
        VolumeId volume = owner.registered() == null
                ? world.mintVolume()
                : owner.registered().volume();
        return new Command.Retire(owner.id(), volume);
    }

    /**
     * Draws a report that a replica has rebuilt its shard. It names the shard's present epoch or an earlier one. The
     * authority must ignore an outdated report.
     */
    private Command rebuilt(AuthorityState known) {
        List<ShardState> candidates = new ArrayList<>(known.shards());
        candidates.removeIf(shard -> shard.incomplete().isEmpty());
        if (candidates.isEmpty()) {
            return setting();
        }
        ShardState shard = dice.pick(candidates);
        NodeId node = shard.incomplete().first();
        NodeEntry entry = known.node(node);
        VolumeId volume = entry == null || entry.registered() == null
                ? world.mintVolume()
                : entry.registered().volume();
        long epoch = dice.chance(700) ? shard.epoch() : Math.max(1, shard.epoch() - dice.below(8));
        return new Command.Rebuilt(node, volume, List.of(new ShardEpoch(shard.shard(), epoch)));
    }

    /**
     * Draws a report that a replica has passed the barrier of its shard's present epoch. Such reports carry the
     * sender's volume id, and this one names a former or unknown volume. The authority must ignore it.
     */
    private Command reportOfAnother(AuthorityState known) {
        ShardState shard = dice.pick(known.shards());
        for (ShardState each : known.shards()) {
            shard = each.isSettled() ? shard : each;
        }
        NodeId member = shard.isSettled()
                ? shard.entry().replicas().getFirst()
                : shard.awaited().first();
        NodeEntry node = known.node(member);
        VolumeId volume = node == null || node.former().isEmpty() ? world.mintVolume() : dice.pick(node.former());
        return new Command.BarrierPassed(member, volume, List.of(new ShardEpoch(shard.shard(), shard.epoch())));
    }
}
