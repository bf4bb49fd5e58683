package dev.kvorum.keys.backup;

import dev.kvorum.keys.InvalidKeys;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** The 32 bytes from which the keys of a backup's files are derived. */
public final class EncryptionKey {

    private static final int BYTES = 32;

    private final byte[] bytes;

    private EncryptionKey(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Takes the bytes raw, in hexadecimal or in Base64, with or without a line end. Throws {@link InvalidKeys}. */
    public static EncryptionKey read(String name, byte[] saved) {
        String text = Fields.stripped(new String(saved, StandardCharsets.UTF_8)).replaceAll("\\s", "");
        if (text.matches("\\p{XDigit}{64}")) {
            return new EncryptionKey(HexFormat.of().parseHex(text));
        }
        if (text.matches("[\\w+/-]{43}=?")) {
            return new EncryptionKey(
                    Base64.getDecoder().decode(text.replace('-', '+').replace('_', '/')));
        }
        if (new String(saved, StandardCharsets.ISO_8859_1).matches("(?s).{32}(\r?\n)?")) {
            return new EncryptionKey(Arrays.copyOf(saved, BYTES));
        }
        throw new InvalidKeys("the encryption key " + name + " must be 32 bytes: raw, hexadecimal or Base64");
    }

    public byte[] bytes() {
        return bytes.clone();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof EncryptionKey key && MessageDigest.isEqual(bytes, key.bytes);
    }

    /** The same for all keys, so that it tells nothing of one. */
    @Override
    public int hashCode() {
        return BYTES;
    }

    @Override
    public String toString() {
        return "an encryption key";
    }
}
