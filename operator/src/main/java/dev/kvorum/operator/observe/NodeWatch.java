package dev.kvorum.operator.observe;

import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.node.NodeAdmin.Door;
import java.util.Map;

/** Gives the last known answers of the nodes at once, without waiting for a node. */
public interface NodeWatch {

    /**
     * Sets which nodes of a KVCluster are polled from now on, and how often. Returns the last answer of each.
     *
     * @param doors address of each node's admin API, by pod
     */
    Map<String, NodeAnswer> watch(ClusterRef cluster, Map<String, Door> doors, Pace pace);

    /** How often nodes are polled: often while the KVCluster is Progressing, seldom otherwise. */
    enum Pace {
        SETTLING,
        AT_REST
    }
}
