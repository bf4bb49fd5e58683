package dev.kvorum.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.client.route.Once;
import dev.kvorum.client.route.Slots;
import dev.kvorum.client.route.Target;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** A key of any bytes. Immutable. A request fails if its key has more than 8,192 bytes. */
public final class Key {

    private final byte[] bytes;

    private Key(byte[] bytes) {
        this.bytes = bytes;
    }

    /**
     * A key that consists of the UTF-8 bytes of this text.
     *
     * @throws IllegalArgumentException if the text holds half a surrogate pair, which has no such bytes
     */
    public static Key of(String text) {
        return new Key(Checks.whole("the key", text).getBytes(UTF_8));
    }

    public static Key of(byte[] bytes) {
        return new Key(bytes.clone());
    }

    public byte[] bytes() {
        return bytes.clone();
    }

    /** The bytes without a copy. They must not be changed. */
    byte[] shared() {
        return bytes;
    }

    Target home(String bucket) {
        return new Target.HomeOf(Slots.of(bytes), bucket);
    }

    Once numbered() {
        return new Once.Numbered(hashCode());
    }

    /** The key as a percent-encoded segment of a path. */
    String segment() {
        StringBuilder segment = new StringBuilder();
        for (byte each : bytes) {
            if (each > 0 && Character.isLetterOrDigit(each)) {
                segment.append((char) each);
            } else {
                segment.append('%').append(HexFormat.of().toHexDigits(each));
            }
        }
        return segment.toString();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Key key && Arrays.equals(bytes, key.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** The bytes read as UTF-8. */
    @Override
    public String toString() {
        return new String(bytes, UTF_8);
    }
}
