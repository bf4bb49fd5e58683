package dev.kvorum.server.admin;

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
     * @param file null if there is no token
     */
    AdminToken(@Nullable Path file) {
        this.file = file;
    }

    boolean isConfigured() {
        return file != null;
    }

    boolean isShownBy(HttpServerRequest request) {
        byte[] wanted = file == null ? null : digestOf(file);
        String sent = bearer(request);
        return wanted != null && sent != null && MessageDigest.isEqual(wanted, digest(sent));
    }

    /** What the request shows under the scheme Bearer; null if nothing. */
    static @Nullable String bearer(HttpServerRequest request) {
        List<String> given = request.headers().getAll("Authorization");
        String header = given.size() == 1 ? given.getFirst() : "";
        return header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
                ? header.substring(SCHEME.length()).strip()
                : null;
    }

    /** Why a request is refused that has shown neither the token nor the credentials of a user. */
    String whyNot(HttpServerRequest request) {
        if (digest == null) {
            return "adminTokenFile is empty or cannot be read; until you fix it, only users can authenticate";
        }
        return bearer(request) != null
                ? "the token matches neither adminTokenFile nor the password of a user"
                : "send the header Authorization: Bearer with the token from"
                        + " adminTokenFile, or with a user's valid password";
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
