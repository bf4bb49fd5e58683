package dev.kvorum.operator.autoscale;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.TreeMap;

/**
 * The load that one node reports. Requests count at the node that a client sent them to, not at the replicas.
 *
 * @param cpuSeconds of the whole process since its start; NaN from a build that does not report it
 * @param ops requests per second in the last ten seconds
 * @param minuteOps requests per second in the last minute
 * @param p99Ms of the slowest kind of request in the last minute
 * @param volumeShare the part of the volume that live data takes, from 0 to 1
 * @param shardOps requests per second in the last minute for the busiest shards
 */
public record NodeLoad(
        long uptimeMs,
        double cpuSeconds,
        double ops,
        double minuteOps,
        double p99Ms,
        long queueBytes,
        double volumeShare,
        Map<Integer, Double> shardOps) {

    /** Requests that are a smaller part of all than this cannot determine the 99th percentile. */
    static final double RARE = 0.01;

    /**
     * Reads an answer to {@code GET /admin/v1/stats}.
     *
     * @throws IllegalArgumentException if it is another document, which must not pass for an idle node
     */
    public static NodeLoad of(JsonNode stats) {
        JsonNode operations = stats.path("operations");
        if (operations.isEmpty() || !stats.path("uptimeMs").isNumber()) {
            throw new IllegalArgumentException("the node's stats lack operations or uptimeMs");
        }
        double minuteOps = sum(operations, "perSecond60s");
        double volumeBytes = stats.at("/disk/volumeBytes").asDouble();
        return new NodeLoad(
                stats.path("uptimeMs").asLong(),
                stats.path("cpuSeconds").asDouble(Double.NaN),
                sum(operations, "perSecond10s"),
                minuteOps,
                slowestMs(operations, minuteOps),
                stats.path("queueBytes")
                        .valueStream()
                        .mapToLong(JsonNode::asLong)
                        .sum(),
                volumeBytes > 0 ? stats.at("/disk/liveDataBytes").asDouble() / volumeBytes : 0,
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
