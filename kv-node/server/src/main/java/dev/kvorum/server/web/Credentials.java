package dev.kvorum.server.web;

import dev.kvorum.core.access.PasswordHash;
import dev.kvorum.core.access.User;
import dev.kvorum.server.access.ConnectionAuth;
import dev.kvorum.server.access.Verdict;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a request shows in its header {@code Authorization}. */
final class Credentials {

    private static final String BASIC = "Basic ";
    private static final String BEARER = "Bearer ";

    /** Stands for a header that cannot be read. No user has this password, so it is wrong and not absent. */
    private static final Credentials UNREADABLE = new Credentials(null, new byte[0]);

    private final @Nullable String name;
    private final byte[] password;

    private Credentials(@Nullable String name, byte[] password) {
        this.name = name;
        this.password = password;
    }

    /** Null if the request has no such header. */
    static @Nullable Credentials of(HttpServerRequest request) {
        if (!request.headers().contains(HttpHeaders.AUTHORIZATION)) {
            return null;
        }
        List<String> given = request.headers().getAll(HttpHeaders.AUTHORIZATION);
        String header = given.size() == 1 ? given.getFirst() : "";
        if (header.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            // Netty has made one character of each byte.
            return new Credentials(
                    null, header.substring(BEARER.length()).strip().getBytes(StandardCharsets.ISO_8859_1));
        }
        return header.regionMatches(true, 0, BASIC, 0, BASIC.length())
                ? basic(header.substring(BASIC.length()))
                : UNREADABLE;
    }

    private static Credentials basic(String encoded) {
        try {
            byte[] both = Base64.getDecoder().decode(encoded.strip());
            String text = new String(both, StandardCharsets.ISO_8859_1);
            int colon = text.indexOf(':');
            return colon < 0
                    ? UNREADABLE
                    : new Credentials(text.substring(0, colon), Arrays.copyOfRange(both, colon + 1, both.length));
        } catch (IllegalArgumentException noBase64) {
            return UNREADABLE;
        }
    }

    boolean isBasic() {
        return name != null;
    }

    /** False if no user can have this name and password, whatever users there are. */
    boolean mayBeOfUser() {
        return password.length >= PasswordHash.LEAST_CHARACTERS
                && password.length <= PasswordHash.MAX_BYTES
                && (name == null || name.isEmpty() || User.isName(name));
    }

    Verdict logIn(ConnectionAuth visitor) {
        return visitor.logIn(name, password);
    }
}
