package dev.kvorum.server.admin;

import dev.kvorum.server.json.Problem;
import dev.kvorum.server.web.Refused;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The bearer token of the admin API, read from a file that may be replaced at any time. Digests are compared in
 * constant time, so that the response time reveals neither the token's length nor its beginning.
 */
final class AdminToken {

    private static final String SCHEME = "Bearer ";

    private final @Nullable Path file;
    private @Nullable FileTime readAt;
    private byte @Nullable [] digest;

    /**
     * Creates the check for the token in this file.
     *
     * @param file null to let everybody administer this node without a token
     */
    AdminToken(@Nullable Path file) {
        this.file = file;
    }

    /** Throws {@link Refused} if the request does not carry the right token. */
    void check(HttpServerRequest request) {
        Path current = file;
        if (current == null) {
            return;
        }
        byte[] wanted = digestOf(current);
        List<String> given = request.headers().getAll("Authorization");
        String header = given.size() == 1 ? given.getFirst() : "";
        boolean bearer = header.regionMatches(true, 0, SCHEME, 0, SCHEME.length());
        byte[] sent = digest(bearer ? header.substring(SCHEME.length()).strip() : "");
        if (wanted == null || !bearer || !MessageDigest.isEqual(wanted, sent)) {
            request.response().putHeader("WWW-Authenticate", "Bearer realm=\"kvorum-admin\"");
            throw new Refused(Problem.of(401, "unauthenticated", why(wanted, bearer)));
        }
    }

    private static String why(byte @Nullable [] wanted, boolean bearer) {
        if (wanted == null) {
            return "the file of adminTokenFile cannot be read or is empty; until it can, nobody is let in";
        }
        return bearer
                ? "the token is not the one in the file of adminTokenFile"
                : "send the header Authorization: Bearer with the token of adminTokenFile";
    }

    /** The digest of the token in the file; null if there is none. The file is read again only if it has changed. */
    private byte @Nullable [] digestOf(Path current) {
        try {
            FileTime changedAt = Files.getLastModifiedTime(current);
            if (!changedAt.equals(readAt)) {
                String token = Files.readString(current).strip();
                digest = token.isEmpty() ? null : digest(token);
                readAt = changedAt;
            }
        } catch (IOException unreadable) {
            digest = null;
            readAt = null;
        }
        return digest;
    }

    private static byte[] digest(String token) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every Java platform has SHA-256", missing);
        }
    }
}
