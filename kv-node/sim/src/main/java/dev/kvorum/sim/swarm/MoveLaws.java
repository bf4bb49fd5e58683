package dev.kvorum.sim.swarm;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.ring.change.Move;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Node;
import java.util.List;

/**
 * Checks each change of the cluster's state while shards move or split. A shard that is split off inherits its parent's
 * record of which replicas are complete. The source of a move may delete the shard only after the target is complete
 * and no replica reads from the source any more.
 */
final class MoveLaws {

    private MoveLaws() {}

    static void check(AuthorityState before, AuthorityState after, List<Node> nodes) {
        for (Row row : after.rows()) {
            Row former =
                    before.shards().get(row.shard() % before.shards().size()).row();
            if (row.shard() >= before.shards().size() && !row.complete().equals(former.complete())) {
                throw new Violation("ring: " + row + " was split off " + former + " and has other complete replicas");
            }
            Move move = row.move();
            if (move != null && move.stage() == Move.Stage.CLEANING && former.hasTwoSets()) {
                requireSwitched(row, move, nodes);
            }
        }
    }

    /**
     * Checks a move at the moment when its source is told to delete the shard. The target must be complete, and no
     * replica may still read from the source.
     */
    private static void requireSwitched(Row row, Move move, List<Node> nodes) {
        if (!row.isComplete(move.target())) {
            throw new Violation("ring: the source leaves before the target is complete: " + row);
        }
        for (Node node : nodes) {
            if (row.isComplete(node.id())
                    && node.decided().rows().get(row.shard()).readSet().contains(move.source())) {
                throw new Violation("ring: the source leaves while " + node + " reads from it: " + row);
            }
        }
    }
}
