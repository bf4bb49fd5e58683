package dev.kvorum.server.scan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Selects the keys of one slot for one page of a scan. A slot is returned whole unless it holds too many keys, for
 * example because all keys share a hash tag. Then the page takes the keys with the lowest hashes, and the next page
 * goes on after them. Keys that are added or deleted meanwhile do not change the hashes of others, so the scan
 * remembers nothing between pages.
 */
final class SlotKeys {

    /** The exclusive upper bound of the 34-bit key hash by which a scan divides a large slot into pages. */
    static final long NUMBERS = 1L << 34;

    private static final long FNV_PRIME = 0x100000001b3L;
    private static final long MIX = 0x9E3779B97F4A7C15L;

    /** Fewer keys make a page if they are long. */
    static final int MAX_BYTES = 1 << 20;

    private final long from;
    private final int most;
    private final List<byte[]> atFrom = new ArrayList<>();
    private final PriorityQueue<Numbered> lowest =
            new PriorityQueue<>(Comparator.comparingLong(Numbered::number).reversed());
    private long bound = NUMBERS;
    private long bytes;

    @SuppressWarnings("ArrayRecordComponent") // equals() would compare the array by identity, but is never called
    private record Numbered(byte[] key, long number) {}

    /**
     * Creates an empty selection of keys for one page of a scan.
     *
     * @param from the lowest key hash that the page includes
     * @param most how many keys with a hash above {@code from} the page may hold. Keys with exactly that hash are all
     *     included, so that the scan advances even if many keys share a hash
     */
    SlotKeys(long from, int most) {
        this.from = from;
        this.most = most;
    }

    /** The hash of a key. It depends on a seed, so that clients cannot choose many keys with the same hash. */
    static long number(byte[] key, long seed) {
        long hash = seed;
        for (byte each : key) {
            hash = (hash ^ each) * FNV_PRIME;
        }
        hash = (hash ^ hash >>> 32) * MIX;
        return (hash ^ hash >>> 29) >>> 30;
    }

    void add(byte[] key, long number) {
        if (number == from) {
            atFrom.add(key);
        } else if (number > from && number < bound) {
            lowest.add(new Numbered(key, number));
            bytes += key.length;
            while (lowest.size() > most || bytes > MAX_BYTES) {
                bytes -= lowest.element().key().length;
                bound = lowest.remove().number();
            }
        }
    }

    /**
     * Where the next {@code SCAN} call goes on within this slot: the lowest key hash that did not fit into this reply.
     * If all keys did fit, this is {@link #NUMBERS}, which is above every hash.
     */
    long bound() {
        return bound;
    }

    List<byte[]> keys() {
        List<byte[]> keys = new ArrayList<>(atFrom);
        for (Numbered each : lowest) {
            if (each.number() < bound) {
                keys.add(each.key());
            }
        }
        return keys;
    }
}
