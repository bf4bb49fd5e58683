package dev.kvorum.local.kubelet;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.local.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;

/**
 * One startup, liveness or readiness probe of a container. Until its first success it runs every 200 ms, so that a long
 * {@code periodSeconds} does not delay a node's start. Only one failure per period counts towards {@code
 * failureThreshold}. Used by one thread.
 */
final class Probe {

    /** What the probe says about the container so far. */
    enum Verdict {
        /** There were neither enough successes nor enough failures yet to decide. */
        UNKNOWN,
        SUCCEEDED,
        FAILED
    }

    private static final Duration WHILE_STARTING = Duration.ofMillis(200);
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(1))
            .build();

    private final JsonNode spec;
    private final JsonNode container;
    private final String address;
    private final Duration period;
    private Instant nextAsk;
    private Instant nextCount;
    private int successes;
    private int failures;
    private boolean everSucceeded;
    private Verdict verdict = Verdict.UNKNOWN;
    private String lastFailure = "";

    Probe(JsonNode spec, JsonNode container, String address, Instant started) {
        this.spec = spec;
        this.container = container;
        this.address = address;
        this.period = Duration.ofSeconds(Math.max(1, spec.path("periodSeconds").asInt(10)));
        this.nextAsk = started.plusSeconds(spec.path("initialDelaySeconds").asInt());
        this.nextCount = nextAsk.plus(period);
    }

    /** Runs the probe if its next time has come, and returns its verdict so far. */
    Verdict tick(Instant now) {
        if (now.isBefore(nextAsk)) {
            return verdict;
        }
        lastFailure = ask();
        boolean succeeded = lastFailure.isEmpty();
        nextAsk = now.plus(succeeded || everSucceeded ? period : WHILE_STARTING);
        if (succeeded) {
            everSucceeded = true;
            failures = 0;
            successes++;
            if (successes >= spec.path("successThreshold").asInt(1)) {
                verdict = Verdict.SUCCEEDED;
            }
        } else {
            onFailure(now);
        }
        return verdict;
    }

    private void onFailure(Instant now) {
        successes = 0;
        boolean counts = everSucceeded || !now.isBefore(nextCount);
        if (counts) {
            failures++;
            nextCount = now.plus(period);
        }
        if (failures >= spec.path("failureThreshold").asInt(3)) {
            verdict = Verdict.FAILED;
        }
    }

    String lastFailure() {
        return lastFailure;
    }

    /** Sends the request of the probe. Returns why it failed, or an empty text if it succeeded. */
    private String ask() {
        Duration timeout =
                Duration.ofSeconds(Math.max(1, spec.path("timeoutSeconds").asInt(1)));
        try {
            if (spec.has("httpGet")) {
                return get(spec.path("httpGet"), timeout);
            }
            return "the local stand-in knows httpGet probes only";
        } catch (IOException e) {
            return e.getClass().getSimpleName() + (e.getMessage() == null ? "" : ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "interrupted";
        }
    }

    private String get(JsonNode get, Duration timeout) throws IOException, InterruptedException {
        String path = Json.text(get, "path");
        URI uri = URI.create("http://" + address + ":" + port(get) + (path.startsWith("/") ? path : "/" + path));
        HttpRequest request = HttpRequest.newBuilder(uri).timeout(timeout).build();
        HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        boolean isGood = response.statusCode() >= 200 && response.statusCode() < 400;
        return isGood ? "" : "HTTP probe failed with statuscode: " + response.statusCode();
    }

    private int port(JsonNode target) throws IOException {
        JsonNode port = target.path("port");
        if (port.isIntegralNumber()) {
            return port.asInt();
        }
        for (JsonNode candidate : container.path("ports")) {
            if (Json.text(candidate, "name").equals(port.asText())) {
                return candidate.path("containerPort").asInt();
            }
        }
        throw new IOException("the container has no port named " + port.asText());
    }
}
