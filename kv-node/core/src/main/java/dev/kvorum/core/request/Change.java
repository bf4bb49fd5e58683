package dev.kvorum.core.request;

import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.Sibling;
import java.nio.charset.StandardCharsets;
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

    /** The key's value is neither bytes nor JSON, so an increment or an append cannot change it. */
    record WrongKind() implements Change {}

    /** The value is not a 64-bit integer in decimal digits. */
    record NoNumber() implements Change {}

    /** The new number would not fit into 64 bits. */
    record Overflow() implements Change {}

    /** The new value would have {@code sizeBytes} bytes; with a key of this length, {@code mostBytes} are allowed. */
    record TooLarge(int sizeBytes, int mostBytes) implements Change {}

    /**
     * Applies the operation to the newest live value.
     *
     * @param newest the newest live value, or null if the key has none
     */
    static Change of(Operation.Modify operation, int keyBytes, @Nullable Sibling newest, int maxPairBytes) {
        if (newest != null && newest.kind() != Kind.BYTES && newest.kind() != Kind.JSON) {
            return new WrongKind();
        }
        return switch (operation) {
            case Operation.Add(long amount) -> added(newest, amount);
            case Operation.Append(byte[] tail) -> appended(newest, tail, maxPairBytes - keyBytes);
        };
    }

    private static Change added(@Nullable Sibling newest, long amount) {
        long before;
        try {
            before = newest == null ? 0 : number(newest.value());
        } catch (NumberFormatException noNumber) {
            return new NoNumber();
        }
        long after = before + amount;
        if (((before ^ after) & (amount ^ after)) < 0) {
            return new Overflow();
        }
        byte[] digits = Long.toString(after).getBytes(StandardCharsets.US_ASCII);
        return newest == null
                ? new Made(Kind.BYTES, CONTENT_TYPE, digits, after)
                : new Made(newest.kind(), newest.contentType(), digits, after);
    }

    /**
     * Accepts a number only in the form in which the store itself writes numbers: no blanks, plus signs or leading
     * zeros.
     */
    private static long number(byte[] value) {
        String text = new String(value, StandardCharsets.ISO_8859_1);
        long number = Long.parseLong(text);
        if (!Long.toString(number).equals(text)) {
            throw new NumberFormatException(text);
        }
        return number;
    }

    private static Change appended(@Nullable Sibling newest, byte[] tail, int mostBytes) {
        byte[] before = newest == null ? new byte[0] : newest.value();
        int sizeBytes = before.length + tail.length;
        if (sizeBytes > mostBytes) {
            return new TooLarge(sizeBytes, mostBytes);
        }
        byte[] after = Arrays.copyOf(before, sizeBytes);
        System.arraycopy(tail, 0, after, before.length, tail.length);
        // Keep the old content type only for plain bytes. JSON with something appended may no longer be valid JSON, so
        // it gets the default type.
        String contentType = newest != null && newest.kind() == Kind.BYTES ? newest.contentType() : CONTENT_TYPE;
        return new Made(Kind.BYTES, contentType, after, sizeBytes);
    }
}
