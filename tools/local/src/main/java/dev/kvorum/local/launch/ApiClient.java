package dev.kvorum.local.launch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * An HTTP client for the Kubernetes API server of the local cluster. Commands such as {@code ./kvorum status} use it,
 * because they run in another process than that server.
 */
final class ApiClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TIMEOUT)
            .build();
    private final Home home;
    private final Duration objectTimeout;

    ApiClient(Home home) {
        this(home, TIMEOUT);
    }

    /** A client that waits this long for requests about objects. Readiness checks keep their short timeout. */
    ApiClient(Home home, Duration objectTimeout) {
        this.home = home;
        this.objectTimeout = objectTimeout;
    }

    boolean answers() throws InterruptedException {
        try {
            return home.port() != 0
                    && send(request("/readyz").timeout(TIMEOUT).build()).statusCode() == 200;
        } catch (IOException e) {
            // The API server has not started yet, or has already stopped.
            return false;
        }
    }

    Optional<ObjectNode> get(String path) throws IOException, InterruptedException {
        HttpResponse<String> response = send(request(path).build());
        return response.statusCode() == 200 ? Optional.of(Json.parseObject(response.body())) : Optional.empty();
    }

    List<JsonNode> list(String path) throws IOException, InterruptedException {
        return get(path).map(list -> Json.items(list, "items")).orElse(List.of());
    }

    /** Creates or changes an object. Returns the error message of the API server, or an empty text if it has none. */
    String apply(String path, ObjectNode object) throws IOException, InterruptedException {
        HttpResponse<String> response = send(request(path + "?fieldManager=kvorum&force=true")
                .header("Content-Type", "application/apply-patch+yaml")
                .method("PATCH", BodyPublishers.ofString(object.toString()))
                .build());
        return response.statusCode() < 300 ? "" : Json.text(Json.parseObject(response.body()), "message");
    }

    /** Whether the readiness check of the process at this address succeeds. */
    boolean isReady(String address) throws InterruptedException {
        try {
            URI uri = URI.create("http://" + address + "/health/ready");
            return send(HttpRequest.newBuilder(uri).timeout(TIMEOUT).build()).statusCode() == 200;
        } catch (IOException | IllegalArgumentException e) {
            // A process that does not answer, or has no valid address, counts as not ready.
            return false;
        }
    }

    private HttpRequest.Builder request(String path) throws IOException {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + home.port() + path))
                .header("User-Agent", "kvorum")
                .timeout(objectTimeout);
    }

    private HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
        return http.send(request, BodyHandlers.ofString());
    }
}
