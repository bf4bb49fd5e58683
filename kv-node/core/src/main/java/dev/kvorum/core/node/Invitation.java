package dev.kvorum.core.node;

import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.RingNode;
import java.util.List;

/**
 * The information that an empty node needs to join a running cluster. It holds no ring: the node gets that from the
 * cluster's Raft group, once the group has registered it.
 *
 * @param document the document from which the cluster was first created; the nodes named in it need not exist any more
 * @param generation the current generation of the Raft group, which grows each time an administrator rebuilds the group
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
