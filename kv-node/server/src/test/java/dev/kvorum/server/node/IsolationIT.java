package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.Http;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the readiness probe of real nodes that lack links to others. */
class IsolationIT {

    @TempDir
    private Path directory;

    @Test
    void aNodeWithoutLinksToLivingNodesIsUnreadyButASurvivorIsReady() throws Exception {
        try (LoopbackNodes nodes = new LoopbackNodes(directory)) {
            nodes.foundAll();
            LoopbackNodes.awaitTrue("all are ready", () -> isReady(nodes, 0) && isReady(nodes, 1) && isReady(nodes, 2));

            LoopbackNodes.await(nodes.server(0).process().closeLinks());

            LoopbackNodes.awaitTrue(
                    "node 0 says whom it lacks",
                    () -> get(nodes, 0, "/health/ready").contains("cannot replicate with node-1, node-2"));
            assertThat(get(nodes, 0, "/admin/v1/node"))
                    .contains("\"state\":\"ready\",\"reason\":\"cannot replicate", "\"steady\":false");
            LoopbackNodes.awaitTrue(
                    "node 1 names the link",
                    () -> get(nodes, 1, "/admin/v1/members").contains("\"unlinked\":true"));
            assertThat(isReady(nodes, 1)).isTrue();

            nodes.stop(1);
            nodes.stop(2);
            LoopbackNodes.awaitTrue("the survivor is ready", () -> isReady(nodes, 0));
        }
    }

    private static boolean isReady(LoopbackNodes nodes, int node) {
        return get(nodes, node, "/health/ready").equals("{\"status\":\"ok\"}");
    }

    private static String get(LoopbackNodes nodes, int node, String path) {
        return Http.once("GET", "http://" + nodes.host(node) + ":9600" + path, "")
                .body();
    }
}
