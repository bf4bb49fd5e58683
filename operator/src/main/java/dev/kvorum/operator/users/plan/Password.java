package dev.kvorum.operator.users.plan;

import dev.kvorum.operator.desired.ClusterSecrets;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** A password as read from the key {@code password} of a Secret, or what is wrong with it. */
public sealed interface Password {

    int MIN_CHARACTERS = 20;
    int MAX_BYTES = 1024;

    /** A password that nodes take. */
    record Valid(String text) implements Password {
        @Override
        public String toString() {
            return "a password";
        }
    }

    /** {@code why} continues a sentence that begins with the Secret. */
    record Invalid(String why) implements Password {}

    /** Drops what editors and {@code echo} add unseen: a byte order mark, and line ends after the password. */
    static Password in(Secret secret) {
        byte[] bytes = ClusterSecrets.files(secret).get("password");
        if (bytes == null) {
            return new Invalid("has no key password");
        }
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            int end = text.length();
            while (end > 0 && (text.charAt(end - 1) == '\n' || text.charAt(end - 1) == '\r')) {
                end--;
            }
            return checked(text.substring(0, end).replaceFirst("^\\uFEFF+", ""));
        } catch (CharacterCodingException e) {
            return new Invalid("has a password that is not UTF-8");
        }
    }

    private static Password checked(String text) {
        if (text.codePointCount(0, text.length()) < MIN_CHARACTERS) {
            return new Invalid("has a password of fewer than " + MIN_CHARACTERS + " characters");
        }
        if (text.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            return new Invalid("has a password of more than " + MAX_BYTES + " bytes");
        }
        if (text.chars().anyMatch(Character::isISOControl)) {
            return new Invalid("has a password with several lines or a control character");
        }
        // HTTP drops spaces around a bearer token.
        return text.equals(text.strip())
                ? new Valid(text)
                : new Invalid("has a password that begins or ends with a space");
    }

    default Optional<String> valid() {
        return this instanceof Valid(String text) ? Optional.of(text) : Optional.empty();
    }
}
