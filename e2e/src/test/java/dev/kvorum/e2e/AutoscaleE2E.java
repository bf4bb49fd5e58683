package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * Tests that the autoscaler adds nodes when the request rate rises, and removes them when it falls. Its load targets
 * are low and its stabilization windows short, so that the test can run on one computer.
 */
@Needs({Ability.SIX_NODES, Ability.POD_NETWORK})
@Order(Grounds.AFTER_DEMO)
class AutoscaleE2E {
    private static final int BASE_PER_SECOND = 30;
    private static final int SHARDS = 32;
    private static final int P99_TARGET_MS = 250;
    private static final Duration APPLY_EVERY = Duration.ofSeconds(10);
    private static final String AUTO = "{mode: Auto, minReplicas: 3, maxReplicas: 6,"
            + " targets: {opsPerNode: 25, p99Milliseconds: " + P99_TARGET_MS + "},"
            + " scaleUp: {stabilizationSeconds: 10}, scaleDown: {stabilizationSeconds: 20}}";

    private final Ground ground = Grounds.empty();
    private final ScaledCluster cluster = ScaledCluster.small(ground, 3, SHARDS);
    private final String manifest =
            ScaledCluster.smallManifest(ground, 3, SHARDS).replace("{mode: \"Off\"}", AUTO);
    private final Set<String> told = new LinkedHashSet<>();
    private final long begunNs = System.nanoTime();

    @AfterEach
    void deleteCluster() {
        cluster.close();
    }

    @Test
    void clusterFollowsItsTraffic() throws Exception {
        try (Traffic base = new Traffic(cluster::readyDoors, "base", BASE_PER_SECOND)) {
            ground.apply(manifest);
            say(BASE_PER_SECOND + " requests a second: p99 " + Math.round(base.p99MsOfNext(APPLY_EVERY)) + " ms");
            assertThat(cluster.shardsByNode()).hasSize(3);
            rush(base);
            say("the rush is over");
            applyUntil(3);
            base.endUnharmed();
        }
        assertThat(told)
                .anyMatch(event -> event.matches("wants 6 nodes. (Ops|Latency)High.*"))
                .anyMatch(event -> event.startsWith("wants 3 nodes. LoadLow"));
    }

    private void rush(Traffic base) throws Exception {
        try (Traffic more = new Traffic(cluster::readyDoors, "rush", 3 * BASE_PER_SECOND)) {
            say("four times the traffic");
            long fromNs = System.nanoTime();
            applyUntil(6);
            say("p99 while growing: " + Math.round(more.p99MsSince(fromNs)) + " ms");
            base.spread();
            more.spread();
            List<JsonNode> changes = cluster.changes();
            ground.apply(manifest);
            double p99Ms = Awaitility.await("p99 returns below its target")
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> more.p99MsOfNext(APPLY_EVERY), ms -> ms < P99_TARGET_MS);
            say("p99 with six nodes: " + Math.round(p99Ms) + " ms, target " + P99_TARGET_MS + " ms");

            switchOff();
            cluster.awaitStable(6);
            ground.apply(manifest);
            cluster.awaitStable(6);
            assertThat(cluster.changes()).isEqualTo(changes);
            say("Auto -> Off -> Auto kept six nodes");
            more.endUnharmed();
        }
    }

    /**
     * Waits until the autoscaler has brought the cluster to {@code size} nodes. Meanwhile the test keeps applying the
     * manifest, which says three replicas, as a GitOps tool would; that must not undo the scaling.
     */
    private void applyUntil(int size) {
        String generation = cluster.field(".metadata.generation");
        List<JsonNode> before = cluster.changes();
        Awaitility.await(size + " nodes")
                .atMost(ScaledCluster.LIMIT.multipliedBy(2))
                .pollInterval(APPLY_EVERY)
                .until(() -> {
                    ground.apply(manifest);
                    sayDecisions();
                    return cluster.field(".status.phase").equals("Ready")
                            && cluster.shardsByNode().size() == size;
                });
        cluster.awaitStable(size);
        say("shards per node: " + cluster.shardsByNode().values());
        assertThat(cluster.field(".metadata.generation"))
                .as("nobody changed the spec")
                .isEqualTo(generation);
        assertThat(cluster.changes())
                .filteredOn(change -> !before.contains(change))
                .hasSize(1);
    }

    private void switchOff() {
        cluster.patch("{'replicas':" + cluster.field(".status.replicas") + ",'autoscaling':{'mode':'Off'}}");
    }

    private void sayDecisions() {
        for (String decision : cluster.decisions()) {
            if (told.add(decision)) {
                say("  " + decision);
            }
        }
    }

    private void say(String text) {
        System.out.printf("%4d s  %s%n", Math.round(ScaledCluster.secondsSince(begunNs)), text);
    }
}
