package dev.kvorum.sim;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.check.DotChecker;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Disk;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.WallClock;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * Checks that replicas become equal by themselves after the faults have ended. No client reads meanwhile, because a
 * read would repair its key.
 */
final class Convergence {
    private static final long STEP_US = 250_000;

    private final World world;
    private final List<Key> keys;
    private final Function<Key, List<Node>> voters;
    private final Patience patience;

    Convergence(World world, List<Key> keys, Function<Key, List<Node>> voters, Patience patience) {
        this.world = world;
        this.keys = keys;
        this.voters = voters;
        this.patience = patience;
    }

    /**
     * Waits until the replicas of every key are equal. Anti-entropy must achieve that after any fault. In a run without
     * anti-entropy, hinted handoff must achieve it, unless a fault may have destroyed a hint.
     */
    void awaitEqual(Dice dice) {
        if (world.healing().has(Feature.ANTI_ENTROPY)) {
            awaitAntiEntropy(dice);
        } else if (world.nodes().stream().noneMatch(node -> node.machines().isEmpty())) {
            keys.forEach(key -> patience.until(
                    "hints have made the replicas of " + key + " equal",
                    STEP_US,
                    () -> world.mayLackHints() || areEqual(key)));
        }
        for (Node node : world.nodes()) {
            if (node.disk().visible().wrongChanges() > 0) {
                throw new Violation("tree: a write of " + node + " changed the hash tree wrongly");
            }
        }
    }

    /**
     * Waits until anti-entropy has made the replicas equal. Some runs first corrupt a hash in one node's hash tree,
     * which anti-entropy must correct too.
     */
    private void awaitAntiEntropy(Dice dice) {
        if (dice.chance(50)) {
            dice.pick(world.nodes()).disk().visible().spoil(dice.pick(keys).slot());
        }
        for (Key key : keys) {
            patience.until("anti-entropy has made the replicas of " + key + " equal", STEP_US, () -> areEqual(key));
        }
    }

    private boolean areEqual(Key key) {
        List<Node> nodes = voters.apply(key);
        return nodes.stream().map(Node::disk).allMatch(disk -> {
            Disk first = nodes.getFirst().disk();
            return Arrays.equals(disk.contents().get(key), first.contents().get(key))
                    && disk.visible().tree().leaf(key.slot())
                            == first.visible().tree().leaf(key.slot());
        });
    }

    /**
     * A sweep that has read the key just before its last write goes on to its end. A rest of 1 ms for 32 bytes follows,
     * and the next sweep. With the simulator's small pages, a throttled sweep takes nearly as long as the rest.
     */
    private long sweepUs(Key key) {
        return voters.apply(key).stream()
                        .mapToLong(node -> node.disk().contents().values().stream()
                                .mapToLong(stored -> stored.length)
                                .sum())
                        .max()
                        .orElse(0)
                / 32
                * 3_000;
    }

    /**
     * Waits until the disks hold no hint. If the run removes tombstones, also waits until all dead keys are gone.
     * Called only when all nodes are up.
     */
    void awaitCleanDisks(DotChecker checker) {
        patience.until(
                "no hints are left (I8)",
                STEP_US,
                () -> world.nodes().stream().noneMatch(node -> node.disk().hasHints()));
        long nowMs = WallClock.trueMs(world.schedule().nowMs());
        // A sweep shrinks the disks, so its time is added once, for all that follows it.
        Patience withSweep =
                patience.plus(keys.stream().mapToLong(this::sweepUs).max().orElse(0));
        for (Key key : world.healing().has(Feature.REMOVAL) ? keys : List.<Key>of()) {
            withSweep.until(
                    key + " is removed",
                    STEP_US,
                    () -> voters.apply(key).stream()
                            .allMatch(node -> node.disk().newest(key).deadSinceMs() > nowMs));
            KvObject removed = checker.lastRemoved(key);
            if (removed != null) {
                awaitRead(key, removed, withSweep);
            }
        }
    }

    /**
     * Checks that a client which saw a tombstone can still read the key after the tombstone was removed. The client
     * sends the tombstone's version as the context of its read, although no replica has that version any more.
     */
    private void awaitRead(Key key, KvObject removed, Patience withSweep) {
        var read = new ClientRequest(
                key,
                new Operation.Read(),
                new Levels(1, 1, Durability.FSYNC, 1),
                removed.version(),
                removed.highestHlc(),
                200);
        for (Node node : voters.apply(key)) {
            List<ClientReply.Value> values = new ArrayList<>();
            withSweep.until(node + " reads " + key + " with a context from before its removal", 10_000, () -> {
                node.submit(read, reply -> {
                    if (reply instanceof ClientReply.Value value) {
                        values.add(value);
                    }
                });
                return !values.isEmpty();
            });
        }
    }
}
