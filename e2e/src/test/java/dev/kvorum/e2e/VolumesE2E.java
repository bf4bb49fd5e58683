package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Nodes that lose their volume get their data back from the others, without a person. */
class VolumesE2E {

    private static final Duration REBUILD_LIMIT = Duration.ofMinutes(5);

    private final Ground ground = Grounds.shared();

    /**
     * At the end no volume is left on which the first data were written. The output says how many requests
     * failed meanwhile.
     */
    @Test
    void everyVolumeDeletedOneAfterTheOtherLosesNothing() throws Exception {
        List<Node> before = ground.nodes("demo");
        try (AdminClient admin = new AdminClient(ground, "demo")) {
            UnderLoad.Met met = UnderLoad.carryOut(ground, "deleted volumes", 30, () -> {
                for (Node node : before) {
                    String volume = volume(admin, node);
                    ground.kubectl("delete", "pvc", "data-" + node.name(), "--wait=false")
                            .mustSucceed();
                    ground.kubectl("delete", "pod", node.name(), "--wait=false").mustSucceed();
                    awaitRebuilt(admin, node.name(), volume);
                }
            });
            assertThat(met.missing()).isEmpty();
        }
        assertThat(ground.nodes("demo")).hasSize(3).doesNotContainAnyElementsOf(before);
    }

    private void awaitRebuilt(AdminClient admin, String name, String former) {
        Awaitility.await()
                .atMost(REBUILD_LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> ground.nodes("demo").stream()
                        .filter(node -> node.name().equals(name))
                        .anyMatch(node -> !volume(admin, node).equals(former) && isWhole(admin, node)));
        ground.awaitReady("demo", REBUILD_LIMIT);
    }

    /** Whether the node is ready, and every replica of every shard complete. */
    private static boolean isWhole(AdminClient admin, Node node) {
        if (!look(admin, node, "/admin/v1/node").path("state").asText().equals("ready")) {
            return false;
        }
        JsonNode shards = look(admin, node, "/admin/v1/ring").path("table");
        boolean isWhole = !shards.isEmpty();
        for (JsonNode shard : shards) {
            isWhole &=
                    shard.path("incomplete").isEmpty() && shard.path("awaited").isEmpty();
        }
        return isWhole;
    }

    private static String volume(AdminClient admin, Node node) {
        return look(admin, node, "/admin/v1/node").path("volumeId").asText();
    }

    private static JsonNode look(AdminClient admin, Node node, String path) {
        if (node.address().isEmpty()) {
            return Ground.json("{}");
        }
        try {
            return admin.get(node, path).body();
        } catch (IOException notThere) {
            return Ground.json("{}");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Ground.json("{}");
        }
    }
}
