package dev.kvorum.benchmarks.servers;

import dev.kvorum.testkit.Pause;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;

/** Blocking HTTP requests to servers that may be starting or busy. */
final class Http {

    private static final int OK = 200;
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(1))
            .build();

    /** The body of the answer. Empty if the server is not there yet, or answers with an error. */
    Optional<String> get(String url) {
        try {
            return Optional.of(send(request(url).GET()));
        } catch (IOException notYet) {
            return Optional.empty();
        }
    }

    /** Whether the server answers with an error that has this code. */
    boolean refuses(String url, String code) {
        try {
            send(request(url).GET());
            return false;
        } catch (IOException failed) {
            return String.valueOf(failed.getMessage()).contains(code);
        }
    }

    void post(String url, String json) {
        try {
            send(request("POST", url, json));
        } catch (IOException failed) {
            throw new IllegalStateException("POST " + url + " failed: " + failed.getMessage(), failed);
        }
    }

    /** Sends a request that does no harm if it is repeated, until it succeeds or half a minute has passed. */
    String insist(String method, String url, String json) {
        long deadlineNs = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                return send(request(method, url, json));
            } catch (IOException failed) {
                if (System.nanoTime() > deadlineNs) {
                    throw new IllegalStateException(method + " " + url + " failed: " + failed, failed);
                }
                Pause.of(PAUSE);
            }
        }
    }

    private String send(HttpRequest.Builder request) throws IOException {
        try {
            HttpResponse<String> answer = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (answer.statusCode() != OK) {
                throw new IOException(answer.statusCode() + " " + answer.body());
            }
            return answer.body();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", interrupted);
        }
    }

    private static HttpRequest.Builder request(String method, String url, String json) {
        return request(url)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json));
    }

    private static HttpRequest.Builder request(String url) {
        return HttpRequest.newBuilder(URI.create(url)).timeout(Duration.ofSeconds(15));
    }
}
