package dev.kvorum.operator.autoscale;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * The result of asking all nodes of a cluster for their load once.
 *
 * @param atMs the time of the sample, on a monotonic clock
 * @param replicas the cluster's number of nodes; from the start of a resize, its target number
 * @param nodes the answers, by the name of the node
 * @param silent the names of the nodes that hold shards and did not answer
 * @param postponed how many of {@code replicas} get no shards until a node of their zone is back
 * @param down the names of the nodes that hold shards and do not serve, or are not heard by the authority's leader.
 *     They may still report their load
 */
public record Sample(
        long atMs,
        int replicas,
        Activity activity,
        Map<String, NodeLoad> nodes,
        List<String> silent,
        int postponed,
        List<String> down) {

    public Sample {
        if (replicas < 1 || postponed < 0) {
            throw new IllegalArgumentException(
                    "a sample of " + replicas + " nodes, " + postponed + " of them postponed");
        }
        nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
        silent = silent.stream().sorted().toList();
    }

    /**
     * The factor from the load of the nodes that answer to that of a whole cluster whose nodes are as busy. It is right
     * whether a silent node is down, so that the others have its clients, or only cut off from the operator. It is 1
     * during a repair, because a planned restart is no reason to grow.
     */
    double extrapolation() {
        return extrapolation(0);
    }

    /**
     * The same for requests and CPU, of which a node that answers but is down carries none. New nodes are down until
     * they have warmed up, and all seem down while the authority has no leader, so neither case counts.
     */
    double trafficExtrapolation() {
        boolean counts = activity == Activity.STEADY && !isMostlyDown();
        return extrapolation(counts ? down.stream().filter(nodes::containsKey).count() : 0);
    }

    private double extrapolation(long idle) {
        int size = Math.max(replicas, nodes.size() + silent.size());
        long serving = size - silent.size() - postponed - idle;
        return activity == Activity.REPAIRING ? 1 : (double) size / Math.max(1, serving);
    }

    boolean isMostlyDown() {
        return 2 * down.size() >= replicas;
    }

    boolean hasNodeDown() {
        return !down.isEmpty();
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
