package dev.kvorum.cli.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.output.FailedException;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** A request to a node. Build it on one thread; sending does not change it. */
public final class Request {

    private static final int MAX_SMALL_BYTES = 128 << 10;

    final Port port;
    private final String method;
    private final String path;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private byte[] body = new byte[0];
    Duration timeout = Duration.ofSeconds(10);
    boolean isRepeatable;

    private Request(Port port, String method, String path) {
        this.port = port;
        this.method = method;
        this.path = path;
        this.isRepeatable = port == Port.ADMIN || method.equals("GET");
    }

    /** For the HTTP door. The path is whole and escaped, with its query. */
    public static Request door(String method, String path) {
        return new Request(Port.HTTP, method, path);
    }

    /** For the admin door. A path without a leading slash is below {@code /admin/v1/}. */
    public static Request admin(String method, String path) {
        return new Request(Port.ADMIN, method, path.startsWith("/") ? path : "/admin/v1/" + path);
    }

    /** The text as one segment of a path, or one value of a query. */
    public static String escape(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    public Request header(String name, String value) {
        if (!value.matches("[ -~]*")) {
            throw new FailedException(name + " must be printable ASCII");
        }
        headers.put(name, value);
        return this;
    }

    public Request body(String contentType, byte[] content) {
        body = content.clone();
        return header("Content-Type", contentType);
    }

    public Request body(JsonNode document) {
        return body("application/json", document.toString().getBytes(UTF_8));
    }

    /** How long one node may take; 10 s unless set. It starts again while a large body makes progress. */
    public Request timeout(Duration limit) {
        timeout = limit;
        return this;
    }

    /** Lets it go to another node even if it may have taken effect, as GETs and admin requests always do. */
    public Request repeatable() {
        isRepeatable = true;
        return this;
    }

    /** How long to wait without progress. A node replicates a large value in silence, and gets 1 s a MiB. */
    Duration patience() {
        return timeout.multipliedBy(2).plusSeconds(body.length >> 20);
    }

    /** Adds to {@code movedBytes} what is sent of a large body. */
    HttpRequest to(String origin, String authorization, AtomicLong movedBytes) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(origin + path));
        if (body.length <= MAX_SMALL_BYTES) {
            request.timeout(timeout).method(method, BodyPublishers.ofByteArray(body));
        } else {
            request.method(
                    method,
                    BodyPublishers.fromPublisher(BodyPublishers.ofInputStream(() -> counted(movedBytes)), body.length));
        }
        headers.forEach(request::header);
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        return request.build();
    }

    private InputStream counted(AtomicLong movedBytes) {
        return new ByteArrayInputStream(body) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                int read = super.read(into, offset, length);
                movedBytes.addAndGet(Math.max(0, read));
                return read;
            }
        };
    }
}
