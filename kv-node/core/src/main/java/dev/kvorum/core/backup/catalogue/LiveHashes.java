package dev.kvorum.core.backup.catalogue;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.function.LongFunction;

/**
 * The hashes of the objects that a chain holds: the sum of its hash lists. They are counted, so a hash may go and come
 * back, and neither the order of the lists nor their ranges matter. An {@link Increment} or a {@link Merge} uses it up.
 *
 * <p>One slot may hold a whole bucket, so this is an open-addressing table in memory that the caller provides.
 */
public final class LiveHashes implements HashChanges {

    /** An entry is the hash, then a mark: the count above 16 bits that hold the slot plus one. Mark 0 is free. */
    private static final int COUNT_SHIFT = 16;

    private final LongFunction<MemorySegment> memory;
    private MemorySegment table;
    private long capacity;
    private long used;
    private long live;

    /** On the heap. */
    public LiveHashes() {
        this(0, longs -> MemorySegment.ofArray(new long[Math.toIntExact(longs)]));
    }

    /** @param memory gives so many zeroed longs. Only its last two results are still used */
    public LiveHashes(long expectedKeys, LongFunction<MemorySegment> memory) {
        this.memory = memory;
        this.capacity = capacityFor(expectedKeys);
        this.table = memory.apply(2 * capacity);
    }

    private static long capacityFor(long keys) {
        return 2 * keys + 64;
    }

    @Override
    public void change(int slot, long hash, int by) {
        long at = find(slot, hash);
        long mark = get(table, at + 1);
        long count = (mark >> COUNT_SHIFT) + by;
        live += (count == 0 ? 0 : 1) - (count == by ? 0 : 1);
        table.setAtIndex(ValueLayout.JAVA_LONG, at, hash);
        table.setAtIndex(ValueLayout.JAVA_LONG, at + 1, (count << COUNT_SHIFT) | (slot + 1));
        if (mark == 0 && ++used > capacity / 4 * 3) {
            rebuild();
        }
    }

    /** Removes the hash once; false if it is not there. */
    boolean take(int slot, long hash) {
        boolean isThere = live > 0 && (get(table, find(slot, hash) + 1) >> COUNT_SHIFT) > 0;
        if (isThere) {
            change(slot, hash, -1);
        }
        return isThere;
    }

    long size() {
        return live;
    }

    /** Gives each hash with its count. */
    void forEach(HashChanges to) {
        copy(table, to);
    }

    private long find(int slot, long hash) {
        for (long place = Long.remainderUnsigned(hash, capacity); ; place = place + 1 == capacity ? 0 : place + 1) {
            long mark = get(table, 2 * place + 1);
            if (mark == 0 || ((short) mark == slot + 1 && get(table, 2 * place) == hash)) {
                return 2 * place;
            }
        }
    }

    private void rebuild() {
        MemorySegment former = table;
        capacity = capacityFor(live + live / 2);
        table = memory.apply(2 * capacity);
        used = 0;
        live = 0;
        copy(former, this);
    }

    private static void copy(MemorySegment from, HashChanges to) {
        for (long at = 0; at < from.byteSize() / Long.BYTES; at += 2) {
            long mark = get(from, at + 1);
            if ((mark >> COUNT_SHIFT) != 0) {
                to.change((short) mark - 1, get(from, at), (int) (mark >> COUNT_SHIFT));
            }
        }
    }

    private static long get(MemorySegment from, long at) {
        return from.getAtIndex(ValueLayout.JAVA_LONG, at);
    }
}
