package dev.kvorum.core.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The HMAC-SHA-256 of a password under the cluster's salt. It is fast, so that reconnecting clients cannot stall a
 * node. In return a password must be too long to guess.
 */
public final class PasswordHash {

    public static final int LEAST_CHARACTERS = 20;
    public static final int MAX_BYTES = 1_024;

    private static final String ALGORITHM = "HmacSHA256";
    private static final int BYTES = 32;

    private final byte[] bytes;

    private PasswordHash(byte[] bytes) {
        this.bytes = bytes;
    }

    /**
     * Hashes a password that is to be given to a user.
     *
     * @throws IllegalArgumentException if it is too short, too long, or cannot be sent in a header
     */
    public static PasswordHash ofNew(String salt, String password) {
        byte[] clear = password.getBytes(UTF_8);
        if (password.codePointCount(0, password.length()) < LEAST_CHARACTERS || clear.length > MAX_BYTES) {
            throw new IllegalArgumentException("password is too short or too long; use at least " + LEAST_CHARACTERS
                    + " characters and at most " + MAX_BYTES + " bytes");
        }
        if (password.chars().anyMatch(Character::isISOControl) || !new String(clear, UTF_8).equals(password)) {
            throw new IllegalArgumentException("password has a line break or another unprintable character; remove it");
        }
        return of(salt, clear);
    }

    static PasswordHash of(String salt, byte[] password) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(("kvorum " + salt).getBytes(UTF_8), ALGORITHM));
            return new PasswordHash(mac.doFinal(password));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every Java platform has " + ALGORITHM, missing);
        }
    }

    static PasswordHash read(WireReader in) {
        return new PasswordHash(in.getRaw(BYTES));
    }

    void write(WireWriter out) {
        out.putRaw(bytes);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PasswordHash that && MessageDigest.isEqual(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return "(hidden)";
    }
}
