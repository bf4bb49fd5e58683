package dev.kvorum.core.ring;

import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * The full name of a value: the number of its bucket and the key within the bucket. The slot is computed once. The
 * array must not be modified after it was passed in.
 */
public final class Key implements Comparable<Key> {

    /** The length of the longest key, in bytes. The shortest is empty. */
    public static final int MAX_BYTES = 8_192;

    /** The order of keys in the store, and so in the pages of a scan. */
    public static final Comparator<Key> STORE_ORDER = (one, other) -> {
        // Chained comparators share their call sites with all others, so the compiler cannot inline them.
        if (one.slot != other.slot) {
            return Integer.compare(one.slot, other.slot);
        }
        return one.bucket != other.bucket
                ? Integer.compare(one.bucket, other.bucket)
                : Arrays.compareUnsigned(one.bytes, other.bytes);
    };

    /** In a bucket number: bits 16 to 29 hold the slot, which then does not depend on the key's bytes. */
    private static final int HAS_SLOT = 1 << 30;

    private static final int SLOT_SHIFT = 16;
    private static final int HIDDEN = 1 << 15;

    /** Bits 0 to 11 hold the bucket's place in the list of buckets. */
    private static final int BASE_BITS = 12;

    /** How many buckets can be told apart. */
    public static final int BUCKETS = 1 << BASE_BITS;

    /**
     * Without {@link #HAS_SLOT}, these bits hold the number of a database from 1 to 15, and bits 16 to 29 hold the slot
     * too. Database 0 is numbered like any bucket with one slot.
     */
    private static final int DATABASE = 0xF << BASE_BITS;

    /** With {@link #HAS_SLOT}: the number stands for all databases of its bucket. No stored key has it. */
    private static final int ALL_DATABASES = 1 << 14;

    /**
     * In a number without a slot, these bits hold the database of a sharded Redis bucket. A name thus has the same slot
     * in each database, and database 0 is numbered like any other sharded bucket.
     */
    private static final int SHARDED_DATABASE = 0xF << SLOT_SHIFT;

    /** Like {@link #ALL_DATABASES}, in a number without a slot. */
    private static final int ALL_SHARDED_DATABASES = 1 << 20;

    private final int bucket;
    private final byte[] bytes;
    private final int slot;
    private final int hash;

    /**
     * @param bucket the bucket's {@link BucketSettings#keyNumber}
     * @param bytes at most {@link #MAX_BYTES}; requests with longer keys are refused earlier
     */
    public Key(int bucket, byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            throw new IllegalArgumentException("a key has at most " + MAX_BYTES + " bytes, not " + bytes.length);
        }
        this.bucket = bucket;
        this.bytes = bytes;
        this.slot = hasSlot(bucket) ? slotIn(bucket) : Slots.slotOf(bytes);
        this.hash = 31 * Arrays.hashCode(bytes) + bucket;
    }

    public static Key read(WireReader in) {
        int bucket = (int) in.getVar();
        byte[] bytes = in.getBytes();
        if (bytes.length > MAX_BYTES) {
            throw new MalformedException("a key has at most " + MAX_BYTES + " bytes, not " + bytes.length);
        }
        return new Key(bucket, bytes);
    }

    public void write(WireWriter out) {
        out.putVar(bucket).putBytes(bytes);
    }

    /** The bucket number of keys that lie in this slot, whatever their bytes. */
    static int inSlot(int number, int slot) {
        return HAS_SLOT | (slot << SLOT_SHIFT) | number;
    }

    /** Whether all keys with this {@link #bucket} number lie in one slot: they are hidden, or their bucket has one. */
    public static boolean hasSlot(int bucket) {
        return (bucket & (HAS_SLOT | DATABASE)) != 0;
    }

    private static int slotIn(int bucket) {
        return (bucket >>> SLOT_SHIFT) % Slots.COUNT;
    }

    /** The {@link #bucket} number of a database of a Redis bucket, given that of any of its databases. */
    public static int inDatabase(int bucket, int database) {
        if (!hasSlot(bucket)) {
            return baseOf(bucket) | (database << SLOT_SHIFT);
        }
        int first = inSlot(baseOf(bucket), slotIn(bucket));
        return database == 0 ? first : (first & ~HAS_SLOT) | (database << BASE_BITS);
    }

    /** A number that {@link #covers} all databases of a Redis bucket, given that of any of them. */
    public static int inAllDatabases(int bucket) {
        return inDatabase(bucket, 0) | (hasSlot(bucket) ? ALL_DATABASES : ALL_SHARDED_DATABASES);
    }

    /** Whether keys with this {@link #bucket} number are among the wanted ones, which may be those of all databases. */
    public static boolean covers(int wanted, int bucket) {
        return wanted == bucket || (!isHidden(bucket) && wanted == inAllDatabases(bucket));
    }

    /** The {@link #database} of keys with this {@link #bucket} number. */
    public static int databaseOf(int bucket) {
        if (!hasSlot(bucket)) {
            return (bucket & SHARDED_DATABASE) >>> SLOT_SHIFT;
        }
        return (bucket & HAS_SLOT) == 0 ? (bucket & DATABASE) >>> BASE_BITS : 0;
    }

    /** The slots in which keys with this {@link #bucket} number can lie. */
    public static SlotRange slotsOf(int bucket) {
        return hasSlot(bucket) ? SlotRange.ofSlot(slotIn(bucket)) : SlotRange.ALL;
    }

    /** The {@link #baseBucket} of keys with this {@link #bucket} number. */
    public static int baseOf(int bucket) {
        return hasSlot(bucket) ? bucket & (BUCKETS - 1) : bucket & ~(SHARDED_DATABASE | ALL_SHARDED_DATABASES);
    }

    /** Another key that a client could name in the bucket and database of this one, which is not hidden. */
    public Key beside(byte[] name) {
        return new Key(bucket, name);
    }

    /** Whether this key is of the other's bucket and database, and its name begins with the other's. */
    public boolean beginsWith(Key prefix) {
        int length = prefix.bytes.length;
        return bucket == prefix.bucket
                && bytes.length >= length
                && Arrays.equals(bytes, 0, length, prefix.bytes, 0, length);
    }

    /** The key of the same name in a database of this key's Redis bucket. */
    public Key inDatabase(int database) {
        return database == database() ? this : new Key(inDatabase(bucket, database), bytes);
    }

    /** A key in the same bucket and slot that no client can name or list, such as a receipt. Databases share them. */
    public Key hidden(byte[] name) {
        return hiddenIn(slot, name);
    }

    /** The same in another slot. */
    public Key hiddenIn(int otherSlot, byte[] name) {
        return new Key(inSlot(HIDDEN | baseBucket(), otherSlot), name);
    }

    public boolean isHidden() {
        return isHidden(bucket);
    }

    private static boolean isHidden(int bucket) {
        return (bucket & (HAS_SLOT | HIDDEN)) == (HAS_SLOT | HIDDEN);
    }

    /** The number of the bucket whose settings apply to this key. */
    public int baseBucket() {
        return baseOf(bucket);
    }

    /** The number of its database in a Redis bucket; otherwise 0. */
    public int database() {
        return databaseOf(bucket);
    }

    /**
     * The bucket number as it is stored and sent. With a hidden key or {@code oneSlot}, it holds the slot, and in a
     * Redis bucket the database.
     */
    public int bucket() {
        return bucket;
    }

    public byte[] bytes() {
        return bytes;
    }

    public int slot() {
        return slot;
    }

    /** Lets hash maps stay fast with keys that a client has chosen to collide. */
    @Override
    public int compareTo(Key that) {
        return STORE_ORDER.compare(this, that);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Key that && bucket == that.bucket && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return bucket + "/" + new String(bytes, StandardCharsets.UTF_8);
    }
}
