package dev.kvorum.core.leader.transaction;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kvorum.core.lane.WorkerTask;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.redis.Glob;
import dev.kvorum.core.request.KeyFilter;
import dev.kvorum.core.request.ListedKey;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads one page of a locked range on a worker thread: the leader's objects in memory, over those in its store. The
 * lane reads the results only after the run.
 */
public final class RangeScan implements WorkerTask {

    static final int MAX_PAGE_BYTES = 256 << 10;

    /** About 8,000 keys or 16 MiB, so that even a slow disk answers in time. */
    private static final long MAX_PAGE_STEPS = 1 << 22;

    private static final int KEY_STEPS = 512;

    final List<ListedKey> keys = new ArrayList<>(0);
    long passed;
    long count;
    long steps;

    /** The first key of the next page; null if this is the last. */
    @Nullable
    Key next;

    /** The earliest expiry among the matching keys, also among those that are left out for it. */
    long firstEndMs = Long.MAX_VALUE;

    volatile boolean hasFailed;

    /** Set before the run. */
    ClearMarks marks = ClearMarks.NONE;

    private final KeyFilter filter;
    private final @Nullable Glob pattern;
    private final @Nullable Key from;
    private final long nowMs;
    private final NavigableMap<Key, KvObject> held;
    private final BitSet slots;
    private long bytes;

    /**
     * @param held the objects of the range that are in memory, from {@code from} on
     * @param slots those in which the store may have keys, from that of {@code from} on
     */
    RangeScan(KeyFilter filter, @Nullable Key from, long nowMs, NavigableMap<Key, KvObject> held, BitSet slots) {
        this.filter = filter;
        this.pattern = filter.pattern().equals(KeyFilter.ANY)
                ? null
                : new Glob(filter.pattern().getBytes(ISO_8859_1));
        this.from = from;
        this.nowMs = nowMs;
        this.held = held;
        this.slots = slots;
    }

    @Override
    public void run(Worker worker) {
        read(worker);
    }

    void read(Reader worker) {
        for (int slot = slots.nextSetBit(0); slot >= 0 && !isOver(); slot = slots.nextSetBit(slot + 1)) {
            for (Key prefix : filter.prefixes()) {
                Key first = from != null && from.slot() == slot && isBefore(prefix, from) ? from : prefix;
                if (!isOver() && !worker.list(slot, first, (key, it) -> key.beginsWith(prefix) && onStored(key, it))) {
                    hasFailed = true;
                }
            }
        }
        showHeldBefore(null);
    }

    private static boolean isBefore(Key one, Key other) {
        return Arrays.compareUnsigned(one.bytes(), other.bytes()) < 0;
    }

    private boolean isOver() {
        return next != null || hasFailed;
    }

    private boolean onStored(Key key, KvObject object) {
        showHeldBefore(key);
        if (!isOver()) {
            KvObject newer = held.remove(key);
            show(key, newer == null ? object : newer);
            steps += object.valueBytes() / 4;
        }
        return !isOver();
    }

    /** Without an end, it shows all that are left. */
    void showHeldBefore(@Nullable Key end) {
        while (!isOver() && !held.isEmpty() && (end == null || held.firstKey().compareTo(end) < 0)) {
            var first = held.pollFirstEntry();
            show(first.getKey(), first.getValue());
        }
    }

    private void show(Key key, KvObject object) {
        if (bytes >= MAX_PAGE_BYTES || steps >= MAX_PAGE_STEPS) {
            next = key;
            return;
        }
        passed++;
        steps += KEY_STEPS + (pattern == null ? 0 : pattern.stepsFor(key.bytes()));
        Sibling value = marks.shown(key, object).latest();
        if (value == null || value.kind() == Kind.TOMBSTONE || (pattern != null && !pattern.matches(key.bytes()))) {
            return;
        }
        firstEndMs = value.endMs() == 0 ? firstEndMs : Math.min(firstEndMs, value.endMs());
        if (value.isLive(nowMs)) {
            count++;
            if (!filter.onlyCounts()) {
                keys.add(new ListedKey(key, value.kind(), value.endMs()));
                bytes += keys.getLast().heapBytes();
            }
        }
    }

    @Override
    public void kill() {
        hasFailed = true;
    }
}
