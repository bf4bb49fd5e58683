package dev.kvorum.server.scan;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Capacity;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.storage.Scan;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Estimates number and sizes of the cluster's keys from whole slots that this node holds. Blocks; used once. */
final class StockSample {

    /** No further slot is begun after so many stored bytes. */
    private static final long SAMPLE_BYTES = 16 << 20;

    private final HomeEntries.Source source;
    private final long nowMs;
    private long keys;
    private long keyBytes;
    private long valueBytes;

    StockSample(HomeEntries.Source source, long nowMs) {
        this.source = source;
        this.nowMs = nowMs;
    }

    Capacity.Stock take(IntPredicate isHeld, List<BucketSettings> buckets) throws IOException {
        // The slot of a bucket that has only one says nothing of other slots.
        BitSet crowded = new BitSet();
        for (int number = 0; number < buckets.size(); number++) {
            if (buckets.get(number).oneSlot()) {
                crowded.set(Key.slotsOf(buckets.get(number).keyNumber(number)).first());
            }
        }
        long read = Math.max(1, read(isHeld.and(slot -> !crowded.get(slot)), SAMPLE_BYTES));
        int all = Slots.COUNT - crowded.cardinality();
        keys = keys * all / read;
        keyBytes = keyBytes * all / read;
        valueBytes = valueBytes * all / read;
        var _ = read(isHeld.and(crowded::get), Long.MAX_VALUE);
        return new Capacity.Stock(keys, mean(keyBytes), mean(valueBytes));
    }

    private long mean(long bytes) {
        return keys == 0 ? 0 : (bytes + keys / 2) / keys;
    }

    /** Returns how many slots it has read. */
    private long read(IntPredicate isChosen, long enoughBytes) throws IOException {
        HomeEntries entries = new HomeEntries(source, isChosen, 0, Slots.COUNT);
        long bytes = 0;
        int slot = -1;
        Scan.Entry entry = entries.peek();
        while (entry != null && (entry.slot() == slot || bytes < enoughBytes)) {
            slot = entry.slot();
            bytes += entry.key().length + entry.value().length;
            add(entry);
            entries.skip();
            entry = entries.peek();
        }
        return IntStream.range(0, entry == null ? Slots.COUNT : entry.slot())
                .filter(isChosen)
                .count();
    }

    /** Hidden keys, such as the pages of a collection, count as bytes of values. */
    private void add(Scan.Entry entry) throws IOException {
        Sibling newest = HomeEntries.object(entry).newest(nowMs);
        if (newest != null) {
            valueBytes += newest.value().length;
            if (!new Key(entry.bucket(), entry.key()).isHidden()) {
                keys++;
                keyBytes += entry.key().length;
            }
        }
    }
}
