package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.ground.Node;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Compares what a resize has moved with the plan that the cluster gave for it. Create it before the resize. */
final class Resize {

    /**
     * How far the copied bytes may be from the plan's. The plan takes every shard to be of the average size, and does
     * not know what clients write meanwhile.
     */
    private static final int BOUND_PERCENT = 5;

    private final ScaledCluster cluster;
    private final JsonNode plan;
    private final Map<String, Integer> shardsBefore;
    private final Map<Node, Long> bytesBefore;

    Resize(ScaledCluster cluster, int size) throws IOException, InterruptedException {
        this.cluster = cluster;
        plan = cluster.plan(size);
        shardsBefore = cluster.shardsByNode();
        bytesBefore = receivedBytes();
    }

    /** Asserts that the fewest replicas have moved, and about the planned bytes. Call it when the ring is stable. */
    void assertMovedAsPlanned(Filling filling) {
        long moves = cluster.changes().getLast().path("moves").asLong();
        Map<Node, Long> bytesAfter = receivedBytes();
        long bytes = gains(bytesBefore, bytesAfter);
        long plannedBytes = plan.path("bytes").asLong();
        System.out.printf(
                Locale.ROOT,
                "%d moves of %.2f MB, planned %.2f MB (%+.1f %%); shards %s%n",
                moves,
                bytes / 1e6,
                plannedBytes / 1e6,
                100.0 * (bytes - plannedBytes) / plannedBytes,
                cluster.shardsByNode().values());
        assertThat(moves)
                .isEqualTo(gains(shardsBefore, cluster.shardsByNode()))
                .isEqualTo(plan.path("lowerBound").asLong());
        assertThat(bytes)
                .as("copied bytes: before %s, after %s", bytesBefore, bytesAfter)
                .isCloseTo(plannedBytes, withinPercentage(BOUND_PERCENT));
        long valueBytes = moves
                * filling.keys()
                * filling.valueBytes()
                / cluster.ring().path("shards").asInt();
        assertThat(bytes)
                .as("copied bytes, beside the filled values of so many shards")
                .isGreaterThanOrEqualTo(valueBytes * (100 - BOUND_PERCENT) / 100);
    }

    private Map<Node, Long> receivedBytes() {
        return cluster.nodes().stream()
                .collect(Collectors.toMap(
                        node -> node,
                        node -> cluster.ask(node, "/admin/v1/transitions")
                                .at("/copying/bytes")
                                .asLong()));
    }

    private static <K> long gains(Map<K, ? extends Number> before, Map<K, ? extends Number> after) {
        long sum = 0;
        for (var now : after.entrySet()) {
            Number former = before.get(now.getKey());
            sum += Math.max(0, now.getValue().longValue() - (former == null ? 0 : former.longValue()));
        }
        return sum;
    }
}
