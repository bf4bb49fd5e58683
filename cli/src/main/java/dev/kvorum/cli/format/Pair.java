package dev.kvorum.cli.format;

import java.util.List;

/**
 * A key with its value, on its way into or out of a bucket.
 *
 * @param parts the one string, or the elements as the kind's Redis command takes them: each name before its value, and
 *     each score before its member
 * @param expiresAtMs since 1970, or {@link #NEVER}
 */
@SuppressWarnings("ArrayRecordComponent") // Pairs are never compared.
public record Pair(byte[] key, Kind kind, List<byte[]> parts, String contentType, long expiresAtMs) {

    public static final long NEVER = -1;
    public static final String OCTETS = "application/octet-stream";

    /** The highest {@code maxPairBytes} of a bucket. */
    public static final int MAX_STRING_BYTES = 67_117_056;

    /** A collection is read at one moment and held whole, so its size is bounded. */
    public static final int MAX_BYTES = 256_000_000;

    /** What each part counts beside its bytes. */
    public static final int PART_BYTES = 16;

    public long sizeBytes() {
        return key.length
                + parts.stream()
                        .mapToLong(part -> (long) part.length + PART_BYTES)
                        .sum();
    }
}
