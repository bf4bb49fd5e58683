package dev.kvorum.core.request;

import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.Sibling;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The result of an {@link Operation.Modify}, such as {@code INCR}, applied to the newest live value of a key. The
 * home computes it. After a failure, the door learns the reason by applying it to the object in the answer.
 */
public sealed interface Change {

    /** The content type of the new value when the key had no value before. */
    String CONTENT_TYPE = "application/octet-stream";

    /**
     * The operation produces a new value.
     *
     * @param shown what clients are told: the new number, or the new length in bytes
     */
    @SuppressWarnings("ArrayRecordComponent") // equals() would compare the array by identity, but is never called
    record Made(Kind kind, String contentType, byte[] value, long shown) implements Change {}

    /** The value cannot be changed in this way. The line is the error as a Redis client gets it. */
    record Refused(String line) implements Change {}

    /**
     * Applies the operation to the newest live value.
     *
     * @param newest the newest live value, or null if the key has none
     */
    static Change of(Operation.Modify operation, @Nullable Sibling newest, int maxValueBytes) {
        if (newest != null && newest.kind() == Kind.CHUNKED) {
            // The leader appends to chunks itself, unless the string would grow too large.
            return new Refused(
                    operation instanceof Operation.Add
                            ? Numbers.NO_INTEGER
                            : "ERR value_too_large with this key the value may have at most " + maxValueBytes
                                    + " bytes");
        }
        if (newest != null && !newest.kind().isString()) {
            return new Refused(CommandError.wrongType().line());
        }
        return switch (operation) {
            case Operation.Add(long amount) -> added(newest, amount);
            case Operation.Append(byte[] tail) -> appended(newest, tail, maxValueBytes);
        };
    }

    private static Change added(@Nullable Sibling newest, long amount) {
        if (newest == null) {
            return new Made(Kind.BYTES, CONTENT_TYPE, Numbers.bytes(amount), amount);
        }
        try {
            long sum = Numbers.sum(Numbers.integer(newest.value(), Numbers.NO_INTEGER), amount);
            return new Made(newest.kind(), newest.contentType(), Numbers.bytes(sum), sum);
        } catch (CommandError error) {
            return new Refused(error.line());
        }
    }

    private static Change appended(@Nullable Sibling newest, byte[] tail, int mostBytes) {
        byte[] before = newest == null ? new byte[0] : newest.value();
        int sizeBytes = before.length + tail.length;
        if (sizeBytes > mostBytes) {
            return new Refused("ERR value_too_large the value would have " + sizeBytes
                    + " bytes; with this key it may have at most " + mostBytes);
        }
        byte[] after = Arrays.copyOf(before, sizeBytes);
        System.arraycopy(tail, 0, after, before.length, tail.length);
        // Keep the old content type only for plain bytes. JSON with something appended may no longer be valid JSON, so
        // it gets the default type.
        String contentType = newest != null && newest.kind() == Kind.BYTES ? newest.contentType() : CONTENT_TYPE;
        return new Made(Kind.BYTES, contentType, after, sizeBytes);
    }
}
