package dev.kvorum.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Bytes with their content type. Immutable. With its key, it must fit into the bucket's {@code maxPairBytes}. */
public final class Value {

    private final String contentType;
    private final byte @Nullable [] bytes;

    /** Without bytes, the value is {@linkplain #isOmitted omitted}. */
    Value(String contentType, byte @Nullable [] bytes) {
        this.contentType = contentType;
        this.bytes = bytes;
    }

    public static Value of(String contentType, byte[] bytes) {
        return new Value(Checks.header("a content type", contentType, 255), bytes.clone());
    }

    public static Value of(byte[] bytes) {
        return new Value("application/octet-stream", bytes.clone());
    }

    public static Value text(String text) {
        return new Value("text/plain; charset=utf-8", text.getBytes(UTF_8));
    }

    /** A JSON document. The node refuses the write if the text is not JSON. */
    public static Value json(String json) {
        return new Value("application/json", json.getBytes(UTF_8));
    }

    public String contentType() {
        return contentType;
    }

    /**
     * Whether this only stands for a string above 4 MiB, which watches and transactions leave out. Read it with {@link
     * Bucket#get}; here, {@link #bytes} and {@link #asText} throw an {@link IllegalStateException}.
     */
    public boolean isOmitted() {
        return bytes == null;
    }

    public byte[] bytes() {
        return shared().clone();
    }

    /** The bytes read as UTF-8. */
    public String asText() {
        return new String(shared(), UTF_8);
    }

    /** The bytes without a copy. The caller must not change them. */
    byte[] shared() {
        if (bytes == null) {
            throw new IllegalStateException("watches and transactions omit a value above 4 MiB; read it with get");
        }
        return bytes;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Value value
                && contentType.equals(value.contentType)
                && Arrays.equals(bytes, value.bytes);
    }

    @Override
    public int hashCode() {
        return 31 * contentType.hashCode() + Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return bytes == null ? "an omitted value" : bytes.length + " bytes of " + contentType;
    }
}
