package dev.kvorum.cli.kube;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two operator pods behind a script that answers like kubectl. */
final class OperatorPortIT {

    private static final String KUBECTL = """
            cd "$(dirname "$0")"
            echo "$1 $2 $3" >>calls
            case $1 in
              get) cat pods ;;
              port-forward) echo "Forwarding from 127.0.0.1:$(cat "${4#pod/}") -> ${5#:}"; read -r never ;;
            esac
            """;

    @TempDir
    private Path directory;

    private final Map<String, HttpServer> pods = new TreeMap<>();
    private volatile String leader = "kvorum-b";
    private OperatorPort port;

    @BeforeEach
    void start() throws IOException {
        for (String name : List.of("kvorum-a", "kvorum-b")) {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
            server.createContext("/history/1", exchange -> {
                try (exchange) {
                    exchange.sendResponseHeaders(name.equals(leader) ? 200 : 404, 0);
                    exchange.getResponseBody().write(name.getBytes(UTF_8));
                }
            });
            server.start();
            pods.put(name, server);
            Files.writeString(
                    directory.resolve(name),
                    Integer.toString(server.getAddress().getPort()));
        }
        String pod = "{\"metadata\":{\"name\":\"%s\"},\"status\":{\"phase\":\"Running\"}}";
        Files.writeString(
                directory.resolve("pods"),
                "{\"items\":" + pods.keySet().stream().map(pod::formatted).toList() + "}");
        Path script = Files.writeString(directory.resolve("kubectl"), KUBECTL);
        port = new OperatorPort(new Resources(new Kubectl(List.of("sh", script.toString())), "shop", "demo"), "ops");
    }

    @AfterEach
    void stop() {
        port.close();
        pods.values().forEach(server -> server.stop(0));
    }

    @Test
    void theLeaderIsFoundInItsNamespaceAndThenAskedWithoutKubectl() throws IOException {
        assertThat(port.get("/history/1")).contains("kvorum-b");
        List<String> calls = Files.readAllLines(directory.resolve("calls"));

        assertThat(port.get("/history/1")).contains("kvorum-b");

        assertThat(calls).hasSize(3).allMatch(call -> call.matches(".*namespace(s/|=)ops.*"));
        assertThat(Files.readAllLines(directory.resolve("calls"))).isEqualTo(calls);
    }

    @Test
    void aFailoverIsFollowedAndSilenceIsNotTakenForNoHistory() {
        assertThat(port.get("/history/1")).contains("kvorum-b");
        assertThat(port.get("/history/2")).isEmpty();

        pods.values().stream().skip(1).forEach(server -> server.stop(0));
        assertThatThrownBy(() -> port.get("/history/1")).hasMessageContaining("the operator does not answer");

        leader = "kvorum-a";
        assertThat(port.get("/history/1")).contains("kvorum-a");
    }
}
