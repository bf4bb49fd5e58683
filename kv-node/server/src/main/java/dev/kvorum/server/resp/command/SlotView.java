package dev.kvorum.server.resp.command;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.server.door.Identity;
import dev.kvorum.server.door.MemberRow;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.wire.Endpoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of each slot's home, for the replies to {@code CLUSTER} commands. Adjacent slots of the same node form one
 * range.
 */
record SlotView(List<Master> nodes, long epoch, @Nullable NodeId self, List<Range> ranges, Map<NodeId, String> states) {

    /** The slots from {@code first} to {@code last}, both included. */
    record Range(int first, int last, Master home) {}

    /** A node as Redis clients are shown it. */
    record Master(NodeId id, String host, int port, int peerPort) {
        static Master of(RingNode node) {
            return new Master(
                    node.id(), node.host(), node.ports().resp(), node.ports().peer());
        }
    }

    static SlotView of(Ring ring, NodeView node) {
        List<Range> ranges = new ArrayList<>();
        for (int slot = 0; slot < Slots.COUNT; slot += Slots.COUNT / ring.shards()) {
            int shard = ring.shardOf(slot);
            RingNode home = ring.node(node.home(shard));
            if (home != null) {
                addTo(ranges, new Range(ring.firstSlot(shard), ring.lastSlot(shard), Master.of(home)));
            }
        }
        Map<NodeId, String> states = new HashMap<>();
        for (MemberRow member : node.members()) {
            states.put(member.id(), member.state());
        }
        Identity identity = node.identity();
        return new SlotView(
                ring.nodes().stream().map(Master::of).toList(),
                ring.epoch(),
                identity == null ? null : identity.id(),
                ranges,
                states);
    }

    /** One node with all slots, whatever the ring. */
    static SlotView single(String clusterId, Endpoint endpoint) {
        Master only = new Master(Endpoint.id(clusterId), endpoint.host(), endpoint.port(), 0);
        return new SlotView(
                List.of(only), 1, only.id(), List.of(new Range(0, Slots.COUNT - 1, only)), Map.of(only.id(), "alive"));
    }

    private static void addTo(List<Range> ranges, Range next) {
        Range last = ranges.isEmpty() ? null : ranges.getLast();
        if (last != null && last.last() + 1 == next.first() && last.home().equals(next.home())) {
            ranges.set(ranges.size() - 1, new Range(last.first(), next.last(), last.home()));
        } else {
            ranges.add(next);
        }
    }

    List<Range> rangesOf(Master node) {
        return ranges.stream().filter(range -> range.home().equals(node)).toList();
    }

    boolean isSelf(Master node) {
        return node.id().equals(self);
    }

    boolean isAlive(Master node) {
        return failFlag(node).isEmpty();
    }

    /** The flag that {@code CLUSTER NODES} adds for a node that is not alive. */
    String failFlag(Master node) {
        return switch (states.getOrDefault(node.id(), "unknown")) {
            case "alive" -> "";
            case "suspect" -> ",fail?";
            default -> ",fail";
        };
    }
}
