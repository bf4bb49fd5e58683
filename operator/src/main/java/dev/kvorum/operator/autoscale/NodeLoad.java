package dev.kvorum.operator.autoscale;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * The load that one node reports. A request is counted by the node to which the client sent it, not by the replicas.
 *
 * @param cpuSeconds CPU time of the whole process since its start; NaN if the node's version does not report it
 * @param ops requests per second in the last ten seconds, however they ended
 * @param unserved the part of {@code ops} that was refused as {@code overloaded} or timed out; 0 from an older node
 * @param minuteOps requests per second in the last minute
 * @param p99Ms p99 latency of the slowest kind of request in the last minute
 * @param volumeShare the fraction of their room that the table files take, from 0 to 1 for a full node
 * @param shardOps requests per second in the last minute for the busiest shards, by shard number
 */
public record NodeLoad(
        long uptimeMs,
        double cpuSeconds,
        double ops,
        double unserved,
        double minuteOps,
        double p99Ms,
        long queueBytes,
        double volumeShare,
        Map<Integer, Double> shardOps) {

    /**
     * A kind of request, or a node, with less than this fraction of the traffic is ignored for the p99 latency. It has
     * too few requests to determine the 99th percentile of all.
     */
    static final double RARE = 0.01;

    /**
     * Reads a node's answer to {@code GET /admin/v1/stats}.
     *
     * @param claimBytes the size of the node's volume claim; 0 if it is unknown
     * @throws IllegalArgumentException if required fields are missing; reading them as 0 would make the node look idle
     */
    public static NodeLoad of(JsonNode stats, long claimBytes, ToDoubleFunction<DiskUse> share) {
        JsonNode operations = stats.path("operations");
        if (operations.isEmpty() || !stats.path("uptimeMs").isNumber()) {
            throw new IllegalArgumentException("the node's stats lack operations or uptimeMs");
        }
        double minuteOps = sum(operations, "perSecond60s");
        return new NodeLoad(
                stats.path("uptimeMs").asLong(),
                stats.path("cpuSeconds").asDouble(Double.NaN),
                sum(operations, "perSecond10s"),
                stats.path("unservedPerSecond10s").asDouble(),
                minuteOps,
                slowestMs(operations, minuteOps),
                stats.path("queueBytes")
                        .valueStream()
                        .mapToLong(JsonNode::asLong)
                        .sum(),
                share.applyAsDouble(DiskUse.of(stats, claimBytes)),
                byShard(stats.path("topShards")));
    }

    private static double sum(JsonNode operations, String field) {
        return operations
                .valueStream()
                .mapToDouble(verb -> verb.path(field).asDouble())
                .sum();
    }

    private static double slowestMs(JsonNode operations, double minuteOps) {
        return operations
                .valueStream()
                .filter(verb -> verb.path("perSecond60s").asDouble() > RARE * minuteOps)
                .mapToDouble(verb -> verb.path("p99Us").asDouble() / 1000)
                .max()
                .orElse(0);
    }

    private static Map<Integer, Double> byShard(JsonNode topShards) {
        Map<Integer, Double> ops = new TreeMap<>();
        topShards.forEach(
                top -> ops.put(top.path("shard").asInt(), top.path("perSecond").asDouble()));
        return ops;
    }
}
