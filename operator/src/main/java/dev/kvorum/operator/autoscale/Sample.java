package dev.kvorum.operator.autoscale;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * The result of asking all nodes of a cluster for their load once.
 *
 * @param atMs the time of the sample, on a monotonic clock
 * @param replicas the cluster's number of nodes; from the start of a resize, its target number
 * @param nodes the answers, by the name of the node
 * @param missing how many nodes hold shards and did not answer
 */
public record Sample(long atMs, int replicas, Activity activity, Map<String, NodeLoad> nodes, int missing) {

    public Sample {
        if (replicas < 1 || missing < 0) {
            throw new IllegalArgumentException("a sample of " + replicas + " nodes, " + missing + " of them missing");
        }
        nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
    }

    double sum(ToDoubleFunction<NodeLoad> figure) {
        double sum = 0;
        for (NodeLoad node : nodes.values()) {
            sum += figure.applyAsDouble(node);
        }
        return sum;
    }

    /** The p99 latency of the slowest node. Nodes that get hardly any requests are left out. */
    double p99Ms() {
        double rareOps = NodeLoad.RARE * sum(NodeLoad::minuteOps) / replicas;
        return nodes.values().stream()
                .filter(node -> node.minuteOps() > rareOps)
                .mapToDouble(NodeLoad::p99Ms)
                .max()
                .orElse(0);
    }
}
