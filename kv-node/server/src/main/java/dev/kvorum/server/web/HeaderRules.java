package dev.kvorum.server.web;

import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.server.config.DoorConfig;
import dev.kvorum.server.json.Problem;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.util.List;
import java.util.regex.Pattern;

/** What the headers of every request must satisfy, whatever its path. */
final class HeaderRules {

    private static final Pattern PLAIN_CODINGS = Pattern.compile("(?i)(?:chunked|identity|[\\s,])*+");
    private static final Pattern JSON = Pattern.compile("(?is)\\s*application/([^;\\s]*\\+)?json\\s*(;.*)?");

    private HeaderRules() {}

    /** Throws {@link Refused} if the request breaks a rule. */
    static void check(HttpServerRequest request, DoorConfig config) {
        if (request.version() == HttpVersion.HTTP_1_1) {
            checkHost(request.headers().getAll(HttpHeaders.HOST));
        }
        if (request.headers().contains(HttpHeaders.TRANSFER_ENCODING)) {
            checkCodings(request);
        }
        if (!request.headers().contains(HttpHeaders.AUTHORIZATION)) {
            checkOrigin(request, config);
        }
    }

    static void checkOrigin(HttpServerRequest request, DoorConfig config) {
        if (request.method().equals(HttpMethod.POST)
                && isSentUnasked(request)
                && !config.allowsOrigin(request.getHeader(HttpHeaders.ORIGIN))) {
            throw new Refused(Problem.of(
                    403,
                    ErrorCode.BAD_REQUEST.word(),
                    "a POST from a web page of another origin must have Content-Type: application/json,"
                            + " unless the setting allowedOrigins names that origin"));
        }
    }

    private static void checkHost(List<String> hosts) {
        if (hosts.isEmpty()) {
            throw Refused.badRequest("header Host is missing; HTTP/1.1 requires it");
        }
        for (String host : hosts) {
            if (!host.equalsIgnoreCase(hosts.getFirst())) {
                throw Refused.badRequest("header Host is given twice, with different hosts; send one");
            }
        }
    }

    /** Netty undoes only {@code chunked}. A body in another coding would be stored as it came. */
    private static void checkCodings(HttpServerRequest request) {
        String codings = String.join(", ", request.headers().getAll(HttpHeaders.TRANSFER_ENCODING));
        if (!PLAIN_CODINGS.matcher(codings).matches()) {
            throw new Refused(Problem.of(
                    501, ErrorCode.BAD_REQUEST.word(), "Transfer-Encoding is \"" + codings + "\"; use only chunked"));
        }
    }

    /**
     * Whether a web page of another origin may have sent this. A browser sends a POST as plain text or as a form to any
     * address, such as a port forward. For JSON or with a token it first asks the server, and a node never agrees.
     */
    private static boolean isSentUnasked(HttpServerRequest request) {
        MultiMap headers = request.headers();
        String origin = headers.get(HttpHeaders.ORIGIN);
        if (origin == null) {
            return false;
        }
        String type = headers.get(HttpHeaders.CONTENT_TYPE);
        boolean isOwn = "same-origin".equals(headers.get("Sec-Fetch-Site"))
                || origin.endsWith("://" + headers.get(HttpHeaders.HOST));
        return !isOwn && (type == null || !JSON.matcher(type).matches());
    }
}
