package dev.kvorum.server.http;

import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.version.ContextToken;
import dev.kvorum.server.value.ContentTypes;
import dev.kvorum.server.value.Etag;
import dev.kvorum.server.value.Target;
import dev.kvorum.server.web.Refused;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parsed headers of an HTTP request for a key.
 *
 * @param context the value of {@code Kvorum-Context}, which the client got with an earlier answer; null if none was
 *     sent
 * @param tags all ETags that {@code If-Match} lists; {@code condition} contains only the first
 * @param ifNoneMatch the {@code If-None-Match} of a read; null if none was sent
 * @param kind the {@code Kvorum-Kind} of a collection to put; null if none was sent
 */
record KeyHeaders(
        @Nullable ContextToken context,
        Condition condition,
        List<Long> tags,
        Expiry expiry,
        @Nullable String ifNoneMatch,
        @Nullable String kind) {

    private static final CharSequence ID = HttpHeaders.createOptimized("idempotency-key");

    /**
     * Parses and validates the headers. The context in {@code Kvorum-Context} is refused if it was issued for another
     * key than the target.
     */
    static KeyHeaders of(HttpServerRequest request, Target target) {
        String kind = null;
        String context = null;
        String ttl = null;
        String ifMatch = null;
        String ifNoneMatch = null;
        for (Map.Entry<String, String> header : request.headers()) {
            String name = header.getKey();
            switch (name.length()) {
                case 8 -> ifMatch = take(name, "If-Match", header, ifMatch);
                case 10 -> ttl = take(name, "Kvorum-TTL", header, ttl);
                case 11 -> kind = take(name, "Kvorum-Kind", header, kind);
                case 13 -> ifNoneMatch = take(name, "If-None-Match", header, ifNoneMatch);
                case 14 -> context = take(name, "Kvorum-Context", header, context);
                default -> refuseUnknown(name);
            }
        }
        HttpMethod method = request.method();
        Expiry expiry = ttl == null ? Expiry.NEVER : expiry(ttl, method);
        ContextToken token = target.parseContext(context, "header Kvorum-Context");
        List<Long> tags = ifMatch == null || ifMatch.strip().equals("*") ? List.of() : Etag.digests(ifMatch.strip());
        return ifNoneMatch != null && !reads(method)
                ? new KeyHeaders(token, absent(ifNoneMatch, ifMatch != null, method), tags, expiry, null, kind)
                : new KeyHeaders(token, condition(ifMatch != null, tags), tags, expiry, ifNoneMatch, kind);
    }

    /** The bytes of the header {@code Idempotency-Key}; null if there is none. */
    static byte @Nullable [] id(HttpServerRequest request) {
        if (!request.headers().contains(ID)) {
            return null;
        }
        List<String> given = request.headers().getAll(ID);
        if (given.size() > 1) {
            throw Refused.badRequest("header Idempotency-Key is given twice");
        }
        return given.getFirst().getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Refuses the headers for one key. To ignore a condition would write what the client has ruled out. */
    static void refuseInBatch(HttpServerRequest request) {
        for (String name : request.headers().names()) {
            if (name.matches("(?i)kvorum-.*|if-(none-)?match")) {
                throw Refused.badRequest(
                        "header " + name + " does not apply to a batch; use the fields of its operations");
            }
        }
    }

    /** The content type to store with a value. */
    static String contentType(HttpServerRequest request) {
        String encoding = request.getHeader("Content-Encoding");
        if (encoding != null && !encoding.equalsIgnoreCase("identity")) {
            throw Refused.badRequest("Content-Encoding is \"" + encoding + "\"; send the value without an encoding");
        }
        return ContentTypes.toStore(request.headers().getAll("Content-Type"));
    }

    private static @Nullable String take(
            String name, String known, Map.Entry<String, String> header, @Nullable String before) {
        if (!name.equalsIgnoreCase(known)) {
            refuseUnknown(name);
            return before;
        }
        if (before != null) {
            throw Refused.badRequest("header " + known + " is given twice");
        }
        return header.getValue();
    }

    private static void refuseUnknown(String name) {

        if (name.regionMatches(true, 0, "Kvorum-", 0, 7)) {
            throw Refused.badRequest(
                    "header " + name + " is unknown; a data request knows Kvorum-Context, Kvorum-Kind and Kvorum-TTL");
        }
    }

    private static boolean reads(HttpMethod method) {
        return method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
    }

    private static Expiry expiry(String ttl, HttpMethod method) {
        if (!method.equals(HttpMethod.PUT)) {
            throw Refused.badRequest("header Kvorum-TTL belongs to PUT, not to " + method);
        }
        return new Expiry.After(Duration.parseMs(ttl.toLowerCase(Locale.ROOT), "header Kvorum-TTL", Expiry.MAX_MS));
    }

    private static Condition condition(boolean hasIfMatch, List<Long> tags) {
        if (!hasIfMatch) {
            return Condition.NONE;
        }
        return tags.isEmpty() ? new Condition.Present() : new Condition.Matches(tags.getFirst());
    }

    private static Condition absent(String ifNoneMatch, boolean hasIfMatch, HttpMethod method) {
        if (!method.equals(HttpMethod.PUT) || !ifNoneMatch.strip().equals("*")) {
            throw Refused.badRequest("If-None-Match is " + ifNoneMatch + "; a write knows only * and only with PUT");
        }
        if (hasIfMatch) {
            throw Refused.badRequest("If-Match and If-None-Match exclude each other; send one of them");
        }
        return new Condition.Absent();
    }
}
