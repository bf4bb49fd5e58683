package dev.kvorum.core.node;

import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.RingNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The information that an empty node needs to join a running cluster. It holds no ring: the node gets that from the
 * authority, once it is registered.
 *
 * @param document the bootstrap document; the nodes named in it need not exist any more
 * @param generation the authority's present generation
 * @param nodes the nodes to ask for the Raft leader
 */
public record Invitation(Bootstrap document, long generation, List<RingNode> nodes) {
    public Invitation {
        nodes = List.copyOf(nodes);
        if (nodes.isEmpty() || generation < document.generation()) {
            throw new IllegalArgumentException("the invitation has no nodes or a wrong generation; send it unchanged");
        }
    }

    /** The invitation that this process can give; null unless its state lists it as a member. */
    public static @Nullable Invitation by(Start self, Bootstrap document, AuthorityState state) {
        List<RingNode> nodes = state.nodes().values().stream()
                .filter(NodeEntry::isCurrent)
                .map(NodeEntry::node)
                .toList();
        return state.isCurrent(self.node().id(), self.volume().volume())
                ? new Invitation(document, self.generation(), nodes)
                : null;
    }
}
