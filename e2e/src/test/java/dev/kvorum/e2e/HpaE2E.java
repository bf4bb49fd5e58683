package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kubernetes' HorizontalPodAutoscaler resizes the cluster of {@code examples/hpa.yaml} by its nodes' request rate. */
@Needs({Ability.CONTAINERS, Ability.SIX_NODES, Ability.POD_NETWORK})
class HpaE2E {

    private static final int TARGET_PER_SECOND = 20;

    /** CPU use depends on the computer, so this target is out of reach. Unless it can be read, no node leaves. */
    private static final String WITH_CPU = """
              metrics:
              - type: Resource
                resource: {name: cpu, target: {type: Utilization, averageUtilization: 10000}}
            """;

    private final Ground ground = Grounds.shared();
    private final long begunNs = System.nanoTime();

    @Test
    void clusterGrowsByAWholeRoundUnderLoadAndShrinksAfterIt(@TempDir Path scratch) throws Exception {
        try (ScaledCluster cluster = ScaledCluster.small(ground, manifest(), 16);
                MetricsApi metrics = new MetricsApi(ground, cluster, scratch);
                Traffic base = new Traffic(cluster::readyDoors, "base", TARGET_PER_SECOND)) {
            metrics.register();
            awaitSize(cluster, 3);
            try (Traffic rush = new Traffic(cluster::readyDoors, "rush", 3 * TARGET_PER_SECOND)) {
                awaitSize(cluster, 6);
                assertThat(cluster.field(".spec.replicas")).isIn("4", "5");
                rush.endUnharmed();
            }
            awaitSize(cluster, 3);
            assertThat(cluster.changes()).hasSize(2);
            base.endUnharmed();
        } finally {
            ground.kubectl("delete", "hpa", "small");
        }
    }

    /** The example with a low target, short windows, and a maximum that is no whole round. */
    private String manifest() throws IOException {
        return Files.readString(ground.home().resolve("examples/hpa.yaml"))
                .replace("name: demo", "name: small")
                .replace("maxReplicas: 9", "maxReplicas: 5")
                .replace("2000", Integer.toString(TARGET_PER_SECOND))
                .replace("Seconds: 60", "Seconds: 0")
                .replace("Seconds: 3600", "Seconds: 30")
                .replace("  metrics:\n", WITH_CPU);
    }

    private void awaitSize(ScaledCluster cluster, int size) {
        Awaitility.await(size + " nodes")
                .atMost(ScaledCluster.LIMIT)
                .pollInterval(Duration.ofSeconds(5))
                .untilAsserted(() -> {
                    assertThat(hpa()).doesNotContain("<unknown>");
                    assertThat(cluster.field(".status.replicas")).isEqualTo(Integer.toString(size));
                });
        cluster.awaitStable(size);
        System.out.printf("%4.0f s  %d nodes; %s", ScaledCluster.secondsSince(begunNs), size, hpa());
    }

    private String hpa() {
        return ground.run("get", "hpa", "small", "--no-headers");
    }
}
