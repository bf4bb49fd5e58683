package dev.kvorum.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.testkit.Http;
import dev.kvorum.testkit.TlsClient;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;

/** An HTTP client for the admin API that each node serves on port 9600. Thread-safe. */
final class AdminClient implements AutoCloseable {

    private static final int PORT = 9600;

    private static final Duration CONNECTING = Duration.ofSeconds(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Http http;
    private final String scheme;
    private final String token;

    /** A node's HTTP answer; {@code body} is an empty object if it sent none. */
    record Answer(int status, JsonNode body) {}

    AdminClient(Ground ground, String cluster) {
        this(ground, "default", cluster);
    }

    AdminClient(Ground ground, String namespace, String cluster) {
        this(Http.within(CONNECTING, TIMEOUT), "http", secret(ground, namespace, cluster, "token"));
    }

    private AdminClient(Http http, String scheme, String token) {
        this.http = http;
        this.scheme = scheme;
        this.token = token;
    }

    /** For a cluster that requires TLS. Nodes are reached by address, so their certificates must name localhost. */
    static AdminClient overTls(Ground ground, String cluster) throws IOException {
        var name = new SSLParameters();
        name.setServerNames(List.of(new SNIHostName("localhost")));
        HttpClient.Builder options = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECTING)
                .sslContext(TlsClient.trusting(secret(ground, "default", cluster, "ca\\.crt")))
                .sslParameters(name);
        return new AdminClient(new Http(options, TIMEOUT), "https", secret(ground, "default", cluster, "token"));
    }

    private static String secret(Ground ground, String namespace, String cluster, String key) {
        String encoded = ground.read("{.data." + key + "}", "secret", cluster + "-admin", "-n", namespace);
        return new String(Base64.getDecoder().decode(encoded.strip()), StandardCharsets.UTF_8).strip();
    }

    /**
     * Sends a GET request to a node.
     *
     * @throws IOException when the node does not answer
     */
    Answer get(Node node, String path) throws IOException, InterruptedException {
        return send("GET", node, path, "");
    }

    /**
     * Sends a POST request with a JSON body to a node.
     *
     * @throws IOException when the node does not answer
     */
    Answer post(Node node, String path, String json) throws IOException, InterruptedException {
        return send("POST", node, path, json);
    }

    /** Gets this path from the node's admin API, and returns the JSON; an empty object if the node does not answer. */
    JsonNode look(Node node, String path) {
        try {
            return node.address().isEmpty()
                    ? Ground.json("{}")
                    : get(node, path).body();
        } catch (IOException silent) {
            return Ground.json("{}");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Ground.json("{}");
        }
    }

    /** Whether the node says that it is ready. */
    boolean isReady(Node node) throws InterruptedException {
        try {
            return get(node, "/health/ready").status() == 200;
        } catch (IOException notListening) {
            return false;
        }
    }

    private Answer send(String method, Node node, String path, String body) throws IOException, InterruptedException {
        String host = node.address().contains(":") ? "[" + node.address() + "]" : node.address();
        String url = scheme + "://" + host + ":" + PORT + path;
        HttpResponse<String> answer = http.call(Http.request(method, url, body, "Authorization", "Bearer " + token));
        return new Answer(answer.statusCode(), Ground.json(answer.body().isEmpty() ? "{}" : answer.body()));
    }

    @Override
    public void close() {
        http.close();
    }
}
