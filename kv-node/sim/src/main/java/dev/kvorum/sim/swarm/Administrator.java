package dev.kvorum.sim.swarm;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Level;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.sim.authority.Agreed;
import dev.kvorum.sim.authority.AuthorityShell;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * The operator and the person who run a simulated cluster. They change buckets and the ring, retire nodes and accept
 * losses, by commands to the authority. Under faults a command may be lost, or be outdated when it arrives.
 */
final class Administrator {

    private static final long LOOK_US = 50_000;
    private static final long ASK_AGAIN_US = 500_000;

    private final World world;
    private final Dice dice;
    private final TreeMap<Integer, Long> excusedUs = new TreeMap<>();

    /** The newest session in which a command was sent that changes the cluster; 0 if none was. */
    private long usedSession;

    private boolean finishing;

    Administrator(World world, Dice dice) {
        this.world = world;
        this.dice = dice;
        world.authority().listen(this::onAgreed);
        tend();
    }

    private AuthorityState state() {
        return world.authority().latest();
    }

    /** Whether the cluster is founded, has all features, and takes this administrator's commands. */
    boolean isReady() {
        return state().featureLevel() == world.featureLevel()
                && state().session().number() > 0;
    }

    /** Whether no command of the time of faults can take effect any more, because its session has ended. */
    boolean isDone() {
        return isReady() && state().session().number() > usedSession && !lacksLeaderBucket();
    }

    /** Ends the changes. From now on, each possible loss is accepted. */
    void finish() {
        finishing = true;
    }

    /** Sends the commands that must take effect, until they have. */
    private void tend() {
        List<Command> due = new ArrayList<>(finishing ? acceptances() : List.of());
        if (needsRaise()) {
            due.add(new Command.RaiseFeatureLevel(world.featureLevel()));
        }
        if (state().isFounded() && state().session().number() <= (finishing ? usedSession : 0)) {
            due.add(new Command.OpenSession("simulator"));
        }
        if (isReady() && lacksLeaderBucket() && dice.chance(30)) {
            due.add(new Command.DeclareBucket(BucketSettings.led("led")));
        }
        due.forEach(command -> anyNode().submit(0, 0, command));
        world.schedule().after(due.isEmpty() ? LOOK_US : ASK_AGAIN_US, this::tend);
    }

    /**
     * A cluster that was founded above these features is left to its own raise while faults last. That may take an
     * hour, if a node has restarted and the leader has not seen the whole log.
     */
    private boolean needsRaise() {
        return state().canEnable(Feature.LEADERS)
                || state().canEnable(Feature.BACKUPS)
                || (finishing && state().isFounded() && state().featureLevel() < world.featureLevel());
    }

    private boolean lacksLeaderBucket() {
        return state().buckets().size() <= world.leaderBucket();
    }

    /** Mostly a leader, so that few commands are lost. */
    private AuthorityShell anyNode() {
        List<Node> leaders =
                world.nodes().stream().filter(node -> node.authority().leads()).toList();
        return dice.pick(leaders.isEmpty() || dice.chance(200) ? world.nodes() : leaders)
                .authority();
    }

    void send(Command command) {
        if (!finishing && state().session().number() > 0) {
            usedSession = state().session().number();
            anyNode().submit(0, usedSession, command);
        }
    }

    // ---- changes

    void strike(Fault fault) {
        if (!state().isFounded()) {
            return;
        }
        switch (fault) {
            case NEW_ENTRY -> moveHome();
            case NEW_BUCKET -> declare();
            case NEW_LEVELS -> alter();
            case NEW_RING -> RingWishes.draw(state(), dice).forEach(this::send);
            case SPLIT_SHARDS -> split();
            case RETIRE -> retire();
            default -> acceptances().forEach(this::send);
        }
    }

    boolean changesRing() {
        return state().history().running() != null;
    }

    private void moveHome() {
        Row row = dice.pick(state().rows());
        send(new Command.MoveHome(row.shard(), row.epoch(), dice.pick(row.replicas())));
    }

    /** The authority refuses a split while shards move, so this waits for their end. */
    private void split() {
        if (changesRing() && !finishing) {
            world.schedule().after(LOOK_US, this::split);
        } else if (state().shards().size() <= 16) {
            send(new Command.SplitShards(2 * state().shards().size()));
        }
    }

    /** Asks to retire a node that shall hold no shards, also while it still has some or votes, which is refused. */
    private void retire() {
        NodeEntry node = state().node(dice.pick(world.nodes()).id());
        if (node != null && node.registered() != null && !state().owners().has(node.id())) {
            send(new Command.Retire(node.id(), node.registered().volume()));
        }
    }

    private void declare() {
        if (state().buckets().size() <= 3 && !lacksLeaderBucket()) {
            send(new Command.DeclareBucket(bucket(
                    "bucket-" + state().buckets().size(), state().charter().factor())));
        }
    }

    private void alter() {
        BucketSettings former = dice.pick(state().buckets());
        if (!former.isLed()) {
            send(new Command.AlterBucket(
                    bucket(former.name(), former.write().of(state().charter().factor()))));
        }
    }

    private BucketSettings bucket(String name, int mostWrite) {
        int factor = state().charter().factor();
        int write = dice.between(dice.chance(700) ? Math.min(mostWrite, factor / 2 + 1) : 1, mostWrite);
        int read = dice.between(factor - write + 1, dice.chance(700) ? factor - write + 1 : factor);
        return new BucketSettings(
                name,
                BucketSettings.Mode.QUORUM,
                BucketSettings.Conflict.SIBLINGS,
                Level.exactly(read),
                Level.exactly(write),
                false);
    }

    // ---- losses

    private List<Command> acceptances() {
        return state().shards().stream()
                .filter(shard -> shard.loss() == Loss.POSSIBLE)
                .<Command>map(shard -> new Command.AcceptLoss(shard.shard(), shard.epoch()))
                .toList();
    }

    private void onAgreed(Agreed agreed) {
        if (!agreed.before().isFounded()) {
            return;
        }
        MoveLaws.check(agreed, world.nodes());
        int shards = agreed.before().shards().size();
        if (agreed.after().shards().size() > shards) {
            new TreeMap<>(excusedUs).forEach((shard, untilUs) -> excusedUs.put(shard + shards, untilUs));
        }
        if (agreed.answer() instanceof CommandResult.LossAccepted accepted) {
            excusedUs.put(accepted.shard(), Long.MAX_VALUE);
        }
        excusedUs.replaceAll((shard, untilUs) ->
                untilUs == Long.MAX_VALUE && state().shards().get(shard).isSettled()
                        ? world.schedule().nowUs()
                        : untilUs);
    }

    long excusedUntilUs(int shard) {
        return excusedUs.getOrDefault(shard, 0L);
    }
}
