package dev.kvorum.storage.rocks;

import dev.kvorum.core.ring.Key;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The RocksDB key of an object: {@code [slot u16][bucket id u32][key]}, big-endian. So the objects of a slot are one
 * range of keys, and so are those of a shard, which is a range of slots.
 */
public final class StoredKey {

    /** The number of slots into which keys are divided. Slots are numbered from 0. */
    public static final int SLOTS = 16_384;

    private static final int BUCKET_AT = Short.BYTES;
    private static final int KEY_AT = BUCKET_AT + Integer.BYTES;

    /** How many bytes the slot and the bucket add to the key of a client. */
    public static final int PREFIX_BYTES = KEY_AT;

    public static final int LEAST_BYTES = KEY_AT;
    public static final int MAX_BYTES = KEY_AT + Key.MAX_BYTES;

    private StoredKey() {}

    /**
     * Builds the RocksDB key of an object from its slot, its bucket's id and the client's key.
     *
     * @throws IllegalArgumentException when there is no such slot
     */
    public static byte[] of(int slot, int bucket, byte[] key) {
        checkSlot(slot, SLOTS - 1);
        return ByteBuffer.allocate(KEY_AT + key.length)
                .putShort((short) slot)
                .putInt(bucket)
                .put(key)
                .array();
    }

    /** The lower bound of all keys of a slot. For {@link #SLOTS}, the upper bound of all keys. */
    public static byte[] firstOf(int slot) {
        checkSlot(slot, SLOTS);
        return ByteBuffer.allocate(Short.BYTES).putShort((short) slot).array();
    }

    public static int slot(byte[] stored) {
        return Short.toUnsignedInt(ByteBuffer.wrap(stored).getShort());
    }

    public static int bucket(byte[] stored) {
        return ByteBuffer.wrap(stored).getInt(BUCKET_AT);
    }

    public static byte[] key(byte[] stored) {
        return Arrays.copyOfRange(stored, KEY_AT, stored.length);
    }

    private static void checkSlot(int slot, int largest) {
        if (slot < 0 || slot > largest) {
            throw new IllegalArgumentException("a slot is 0 to " + largest + ", not " + slot);
        }
    }
}
