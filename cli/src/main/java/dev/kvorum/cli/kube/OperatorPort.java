package dev.kvorum.cli.kube;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Reads from the operator's HTTP port. Only the leading operator knows a cluster, so each is asked until one does, and
 * the tunnel to that one is kept. Any thread may call; calls block.
 */
public final class OperatorPort implements AutoCloseable {

    public static final String USUAL_NAMESPACE = "kvorum-system";

    private static final int PORT = 8090;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Resources resources;
    private final String namespace;
    private final Map<String, Tunnel> tunnels = new HashMap<>();
    private String leader = "";

    public OperatorPort(Resources resources, String namespace) {
        this.resources = resources;
        this.namespace = namespace;
    }

    /**
     * What is at the path; empty if no operator has it.
     *
     * @throws FailedException if an operator that might have it cannot be reached
     */
    public synchronized Optional<String> get(String path) {
        try {
            OptionalInt local = resources.api().localOperatorPort();
            if (local.isPresent()) {
                return get(local.getAsInt(), path);
            }
        } catch (IOException e) {
            throw silence(e);
        }
        return fromLeader(path).or(() -> fromAny(path));
    }

    private Optional<String> fromLeader(String path) {
        try {
            return leader.isEmpty() ? Optional.empty() : fromPod(leader, path);
        } catch (IOException e) {
            // Another pod may have taken over. If none has, the search reports the failure.
            return Optional.empty();
        }
    }

    private Optional<String> fromAny(String path) {
        leader = "";
        List<String> pods = resources.operators(namespace).stream()
                .filter(pod -> Json.text(pod, "status", "phase").equals("Running"))
                .sorted(Comparator.comparing((JsonNode pod) -> !Resources.isReady(pod)))
                .map(Resources::nameOf)
                .toList();
        List.copyOf(tunnels.keySet()).stream()
                .filter(pod -> !pods.contains(pod))
                .forEach(this::hangUp);
        IOException failure = pods.isEmpty() ? new IOException("none of its pods is running") : null;
        for (String pod : pods) {
            try {
                Optional<String> found = fromPod(pod, path);
                if (found.isPresent()) {
                    leader = pod;
                    return found;
                }
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw silence(failure);
        }
        return Optional.empty();
    }

    private Optional<String> fromPod(String pod, String path) throws IOException {
        try {
            Tunnel tunnel = tunnels.get(pod);
            if (tunnel == null || !tunnel.isOpen()) {
                hangUp(pod);
                tunnel = resources.api().forward(namespace, pod, List.of(PORT));
                tunnels.put(pod, tunnel);
            }
            return get(tunnel.localPort(PORT), path);
        } catch (IOException e) {
            hangUp(pod);
            throw e;
        }
    }

    private Optional<String> get(int port, String path) throws IOException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .build();
        // A request's own timeout would end with the head of the answer.
        var pending = http.sendAsync(request, BodyHandlers.ofString());
        try {
            HttpResponse<String> answer = pending.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return switch (answer.statusCode()) {
                case 200 -> Optional.of(answer.body());
                case 404 -> Optional.empty();
                default -> throw new IOException("status " + answer.statusCode());
            };
        } catch (ExecutionException | TimeoutException e) {
            pending.cancel(true);
            throw new IOException(FailedException.describe(Objects.requireNonNullElse(e.getCause(), e)), e);
        } catch (InterruptedException e) {
            throw FailedException.interrupted(e);
        }
    }

    private static FailedException silence(IOException cause) {
        return new FailedException("the operator does not answer (" + FailedException.describe(cause) + ")", cause);
    }

    private void hangUp(String pod) {
        Optional.ofNullable(tunnels.remove(pod)).ifPresent(Tunnel::close);
    }

    @Override
    public synchronized void close() {
        tunnels.values().forEach(Tunnel::close);
        http.shutdownNow();
    }
}
