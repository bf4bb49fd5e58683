package dev.kvorum.cli.kube;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The API of a checkout's local cluster, over plain HTTP, so that {@code ./kvorum} works without kubectl. */
public final class StandInApi implements KubeApi {

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Path portFile;

    public StandInApi(Path checkout) {
        this.portFile = checkout.resolve(".kvorum/port");
    }

    @Override
    public String namespace() {
        return "";
    }

    @Override
    public Optional<String> get(String path) {
        HttpResponse<String> answer = send("GET", path, "");
        return answer.statusCode() == 404 ? Optional.empty() : Optional.of(required(answer));
    }

    @Override
    public String create(String path, JsonNode object) {
        return required(send("POST", path, object.toString()));
    }

    @Override
    public String dryRun(String path, JsonNode object) {
        return create(path + "?dryRun=All", object);
    }

    @Override
    public void delete(String path) {
        required(send("DELETE", path, ""));
    }

    @Override
    public void patch(Kind kind, String namespace, String name, JsonNode patch) {
        required(send("PATCH", kind.path(namespace, name), patch.toString()));
    }

    @Override
    public Tunnel forward(String namespace, String pod, List<Integer> ports) throws IOException {
        throw new IOException("it has no address on this machine");
    }

    @Override
    public OptionalInt localOperatorPort() throws IOException {
        try {
            return OptionalInt.of(Integer.parseInt(Files.readString(portFile.resolveSibling("operator-port"))));
        } catch (NoSuchFileException | NumberFormatException e) {
            throw new IOException("it has not started", e);
        }
    }

    private HttpResponse<String> send(String method, String path, String body) {
        try {
            URI uri =
                    URI.create("http://127.0.0.1:" + Files.readString(portFile).strip() + path);
            HttpRequest request = HttpRequest.newBuilder(uri)
                    .header("User-Agent", "kvorum")
                    .header(
                            "Content-Type",
                            method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
                    .timeout(Duration.ofSeconds(30))
                    .method(method, BodyPublishers.ofString(body))
                    .build();
            return http.send(request, BodyHandlers.ofString());
        } catch (IOException e) {
            throw new FailedException("the local cluster is down: ./kvorum up starts it", e);
        } catch (InterruptedException e) {
            throw FailedException.interrupted(e);
        }
    }

    private static String required(HttpResponse<String> answer) {
        if (answer.statusCode() >= 300) {
            throw new FailedException(Json.parse(answer.body()).path("message").asText(answer.body()));
        }
        return answer.body();
    }
}
