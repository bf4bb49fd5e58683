package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code ./kvorum up --standalone} with a real node. It runs in a directory of links to this checkout, which has
 * the same build but its own state, so the local cluster of the other tests may run meanwhile.
 */
@Needs(Ability.LAUNCHER)
class UpStandaloneE2E {

    private final Map<String, String> environment = new TreeMap<>(Map.of("KVORUM_BUCKETS", "shop"));

    @TempDir
    Path checkout;

    @BeforeEach
    void linkTheCheckoutAndChoosePorts() throws IOException {
        Path home = Path.of(System.getProperty("kvorum.home")).toAbsolutePath().normalize();
        for (String name : List.of("kvorum", "pom.xml", "tools", "keys", "kv-node", "crds", "operator", "cli")) {
            Files.createSymbolicLink(checkout.resolve(name), home.resolve(name));
        }
        List<ServerSocket> held = new ArrayList<>();
        for (String port : List.of("HTTP", "ADMIN", "ENDPOINT", "RESP", "PEER", "MEMBERSHIP")) {
            held.add(listen());
            environment.put(
                    "KVORUM_" + port + "_PORT", String.valueOf(held.getLast().getLocalPort()));
        }
        for (ServerSocket socket : held) {
            socket.close();
        }
    }

    @AfterEach
    void stop() {
        launcher("down", "--purge").mustSucceed();
    }

    @Test
    void theNodeServesTheCommandsAndKeepsItsDataAcrossARestartOnAnotherPort() throws IOException {
        assertThat(launcher("up", "--standalone").outOrFail())
                .contains("http://127.0.0.1:" + environment.get("KVORUM_HTTP_PORT"));
        String processes = launcher("status").mustSucceed().both();
        assertThat(processes).containsPattern("standalone +\\d+ +127.0.0.1:\\d+ +yes");
        launcher("put", "web-server", "nginx").mustSucceed();
        launcher("put", "cart", "full", "--bucket", "shop").mustSucceed();
        assertThat(launcher("export").outOrFail()).contains("web-server", "nginx");
        assertThat(launcher("logs", "standalone").outOrFail()).contains("standalone");

        launcher("up", "--standalone").mustSucceed();
        assertThat(launcher("up").err()).contains("the standalone node is running");
        assertThat(launcher("status").both()).isEqualTo(processes);

        assertThat(launcher("down").mustSucceed().err()).contains("Stopped 1 process.");
        assertThat(launcher("get", "web-server").err()).contains("./kvorum up");

        try (ServerSocket taken = listen()) {
            environment.put("KVORUM_HTTP_PORT", String.valueOf(taken.getLocalPort()));
            Shell.Result refused = launcher("up", "--standalone");
            assertThat(refused.code()).isEqualTo(1);
            assertThat(refused.err()).contains("127.0.0.1:" + taken.getLocalPort(), "KVORUM_HTTP_PORT=");
        }
        environment.put("KVORUM_BUCKETS", "not a name");
        assertThat(launcher("up", "--standalone").err()).contains("the node exited: ", "KVORUM_BUCKETS");

        environment.remove("KVORUM_BUCKETS");
        environment.put("KVORUM_SINGLE_SERVER", "perhaps");
        assertThat(launcher("up", "--standalone").err()).contains("the node exited: ", "KVORUM_SINGLE_SERVER");

        environment.remove("KVORUM_SINGLE_SERVER");
        launcher("up", "--standalone").mustSucceed();
        assertThat(launcher("get", "cart", "--bucket", "shop").outOrFail()).contains("full");
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    }

    private Shell.Result launcher(String... arguments) {
        return Shell.of(checkout + "/kvorum")
                .arguments(arguments)
                .environment(environment)
                .runWithin(Duration.ofMinutes(3));
    }
}
