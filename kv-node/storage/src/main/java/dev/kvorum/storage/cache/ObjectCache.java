package dev.kvorum.storage.cache;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A bounded cache from RocksDB keys to the stored bytes of their objects. Not thread-safe: each event loop has its own.
 *
 * <p>Records are appended to a {@link RecordLog}, a ring buffer that overwrites its oldest part. A hash table of 64-bit
 * words says where the newest record of each key begins. A record that is read when it will soon be overwritten is
 * appended once more. So objects in use stay, and a long scan does not push them out.
 */
public final class ObjectCache {

    /**
     * The associativity of the hash table: a key's entry may be in any of this many neighbouring places. When all are
     * in use, the entry of the oldest record is replaced.
     */
    private static final int WAYS = 8;

    /**
     * The hash table has one entry for each 128 bytes of cache capacity. Cached records are rarely shorter, so the
     * table rarely fills up before the memory for records does.
     */
    private static final int BYTES_PER_WORD = 128;

    /** A record larger than one 64th of the cache's capacity is not cached, because it would evict too many others. */
    private static final int LARGEST_SHARE = 64;

    private static final int COUNTERS = 1024;

    /**
     * The low 48 bits of a hash table entry hold the position of the cached record. The bits above are the highest bits
     * of the key's hash, so a look-up can skip most other keys without reading their records.
     */
    private static final long POSITION_MASK = (1L << 48) - 1;

    private final RecordLog log;
    private final long[] words;
    private final int[] writes = new int[COUNTERS];
    private final int largestBytes;
    /**
     * For each slot, the log position before which cached records are invalid. Empty until {@link #forgetSlots} first
     * drops a range of slots.
     */
    private long[] validFrom = new long[0];

    private long hits;
    private long misses;

    /**
     * @param capacityBytes for keys, values and 8 bytes per record. Memory is allocated as the cache fills. The least
     *     capacity is two chunks of {@link RecordLog#CHUNK_BYTES}
     * @param indexBytes the most heap for the hash table, which needs 8 bytes for each cached record
     */
    public ObjectCache(long capacityBytes, long indexBytes) {
        log = new RecordLog(capacityBytes);
        largestBytes = (int) Math.min(RecordLog.CHUNK_BYTES / 4, log.capacityBytes() / LARGEST_SHARE);
        int wanted = tableSize(log.capacityBytes() / BYTES_PER_WORD);
        words = new long[Integer.highestOneBit(Math.clamp(indexBytes / Long.BYTES, WAYS, wanted))];
    }

    private static int tableSize(long wanted) {
        long size = Long.highestOneBit(Math.max(WAYS, wanted - 1)) << 1;
        return (int) Math.min(1 << 28, size);
    }

    /** The newest value of this key, as a copy; null when it is not cached. */
    public byte @Nullable [] get(byte[] key) {
        byte[] value = getIfAtMost(key, Integer.MAX_VALUE);
        misses += value == null ? 1 : 0;
        return value;
    }

    /** The same for a value of at most this size. It counts no miss, because a {@link #get} follows. */
    public byte @Nullable [] getIfAtMost(byte[] key, int maxBytes) {
        long hash = hash(key);
        int at = find(hash, key);
        long position = at < 0 ? 0 : words[at] & POSITION_MASK;
        if (at < 0 || log.valueLength(position) > maxBytes) {
            return null;
        }
        hits++;
        byte[] value = log.value(position);
        if (log.isAging(position)) {
            words[at] = word(hash, log.append(key, value));
        }
        return value;
    }

    /** Caches a value that the store has accepted as the key's newest. */
    public void put(byte[] key, byte[] value) {
        long hash = hash(key);
        writes[counter(hash)]++;
        keep(hash, key, value);
    }

    /**
     * Returns a number that changes when the key is written. Called before the key is read from the store, so that
     * {@link #fill} notices a write in between.
     */
    public int ticket(byte[] key) {
        return writes[counter(hash(key))];
    }

    /**
     * Caches what a read found in the store, unless the key may have been written since the read began.
     *
     * @param ticket what {@link #ticket} returned before the read
     */
    public void fill(byte[] key, byte[] value, int ticket) {
        long hash = hash(key);
        if (writes[counter(hash)] == ticket) {
            keep(hash, key, value);
        }
    }

    /** Empties the cache. Disk reads that began before this call will not be able to {@link #fill} it again. */
    public void clear() {
        Arrays.fill(words, 0);
        Arrays.fill(validFrom, 0);
        voidTickets();
    }

    /**
     * Drops all keys in this range of slots; a key's first two bytes are its slot. The records are only marked as
     * invalid, so the time does not depend on the size of the cache.
     */
    public void forgetSlots(int first, int end) {
        validFrom = Arrays.copyOf(validFrom, Math.max(end, validFrom.length));
        Arrays.fill(validFrom, first, end, log.end());
        voidTickets();
    }

    private boolean isForgotten(long position, byte[] key) {
        if (validFrom.length == 0) {
            return false;
        }
        int slot = (key[0] & 0xFF) << Byte.SIZE | (key[1] & 0xFF);
        return slot < validFrom.length && position < validFrom[slot];
    }

    private void voidTickets() {
        for (int i = 0; i < COUNTERS; i++) {
            writes[i]++;
        }
    }

    public long hits() {
        return hits;
    }

    public long misses() {
        return misses;
    }

    /** How many bytes of memory are allocated for cached records so far, without the hash table that indexes them. */
    public long sizeBytes() {
        return log.sizeBytes();
    }

    private void keep(long hash, byte[] key, byte[] value) {
        if (log.end() > POSITION_MASK - largestBytes) {
            clear();
            log.rewind();
        }
        int former = find(hash, key);
        if (RecordLog.recordBytes(key, value) > largestBytes) {
            if (former >= 0) {
                words[former] = 0;
            }
            return;
        }
        if (former < 0 || !replaces(words[former] & POSITION_MASK, value)) {
            long position = log.append(key, value);
            words[former >= 0 ? former : placeFor(hash)] = word(hash, position);
        }
    }

    /** Tries to overwrite a cached value in place. Appending every update would push other keys out of the cache. */
    private boolean replaces(long position, byte[] value) {
        return !log.isAging(position) && log.replace(position, value);
    }

    /** The index of this key's entry in the hash table; −1 if the key is not cached. */
    private int find(long hash, byte[] key) {
        int first = first(hash);
        long tag = hash & ~POSITION_MASK;
        for (int at = first; at < first + WAYS; at++) {
            long word = words[at];
            if (word != 0
                    && (word & ~POSITION_MASK) == tag
                    && log.holds(word & POSITION_MASK, key)
                    && !isForgotten(word & POSITION_MASK, key)) {
                return at;
            }
        }
        return -1;
    }

    /**
     * Where to put the table entry of a new key: in an empty place, one whose record was overwritten, or that of the
     * oldest record.
     */
    private int placeFor(long hash) {
        int first = first(hash);
        int oldest = first;
        for (int at = first; at < first + WAYS; at++) {
            long position = words[at] & POSITION_MASK;
            if (words[at] == 0 || !log.isLive(position)) {
                return at;
            }
            if (position < (words[oldest] & POSITION_MASK)) {
                oldest = at;
            }
        }
        return oldest;
    }

    private int first(long hash) {
        return (int) hash & (words.length - 1) & -WAYS;
    }

    private static int counter(long hash) {
        return (int) (hash >>> 32) & (COUNTERS - 1);
    }

    private static long word(long hash, long position) {
        return (hash & ~POSITION_MASK) | position;
    }

    private static long hash(byte[] key) {
        long hash = key.length;
        for (byte each : key) {
            hash = (hash ^ each) * 0x9FB21C651E98DF25L;
            hash ^= hash >>> 32;
        }
        return hash * 0x9E3779B97F4A7C15L ^ hash >>> 29;
    }
}
