package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.Http;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the settings that can be changed on a running node without a restart. */
class SettingsIT {

    private static final String SETTINGS = ":9600/admin/v1/settings";
    private static final String KEY = ":8080/v1/buckets/default/keys/k";

    @TempDir
    Path directory;

    @Test
    void durabilityAndTimeoutsChangeWhileTheNodeRunsAndAreForgottenAtItsEnd() throws Exception {
        try (LoopbackNodes nodes = new LoopbackNodes(directory);
                Http client = Http.upgrading()) {
            nodes.foundAll();
            assertThat(durability(client, nodes)).isEqualTo("fsync");

            HttpResponse<String> changed =
                    send(client, nodes, "PATCH", SETTINGS, "{\"durability\":\"os\",\"requestTimeoutMs\":700}");

            assertThat(changed.body())
                    .isEqualTo("{\"requestTimeoutMs\":\"700\",\"idleTimeoutMs\":null,\"halfRequestTimeoutMs\":null,"
                            + "\"durability\":\"os\"}");
            LoopbackNodes.awaitTrue(
                    "writes are acknowledged before they are synced",
                    () -> durability(client, nodes).equals("os"));
            nodes.restart(0);
            nodes.awaitLinked();
            assertThat(durability(client, nodes)).isEqualTo("fsync");
        }
    }

    private static String durability(Http client, LoopbackNodes nodes) {
        return send(client, nodes, "PUT", KEY, "v")
                .headers()
                .firstValue("Kvorum-Durability")
                .orElse("none");
    }

    private static HttpResponse<String> send(
            Http client, LoopbackNodes nodes, String method, String door, String body) {
        return client.send(method, "http://" + nodes.host(0) + door, body);
    }
}
