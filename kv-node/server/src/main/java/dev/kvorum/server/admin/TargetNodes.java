package dev.kvorum.server.admin;

import dev.kvorum.core.authority.command.NodeState;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.change.Weights;
import dev.kvorum.server.json.RingChangeJson;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes that shall hold the shards after a ring change, resolved from an admin request against the authority's
 * state. For a dry run, the request may also name nodes that have not joined yet.
 *
 * @param state the authority's state, with placeholders added for the nodes that have not joined
 * @param imagined the ids of those placeholders
 */
record TargetNodes(AuthorityState state, Weights weights, Set<NodeId> imagined) {

    /**
     * Looks up, by id or name, each node that an administrator wants to hold shards. For an unknown node given with
     * name and zone, a placeholder is added to a copy of the authority's state. A dry run can thus plan with nodes that
     * have not joined yet.
     *
     * @throws IllegalArgumentException if any other node is unknown, or if a node is named twice, or has a wrong zone
     *     or a weight out of range
     */
    static TargetNodes of(AuthorityState state, RingChangeJson.Target target) {
        TreeMap<NodeId, NodeEntry> nodes = new TreeMap<>(state.nodes());
        TreeMap<NodeId, Integer> weights = new TreeMap<>();
        for (RingChangeJson.Node asked : target.nodes()) {
            NodeEntry entry = nodes.values().stream()
                    .filter(each -> fits(asked, each))
                    .findFirst()
                    .orElseGet(() -> imagine(asked, nodes));
            RingNode node = entry.node();
            nodes.put(node.id(), entry);
            if (asked.zone() != null && !asked.zone().equals(node.zone())) {
                throw new IllegalArgumentException("node " + node.name() + " is in zone " + node.zone());
            }
            if (weights.put(node.id(), Objects.requireNonNullElse(asked.weight(), node.weight())) != null) {
                throw new IllegalArgumentException("node " + node.name() + " is named twice; name it once");
            }
        }
        Set<NodeId> imagined = new TreeSet<>(nodes.keySet());
        imagined.removeAll(state.nodes().keySet());
        return new TargetNodes(with(state, nodes), new Weights(weights), imagined);
    }

    /**
     * The weights of the requested nodes, for a real ring change. Throws if one of the nodes has not joined the
     * cluster, which only a dry run allows.
     */
    Weights ofMembers() {
        if (!imagined.isEmpty()) {
            throw unknown(node(imagined.iterator().next()).name());
        }
        return weights;
    }

    RingNode node(NodeId id) {
        return Objects.requireNonNull(state.node(id)).node();
    }

    private static boolean fits(RingChangeJson.Node asked, NodeEntry node) {
        return (asked.id() == null
                        ? node.state() != NodeState.RETIRED
                        : asked.id().equals(node.id()))
                && (asked.name() == null || asked.name().equals(node.node().name()));
    }

    private static NodeEntry imagine(RingChangeJson.Node asked, TreeMap<NodeId, NodeEntry> nodes) {
        if (asked.id() != null || asked.name() == null || asked.zone() == null) {
            throw unknown(Stream.of(asked.name(), asked.id())
                    .filter(Objects::nonNull)
                    .map(String::valueOf)
                    .collect(Collectors.joining(" with id ")));
        }
        RingNode any = nodes.firstEntry().getValue().node();
        RingNode node =
                new RingNode(new NodeId(0, 0, nodes.size()), asked.name(), asked.zone(), 1, any.host(), any.ports());
        return new NodeEntry(node, NodeState.ACTIVE, null, null, 0, List.of());
    }

    private static IllegalArgumentException unknown(String node) {
        return new IllegalArgumentException("node " + node + " is unknown; let it join first");
    }

    private static AuthorityState with(AuthorityState state, TreeMap<NodeId, NodeEntry> nodes) {
        return new AuthorityState(
                state.charter(),
                nodes,
                state.shards(),
                state.epoch(),
                state.voters(),
                state.session(),
                state.buckets(),
                state.weakestWrite(),
                state.settings(),
                state.featureLevel(),
                state.recents(),
                state.history(),
                state.users(),
                state.jobs(),
                state.changeLog());
    }
}
