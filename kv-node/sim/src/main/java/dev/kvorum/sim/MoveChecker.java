package dev.kvorum.sim;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Move;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.sim.check.DotChecker;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.List;

/**
 * Checks the disks at the moment when a node reports that it has copied or deleted a shard that moves between nodes. A
 * later check would miss mistakes: anti-entropy soon repairs a bad copy, and another move can hide an incomplete
 * deletion.
 */
final class MoveChecker {

    private final World world;
    private final DotChecker writes;
    private final List<Key> keys;

    MoveChecker(World world, DotChecker writes, List<Key> keys) {
        this.world = world;
        this.writes = writes;
        this.keys = keys;
    }

    /**
     * Checks a node's report that it has copied or deleted a moving shard. A node that gave the shard up must hold none
     * of its keys. After a copy, at most N−W of the shard's N new replicas may lack a write that W replicas had
     * acknowledged.
     *
     * @param row the shard's present replicas and move; the caller skips reports from an earlier epoch
     */
    void onReported(Node node, Row row) {
        Move move = row.move();
        if (node.disk().hasStagedWrites(SlotRange.of(node.ring(), row.shard()))) {
            throw new Violation("copy: " + node + " reports shard " + row.shard() + ", but keeps staged writes of it");
        }
        for (Key key : keys) {
            if (move == null || node.ring().shardOf(key.slot()) != row.shard()) {
                continue;
            }
            if (row.isLeftBy(node.id()) && !node.disk().newest(key).isAbsent()) {
                throw new Violation("ring: " + node + " reports the deletion of a shard, but keeps " + key);
            }
            if (row.isArrivingAt(node.id())) {
                writes.onMoved(
                        key,
                        world.nodes().stream()
                                .filter(other -> other == node
                                        || (servesItsData(other)
                                                && row.isComplete(other.id())
                                                && !move.involves(other.id())))
                                .map(other -> other.disk().newest(key))
                                .toList());
            }
        }
    }

    private static boolean servesItsData(Node node) {
        return node.answers() && !node.authority().volume().isOldCopy();
    }
}
