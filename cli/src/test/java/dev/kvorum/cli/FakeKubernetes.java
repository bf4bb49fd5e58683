package dev.kvorum.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.kvorum.cli.connection.Tls;
import dev.kvorum.cli.output.Json;
import dev.kvorum.keys.Credential;
import dev.kvorum.keys.Issuer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * A script that answers like kubectl from files, for the closed cluster {@code shop/demo}. Its tunnels to the pods
 * {@code demo-0} and {@code demo-1} lead to HTTPS servers, which answer from a table.
 */
final class FakeKubernetes implements AutoCloseable {

    static final String TOKEN = "the-admin-token";
    static final String PASSWORD = "the-password-of-the-user";

    @SuppressWarnings("TimeInStaticInitializer") // The certificate outlasts the test.
    private static final Credential CA = Issuer.ca("test", Instant.now());

    private static final String SCRIPT = """
            #!/bin/sh
            cd "$(dirname "$0")"
            case $1 in
              config) printf shop ;;
              get)
                file=$(echo "$3" | sed 's,.*/namespaces/shop/,,; s,?.*,,; s,manual-.*,any,' | tr / _)
                [ ! -f "$file.forbidden" ] || { echo 'Error from server (Forbidden)' >&2; exit 1; }
                cat "$file" || { echo 'Error from server (NotFound)' >&2; exit 1; } ;;
              create)
                case $* in
                  *--dry-run=server*) sent=$(cat); cat pruned 2>/dev/null || printf %s "$sent" ;;
                  *) tee -a written ;;
                esac ;;
              port-forward)
                port=$(cat "${4#pod/}.port") || exit 1
                echo $$ >>tunnels
                for to in 8080 6380 9600; do echo "Forwarding from 127.0.0.1:$port -> $to"; done
                read -r never ;;
              *) echo "$*" >>written; [ ! -d then ] || { mv then/* .; rmdir then; } ;;
            esac
            """;

    /** By {@code METHOD PATH}, or for one node {@code POD METHOD PATH}: the status, a space and the body. */
    final Map<String, String> answers = new ConcurrentHashMap<>();

    /** Each as {@code POD METHOD PATH BODY}. */
    final List<String> requests = new CopyOnWriteArrayList<>();

    final Map<String, HttpsServer> servers = new TreeMap<>();
    private final Path directory;
    private final Tls tls;

    FakeKubernetes(Path directory, String certificateName) throws Exception {
        this.directory = directory;
        Credential doors = Issuer.signed(CA, List.of(certificateName), Instant.now(), Duration.ofDays(1));
        this.tls = new Tls(CA.chainPem(), "", doors.chainPem(), doors.keyPem());
        assertThat(Files.writeString(directory.resolve("kubectl"), SCRIPT)
                        .toFile()
                        .setExecutable(true))
                .isTrue();
        has("written", "");
        has("ca.crt", CA.chainPem());
        has("kvclusters", "{'items':[{'metadata':{'name':'demo','namespace':'shop'}}]}");
        has("kvusers", "{'items':[{'metadata':{'name':'app'},'spec':{'cluster':{'name':'demo'}}}]}");
        hasCondition("{'type':'Ready','status':'True'}");
        hasPods("demo-0", "demo-1");
        hasSecret("demo-admin", Map.of("token", TOKEN, "ca.crt", doors.chainPem()));
        hasSecret(
                "app-kvuser",
                Map.of("username", "app", "password", PASSWORD, "host", "demo-kv.shop.svc", "ca.crt", CA.chainPem()));
        hasSecret("demo-keys", Map.of("ca.crt", CA.chainPem()));
    }

    void has(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text.replace('\'', '"'));
    }

    /** What the operator makes of the next patch or deletion. */
    void willHave(String file, String text) throws IOException {
        Files.createDirectories(directory.resolve("then"));
        has("then/" + file, text);
    }

    void hasCondition(String condition) throws IOException {
        has(
                "kvclusters_demo",
                "{'metadata':{'generation':2},'spec':{'backup':{},'security':{'tls':'Required'}},"
                        + "'status':{'conditions':[" + condition + "]}}");
    }

    void hasSecret(String name, Map<String, String> entries) throws IOException {
        ObjectNode secret = Json.object();
        entries.forEach((key, text) -> secret.withObjectProperty("data").put(key, text.getBytes(UTF_8)));
        has("secrets_" + name, secret.toString());
    }

    /** Stops all nodes, and starts these. */
    void hasPods(String... names) throws Exception {
        List<HttpsServer> former = List.copyOf(servers.values());
        servers.clear();
        String pod = "{'metadata':{'name':'%s','namespace':'shop'},'status':{'podIP':'behind-a-tunnel',"
                + "'containerStatuses':[{'name':'kv-node'}],'conditions':[{'type':'Ready','status':'True'}]}}";
        has("pods", "{'items':" + Stream.of(names).map(pod::formatted).toList() + "}");
        for (String name : names) {
            HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
            server.setHttpsConfigurator(new HttpsConfigurator(tls.context()));
            server.createContext("/", exchange -> answer(name, exchange));
            server.start();
            servers.put(name, server);
            has(name + ".port", Integer.toString(server.getAddress().getPort()));
        }
        former.forEach(server -> server.stop(0));
    }

    private void answer(String pod, HttpExchange exchange) throws IOException {
        String asked =
                exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
        requests.add(
                (pod + " " + asked + " " + new String(exchange.getRequestBody().readAllBytes(), UTF_8)).strip());
        String login = asked.contains(" /v1/")
                ? "Basic " + Base64.getEncoder().encodeToString(("app:" + PASSWORD).getBytes(UTF_8))
                : "Bearer " + TOKEN;
        String answer = login.equals(exchange.getRequestHeaders().getFirst("Authorization"))
                ? answers.getOrDefault(pod + " " + asked, answers.getOrDefault(asked, "200 {}"))
                : "401 {}";
        try (exchange) {
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(Integer.parseInt(answer.substring(0, 3)), 0);
            exchange.getResponseBody()
                    .write(answer.substring(4).replace('\'', '"').getBytes(UTF_8));
        }
    }

    Map<String, String> environment() {
        return Map.of("KUBECTL", directory.resolve("kubectl").toString());
    }

    Run run(String line) {
        return Run.of(environment(), "", line.split(" ", -1));
    }

    /** What was created, patched and deleted. */
    String written() throws IOException {
        return Files.readString(directory.resolve("written")).replace('"', '\'');
    }

    @Override
    public void close() {
        servers.values().forEach(server -> server.stop(0));
    }
}
