package dev.kvorum.cli.value;

import java.util.function.LongPredicate;
import java.util.stream.StreamSupport;

/**
 * A key with its value, on its way into or out of a bucket. Closing it releases the temporary file of a large value.
 *
 * @param expiresAtMs since 1970, or {@link #NEVER}
 */
public record Pair(Location location, Elements elements, String contentType, long expiresAtMs)
        implements AutoCloseable {

    public static final long NEVER = -1;
    public static final String OCTETS = "application/octet-stream";

    /** A bucket stores a later expiry as this one. */
    public static final long LATEST_MS = (1L << 47) - 1;

    /** The highest {@code maxPairBytes} of a bucket. */
    public static final int MAX_STRING_BYTES = 67_117_056;

    public byte[] key() {
        return location.key();
    }

    public Kind kind() {
        return elements.kind();
    }

    public Pair with(Elements others) {
        return new Pair(location, others, contentType, expiresAtMs);
    }

    /** Whether the key has expired by then, or all fields of its hash have. */
    public boolean isGoneAt(long nowMs) {
        LongPredicate isDue = atMs -> atMs != NEVER && atMs <= nowMs;
        return isDue.test(expiresAtMs)
                || (kind() == Kind.HASH
                        && StreamSupport.stream(elements.spliterator(), false)
                                .mapToLong(Element::expiresAtMs)
                                .allMatch(isDue));
    }

    /** Whether the key, or a field of its hash, expires later than a bucket can store. */
    public boolean expiresTooLate() {
        return expiresAtMs > LATEST_MS
                || (kind() == Kind.HASH
                        && StreamSupport.stream(elements.spliterator(), false)
                                .anyMatch(field -> field.expiresAtMs() > LATEST_MS));
    }

    public static String tooLong(long stringBytes) {
        return "it has " + stringBytes + " bytes, and no bucket takes more than " + MAX_STRING_BYTES;
    }

    @Override
    public void close() {
        elements.close();
    }
}
