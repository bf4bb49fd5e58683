package dev.kvorum.sim;

import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Checks that a replica without a predecessor has read N−W+1 others before it reports its copy. One source mostly has
 * all writes, so the data alone would seldom show the mistake.
 */
final class CopyChecker {
    private record Asked(NodeId target, int source, SlotRange slots) {}

    private final Set<Asked> asked = new LinkedHashSet<>();

    void onSent(Node node, int to, ReplicationMessage message) {
        switch (message) {
            case ReplicationMessage.CopyHashRequest request -> onAsked(node, to, request.slots());
            case ReplicationMessage.FetchRequest request -> onAsked(node, to, request.slots());
            case ReplicationMessage.PageRequest request ->
                onAsked(node, to, SlotRange.of(node.ring(), request.shard()));
            default -> {}
        }
    }

    void onAsked(Node node, int source, SlotRange slots) {
        asked.add(new Asked(node.id(), source, slots));
    }

    void onReported(World world, Node node, Row row) {
        if (!row.incomplete().contains(node.id()) || row.predecessorOf(node.id()) != null) {
            return;
        }
        SlotRange slots = SlotRange.of(node.ring(), row.shard());
        long sources = asked.stream()
                .filter(one -> one.target.equals(node.id()) && one.slots.overlaps(slots))
                .map(Asked::source)
                .distinct()
                .filter(row.complete().stream().map(world::indexOf).toList()::contains)
                .count();
        Violation.unless(
                sources
                        >= Math.min(
                                row.voters().size(),
                                row.toSeeAll(world.settings().write())),
                "copy: %s reports shard %d, but has asked only %d complete replicas",
                node,
                row.shard(),
                sources);
    }
}
