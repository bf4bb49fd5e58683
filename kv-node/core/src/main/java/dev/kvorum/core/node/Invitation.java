package dev.kvorum.core.node;

import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.RingNode;
import java.util.List;

/**
 * What an empty node needs to join a running cluster. It holds no ring: the node gets that from the authority (the
 * cluster's Raft group), once it is registered.
 *
 * @param document with which the cluster was founded; none of its nodes need exist any more
 * @param generation of the authority at present
 * @param nodes where to ask for the authority's leader
 */
public record Invitation(Bootstrap document, long generation, List<RingNode> nodes) {
    public Invitation {
        nodes = List.copyOf(nodes);
        if (nodes.isEmpty() || generation < document.generation()) {
            throw new IllegalArgumentException("the invitation has no nodes or a wrong generation; send it unchanged");
        }
    }
}
