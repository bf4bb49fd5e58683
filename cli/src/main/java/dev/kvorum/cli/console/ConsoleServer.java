package dev.kvorum.cli.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * The console's HTTP server. Any web page and any user of this machine can reach its port. So each call needs the
 * token, and a {@code Host} other than loopback is refused, because a foreign name may resolve to 127.0.0.1.
 */
final class ConsoleServer implements AutoCloseable {

    enum Access {
        READ,
        WRITE
    }

    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
            + " require-trusted-types-for 'script'; trusted-types 'none'";
    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");
    private static final Reply NOT_FOUND = Reply.refusal(404, "The console has no such page.");
    private static final String API = "/api/";
    private static final int MAX_BODY_BYTES = 2 << 20;

    private final String token = newToken();
    private final Access access;
    private final Function<Question, Reply> cluster;
    private final HttpServer server;

    /** Listens at once; with port 0, on a free one. Many threads call {@code cluster}, which may block. */
    ConsoleServer(int port, Access access, Function<Question, Reply> cluster) throws IOException {
        this.access = access;
        this.cluster = cluster;
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), 0);
        server.setExecutor(Thread::startVirtualThread);
        server.createContext("/", this::serve);
        server.start();
    }

    /** The token is in the fragment, which a browser sends nowhere. */
    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/#token=" + token;
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Reply reply = reply(exchange);
            Headers headers = exchange.getResponseHeaders();
            headers.set("Content-Type", reply.contentType() + "; charset=utf-8");
            headers.set("Content-Security-Policy", POLICY);
            headers.set("X-Content-Type-Options", "nosniff");
            headers.set("Cross-Origin-Resource-Policy", "same-origin");
            headers.set("Referrer-Policy", "no-referrer");
            headers.set("Cache-Control", "no-store");
            byte[] body = (exchange.getRequestMethod().equals("HEAD") ? "" : reply.body()).getBytes(UTF_8);
            exchange.sendResponseHeaders(reply.status(), body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private Reply reply(HttpExchange exchange) throws IOException {
        // Any port, because a tunnel may have another.
        if (!header(exchange, "Host").matches("(127\\.0\\.0\\.1|localhost)(:\\d+)?")) {
            return Reply.refusal(403, "The console answers only as 127.0.0.1 or localhost.");
        }
        String path = exchange.getRequestURI().getRawPath();
        if (!path.startsWith(API)) {
            return file(path.equals("/") ? "index.html" : path.substring(1));
        }
        byte[] shown = header(exchange, "Authorization").getBytes(UTF_8);
        if (!MessageDigest.isEqual(shown, ("Bearer " + token).getBytes(UTF_8))) {
            return Reply.refusal(
                    401, "The token is missing or outdated. Open the address that kvorum console printed.");
        }
        try {
            return call(exchange, path.substring(API.length()));
        } catch (IllegalArgumentException malformed) {
            return Reply.refusal(400, String.valueOf(malformed.getMessage()));
        }
    }

    private Reply call(HttpExchange exchange, String name) throws IOException {
        String query = Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "");
        if (exchange.getRequestMethod().equals("GET")) {
            return Question.reading(name, query).map(cluster).orElse(NOT_FOUND);
        }
        if (!exchange.getRequestMethod().equals("POST") || !name.equals("write")) {
            return NOT_FOUND;
        }
        if (access == Access.READ) {
            return Reply.refusal(403, "The console is read-only. Start it with --write to edit keys.");
        }
        byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
        return body.length > MAX_BODY_BYTES
                ? Reply.refusal(413, "The value is too large.")
                : cluster.apply(Question.writing(query, new String(body, UTF_8)));
    }

    private static Reply file(String name) throws IOException {
        String type = TYPES.get(name.replaceFirst("^[a-z]+\\.", ""));
        if (type == null) {
            return NOT_FOUND;
        }
        try (InputStream content = ConsoleServer.class.getResourceAsStream(name)) {
            return content == null ? NOT_FOUND : new Reply(200, type, new String(content.readAllBytes(), UTF_8));
        }
    }

    private static String header(HttpExchange exchange, String name) {
        return String.join(",", exchange.getRequestHeaders().getOrDefault(name, List.of()));
    }

    private static String newToken() {
        byte[] random = new byte[16];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }
}
