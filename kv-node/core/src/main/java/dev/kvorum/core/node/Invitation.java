package dev.kvorum.core.node;

import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.RingNode;
import java.util.List;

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
}
