package dev.kvorum.keys.backup;

import dev.kvorum.keys.InvalidKeys;
import org.jspecify.annotations.Nullable;

/** Credentials for S3. White space around them is dropped, as is a byte order mark. */
public record AccessKey(String id, String secret, @Nullable String sessionToken) {

    public AccessKey {
        id = cleaned("access key id", id);
        secret = cleaned("secret access key", secret);
        sessionToken = sessionToken == null || sessionToken.isBlank() ? null : cleaned("session token", sessionToken);
    }

    private static String cleaned(String what, String saved) {
        String text = Fields.stripped(saved);
        if (!text.matches("\\p{Print}+")) {
            throw new InvalidKeys("the " + what + " must be one line of ASCII");
        }
        return text;
    }

    @Override
    public String toString() {
        return "an access key";
    }
}
