package dev.kvorum.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A blocking HTTP client whose bodies are text. Headers are given as names and values in turn. Thread-safe. */
public final class Http implements AutoCloseable {

    private final HttpClient client;
    private final @Nullable Duration timeout;

    /** A client of HTTP/1.1. */
    public Http() {
        this(HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1), null);
    }

    /** The timeout applies to each request; null waits without a limit. */
    public Http(HttpClient.Builder options, @Nullable Duration timeout) {
        this.client = options.build();
        this.timeout = timeout;
    }

    /** A client of HTTP/1.1 with a limit for connecting, and one for each request. */
    public static Http within(Duration connecting, Duration timeout) {
        return new Http(
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(connecting), timeout);
    }

    /** A client that offers an upgrade to HTTP/2 with its first request, as Java's does by default. */
    public static Http upgrading() {
        return new Http(HttpClient.newBuilder(), null);
    }

    /** Sends one request over a new connection, with the offer of an upgrade. */
    public static HttpResponse<String> once(String method, String url, String body, String... headers) {
        try (Http http = upgrading()) {
            return http.send(method, url, body, headers);
        }
    }

    public static HttpRequest request(String method, String url, String body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url));
        if (!method.equals("GET") || !body.isEmpty()) {
            request.method(method, BodyPublishers.ofString(body));
        }
        return (headers.length == 0 ? request : request.headers(headers)).build();
    }

    /** For a server that may be down. Where that is a failure of the test, use {@code send}. */
    public HttpResponse<String> call(HttpRequest request) throws IOException, InterruptedException {
        HttpRequest limited = timeout == null
                ? request
                : HttpRequest.newBuilder(request, (_, _) -> true)
                        .timeout(timeout)
                        .build();
        return client.send(limited, BodyHandlers.ofString());
    }

    public HttpResponse<String> send(String method, String url, String body, String... headers) {
        return send(request(method, url, body, headers));
    }

    public HttpResponse<String> send(HttpRequest request) {
        try {
            return call(request);
        } catch (IOException failed) {
            throw new UncheckedIOException(request.toString(), failed);
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(request + " was interrupted", interrupted);
        }
    }

    /** Aborts the requests in flight, and waits until the connections are closed. */
    @Override
    public void close() {
        client.shutdownNow();
        client.close();
    }
}
