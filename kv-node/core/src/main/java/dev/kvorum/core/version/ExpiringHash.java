package dev.kvorum.core.version;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The value of a hash in which some fields have an expiry. It begins with two times, so that whoever holds the key's
 * object knows without any page whether the hash still exists, and when it has fields to remove.
 *
 * @param firstMs the earliest expiry of a stored field
 * @param lastMs when the last field expires; 0 if some field never does
 * @param changeId of the last change that clients could notice. It stays while a leader removes a backlog of expired
 *     fields, so that a {@code WATCH} can hold meanwhile
 * @param lasting the tree of the fields without an expiry, in the form of a plain hash's value
 * @param expiring the tree of the other fields
 */
@SuppressWarnings("ArrayRecordComponent") // equals() would compare the arrays by identity, but is never called
public record ExpiringHash(long firstMs, long lastMs, long changeId, byte[] lasting, byte[] expiring) {
    /** The values of all other collections begin with 1, 2 or 3. */
    private static final byte FORM = 4;

    private static final int FIRST_AT = 1;
    private static final int LAST_AT = FIRST_AT + Long.BYTES;
    private static final int CHANGE_AT = LAST_AT + Long.BYTES;
    private static final int LENGTH_AT = CHANGE_AT + Long.BYTES;
    /** What precedes the trees. */
    public static final int HEAD_BYTES = LENGTH_AT + Integer.BYTES;

    /** Whether the value of a collection has this form. */
    public static boolean isFormOf(byte[] value) {
        return value.length > HEAD_BYTES && value[0] == FORM;
    }

    /** Takes a value of this form apart. A damaged length shows when the trees are opened. */
    public static ExpiringHash of(byte[] value) {
        int cut = HEAD_BYTES + Math.clamp(ByteBuffer.wrap(value).getInt(LENGTH_AT), 0, value.length - HEAD_BYTES);
        return new ExpiringHash(
                firstMs(value),
                lastMs(value),
                changeId(value),
                Arrays.copyOfRange(value, HEAD_BYTES, cut),
                Arrays.copyOfRange(value, cut, value.length));
    }

    static long firstMs(byte[] value) {
        return ByteBuffer.wrap(value).getLong(FIRST_AT);
    }

    static long lastMs(byte[] value) {
        return ByteBuffer.wrap(value).getLong(LAST_AT);
    }

    public static long changeId(byte[] value) {
        return ByteBuffer.wrap(value).getLong(CHANGE_AT);
    }

    public byte[] toValue() {
        return ByteBuffer.allocate(HEAD_BYTES + lasting.length + expiring.length)
                .put(FORM)
                .putLong(firstMs)
                .putLong(lastMs)
                .putLong(changeId)
                .putInt(lasting.length)
                .put(lasting)
                .put(expiring)
                .array();
    }
}
