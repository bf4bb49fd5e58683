package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.e2e.ground.Node;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Resizes a cluster with {@code kubectl scale} while clients read, write and increment counters. No request may fail if
 * retried once, and no acknowledged write may be lost.
 *
 * <p>System properties with the prefix {@code kvorum.e2e.} make the test larger: {@code sizes} (node counts, such as
 * {@code 6,9,3}), {@code keys}, {@code valueBytes}, {@code rate} and {@code restSeconds}. If {@code keys} is set, the
 * test uses the shared cluster {@code demo} with 256 shards; otherwise it creates one with 16.
 */
@Needs({Ability.SIX_NODES, Ability.POD_NETWORK})
class ScaleE2E {
    private static final String SIZES = System.getProperty("kvorum.e2e.sizes", "6,3");
    private static final int PER_SECOND = Integer.getInteger("kvorum.e2e.rate", 100);
    private static final Duration REST = Duration.ofSeconds(Integer.getInteger("kvorum.e2e.restSeconds", 3));
    private static final Filling FILLING =
            new Filling(Integer.getInteger("kvorum.e2e.keys", 5_000), Integer.getInteger("kvorum.e2e.valueBytes", 100));

    private final Ground ground = Grounds.shared();

    @Test
    void clientsDoNotNoticeThatTheClusterGrowsAndShrinks() throws Exception {
        if (System.getProperty("kvorum.e2e.keys") != null) {
            resizeUnderLoad(new ScaledCluster(ground, "demo"), ScaledCluster::restore);
        } else {
            resizeUnderLoad(ScaledCluster.small(ground, 3, 16), ScaleE2E::split);
        }
    }

    private static void resizeUnderLoad(ScaledCluster cluster, Consumer<ScaledCluster> lastStep) throws Exception {
        try (cluster) {
            FILLING.write(cluster.readyDoors());
            try (Traffic traffic = new Traffic(cluster, "scale", PER_SECOND)) {
                for (String size : SIZES.split(",", -1)) {
                    resize(cluster, traffic, Integer.parseInt(size));
                }
                lastStep.accept(cluster);
                traffic.endUnharmed();
            }
            assertThat(FILLING.missing(cluster.readyDoors()))
                    .as("filled keys that are missing")
                    .isZero();
            System.out.println("all " + FILLING.keys() + " filled keys are there");
        }
    }

    private static void split(ScaledCluster cluster) {
        cluster.patch("{'shards':32}");
        cluster.awaitStable(cluster.shardsByNode().size());
        assertThat(cluster.ring().path("shards").asInt()).isEqualTo(32);
    }

    private static void resize(ScaledCluster cluster, Traffic traffic, int size) throws Exception {
        Map<String, Integer> before = cluster.shardsByNode();
        Map<Node, Long> keys = received(cluster, "keys");
        Map<Node, Long> bytes = received(cluster, "bytes");
        double restMs = traffic.p99MsOfNext(REST);
        long begunNs = System.nanoTime();

        cluster.scale(size);
        cluster.awaitStable(size);

        System.out.printf(
                Locale.ROOT,
                "%d -> %d nodes: %.1f s; p99 %.1f ms, at rest %.1f ms; %d failed so far%n",
                before.size(),
                size,
                ScaledCluster.secondsSince(begunNs),
                traffic.p99MsSince(begunNs),
                restMs,
                traffic.failed());
        var moved = new Moved(gains(keys, received(cluster, "keys")), gains(bytes, received(cluster, "bytes")));
        moved.judge(cluster, gains(before, cluster.shardsByNode()), FILLING.keys() + traffic.keys());
        traffic.spread();
    }

    /**
     * How many keys and bytes the nodes copied to each other while the cluster was resized. The test prints them beside
     * the theoretical minimum. The minimum for bytes is an estimate: the minimum for keys times the average size of a
     * copied key, version metadata included.
     */
    private record Moved(long keys, long bytes) {
        void judge(ScaledCluster cluster, long fewestMoves, long storedKeys) {
            long moves = cluster.changes().getLast().path("moves").asLong();
            long fewestKeys =
                    fewestMoves * storedKeys / cluster.ring().path("shards").asInt();
            double excess = (double) keys / (double) fewestKeys;
            System.out.printf(
                    Locale.ROOT,
                    "  %d moves, lower bound %d; %d keys in %.2f MB, lower bound %d in %.2f MB (%+.1f %%); shards %s%n",
                    moves,
                    fewestMoves,
                    keys,
                    bytes / 1e6,
                    fewestKeys,
                    bytes / 1e6 / excess,
                    100 * (excess - 1),
                    cluster.shardsByNode().values());
            assertThat(moves).isEqualTo(fewestMoves);
        }
    }

    private static Map<Node, Long> received(ScaledCluster cluster, String figure) {
        return cluster.nodes().stream()
                .collect(Collectors.toMap(
                        node -> node,
                        node -> cluster.ask(node, "/admin/v1/transitions")
                                .at("/copying/" + figure)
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
