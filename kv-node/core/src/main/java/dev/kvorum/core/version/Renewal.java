package dev.kvorum.core.version;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A <b>renewal</b> is a write that keeps a large value, and gives it a new version and expiry. Its object is as whole
 * as any other, but journals, messages and the store leave the value out where the receiver has it already. The rules
 * are in {@code docs/internals/renewals.md}.
 */
public final class Renewal {

    /** Smaller values are written whole. Stored data depend on this: no shorter object has a {@link #head}. */
    public static final int MIN_BYTES = 12 << 10;

    private Renewal() {}

    /** Whether both objects have one large value, and that is the same. */
    public static boolean holds(KvObject former, KvObject next) {
        Sibling before = former.siblingCount() == 1 ? former.latest() : null;
        Sibling after = before != null && next.siblingCount() == 1 ? next.latest() : null;
        return before != null
                && after != null
                && before.value().length >= MIN_BYTES
                && before.kind() == after.kind()
                && before.contentType().equals(after.contentType())
                && Arrays.equals(before.value(), after.value());
    }

    /** The same if the former value was still live when the next was written, so that no sweep can have removed it. */
    public static boolean holdsInTime(KvObject former, KvObject next) {
        return holds(former, next) && former.newest(Hlc.millis(next.highestHlc())) != null;
    }

    /** The object of a leader bucket that has this value with another revision and expiry. */
    public static KvObject of(Sibling value, long revision, long expiresAtMs) {
        return KvObject.ABSENT.overwriteAll(new Sibling(
                new Dot(0, revision),
                value.kind(),
                value.contentType(),
                expiresAtMs,
                revision,
                value.receipts(),
                value.value()));
    }

    // ---- between nodes

    /** The object of a leader bucket without its large string. Any other object stays as it is. */
    public static KvObject withheld(KvObject object) {
        Sibling value = object.siblingCount() == 1 ? object.latest() : null;
        if (value == null || !value.kind().isString() || value.value().length < MIN_BYTES) {
            return object;
        }
        byte[] facts = new WireWriter()
                .putLong(value.expiresAtMs())
                .putInt(value.value().length)
                .toBytes();
        return KvObject.ABSENT.overwriteAll(
                new Sibling(value.dot(), Kind.WITHHELD, "", value.expiresAtMs(), value.hlc(), value.receipts(), facts));
    }

    public static boolean isWithheld(KvObject object) {
        Sibling value = object.latest();
        return value != null && value.kind() == Kind.WITHHELD;
    }

    /** The length of the string that is withheld; 0 if none is. */
    public static int withheldBytes(KvObject object) {
        Sibling value = object.latest();
        return value != null && isWithheld(object)
                ? ByteBuffer.wrap(value.value()).getInt(Long.BYTES)
                : 0;
    }

    /** Whether a withheld string has expired in the store, whatever expiry it has been given since. */
    public static boolean hasExpiredInStore(Sibling withheld, long nowMs) {
        long storedMs = new WireReader(withheld.value()).getLong();
        return storedMs != 0 && storedMs <= nowMs;
    }

    // ---- in the store

    /** The binary form of an object with one value, without that value, and then the value's length in 4 bytes. */
    public static byte[] head(byte[] encoded, int valueBytes) {
        int checksumAt = encoded.length - Integer.BYTES;
        return ByteBuffer.allocate(encoded.length - valueBytes + Integer.BYTES)
                .put(encoded, 0, checksumAt - valueBytes)
                .put(encoded, checksumAt, Integer.BYTES)
                .putInt(valueBytes)
                .array();
    }

    /**
     * The binary form of the object that has this head, and the value of the stored one. If either is damaged, or they
     * do not belong together, the result is not {@linkplain KvObject#isIntact intact}.
     */
    public static byte[] join(byte[] head, byte[] stored) {
        int checksumAt = head.length - 2 * Integer.BYTES;
        int valueBytes = checksumAt < 0 ? -1 : ByteBuffer.wrap(head).getInt(checksumAt + Integer.BYTES);
        if (valueBytes < 0 || valueBytes > stored.length - Integer.BYTES) {
            return new byte[0];
        }
        return ByteBuffer.allocate(checksumAt + valueBytes + Integer.BYTES)
                .put(head, 0, checksumAt)
                .put(stored, stored.length - Integer.BYTES - valueBytes, valueBytes)
                .put(head, checksumAt, Integer.BYTES)
                .array();
    }
}
