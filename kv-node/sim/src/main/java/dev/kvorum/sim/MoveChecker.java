package dev.kvorum.sim;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Move;
import dev.kvorum.core.ring.Row;
import dev.kvorum.sim.check.DotChecker;
import dev.kvorum.sim.check.Violation;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.List;

/**
 * Looks at the disks when a node reports that it has copied or deleted a moving shard. Anti-entropy would soon hide a
 * bad copy from clients, and a later move would hide a bad deletion.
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

    /** Called with the shard's present row, if the report names its epoch. */
    void onReported(Node node, Row row) {
        Move move = row.move();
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
                                        || (other.answers()
                                                && row.isComplete(other.id())
                                                && !move.involves(other.id())))
                                .map(other -> other.disk().newest(key))
                                .toList());
            }
        }
    }
}
