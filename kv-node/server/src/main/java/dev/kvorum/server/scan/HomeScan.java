package dev.kvorum.server.scan;

import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.node.link.ScanMessage.Wanted;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.door.HomeKeys;
import dev.kvorum.server.door.HomeKeys.Answer.Counted;
import dev.kvorum.server.door.HomeKeys.Answer.Page;
import dev.kvorum.server.door.HomeKeys.Answer.Refused;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Scan;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Scans the keys of the slots whose home this node is, slot by slot. One dedicated thread runs all scans in turn, so
 * that they do not delay other requests. The node keeps no state between pages. The client's cursor holds the next slot
 * and, for a slot too large for one page, the key hash at which to continue ({@link SlotKeys}).
 */
public final class HomeScan implements HomeKeys {

    private static final int NUMBER_BITS = 34;
    private static final int MAX_SLOT_KEYS = 1_000;

    /**
     * Limits the work for one page of a scan. After examining this many objects, the scan finishes the current slot and
     * returns the page, even if few keys matched.
     */
    private static final int MAX_VISITED = 5_000;

    private static final int MAX_SAMPLE = 5_000;
    private static final int MAX_WAITING = 64;

    /** A walk that has found more than a few others before it is refused if it cannot begin within this time. */
    private static final int MAX_WAIT_MS = 4_000;

    private static final int MAX_PATIENT_WALKS = 4;
    private static final Answer TOO_LATE =
            refused(ErrorCode.OVERLOADED, "this node is busy with other key scans; try again later");

    /** How often a scan looks whether a node that has just started knows the cluster's time. */
    private static final int DOUBT_STEP_MS = 20;

    /** {@code INFO} counts up to sixteen databases of one slot in a row, and each flush costs its replicas a sync. */
    private static final int FLUSH_REUSE_MS = 100;

    private static final int MAX_FLUSH_MS = 500;

    private final Vertx vertx;
    private final NodeStorage storage;
    private final NodeView node;
    private final IntPredicate isHome;
    private final IntPredicate isHeld;
    private final WorkerExecutor worker;
    private final AtomicInteger waiting = new AtomicInteger();
    private final long seed;
    private @Nullable SlotRange flushedSlot;
    private long flushedMs;

    public HomeScan(Vertx vertx, NodeStorage storage, NodeView node) {
        this.vertx = vertx;
        this.storage = storage;
        this.node = node;
        this.isHome =
                slot -> node.home(Objects.requireNonNull(node.founded()).ring().shardOf(slot))
                        .equals(storage.identity().nodeId());
        this.isHeld = slot -> Objects.requireNonNull(node.founded())
                .rowOf(slot)
                .voters()
                .contains(storage.identity().nodeId());
        this.worker = vertx.createSharedWorkerExecutor(
                "kvorum-scans-" + storage.identity().nodeId(), 1);
        this.seed = storage.identity().volumeId().hashCode();
    }

    /**
     * Closes the worker thread. Otherwise Vert.x would keep it, and everything it refers to, as long as the JVM runs.
     */
    public void close() {
        var _ = worker.close();
    }

    /** Reads what one scan asks for from the store. Runs on the scan thread, because it blocks. */
    @FunctionalInterface
    private interface Reading {
        Answer read() throws IOException;
    }

    @Override
    public Future<Answer> page(int bucket, long cursor, int most, Wanted wanted) {
        return onWorker(() -> walk(bucket, cursor, most, (entry, nowMs) -> isWanted(entry, bucket, nowMs, wanted)));
    }

    @Override
    public Future<Answer> count(int bucket, int first, int last, Predicate<byte[]> counted) {
        return onWorker(
                () -> count(new HomeEntries(source(bucket), isHome, first, last + 1), bucket, counted, Long.MAX_VALUE));
    }

    @Override
    public Future<Answer> estimate(int keyNumber, Predicate<byte[]> counted) {
        return onWorker(() -> estimate(keyNumber, counted, isHome, slots(isHome, Slots.COUNT)));
    }

    @Override
    public Future<Answer> estimateCluster(int keyNumber, Predicate<byte[]> counted) {
        return onWorker(() -> estimate(keyNumber, counted, isHeld, Slots.COUNT));
    }

    @Override
    public Future<Answer> measure() {
        return onWorker(() -> slots(isHeld, Slots.COUNT) == 0
                ? refused(ErrorCode.STARTING, "this node holds no shard that it could measure")
                : new Answer.Measured(new StockSample(HomeEntries.Source.of(storage), node.clusterMs())
                        .take(isHeld, Objects.requireNonNull(node.founded()).buckets())));
    }

    private HomeEntries.Source source(int bucket) {
        return Objects.requireNonNull(node.founded())
                        .buckets()
                        .get(Key.baseOf(bucket))
                        .isLed()
                ? new LedEntries(node, bucket)
                : HomeEntries.Source.of(storage);
    }

    /** Counts the first objects of the sampled slots, and scales the result to so many slots. */
    private Counted estimate(int keyNumber, Predicate<byte[]> counted, IntPredicate isSampled, long slots)
            throws IOException {
        if (Key.hasSlot(keyNumber)) {
            // A part of one slot says nothing of the rest, so each of its replicas counts all.
            SlotRange slot = Key.slotsOf(keyNumber);
            flushUnlessRecent(slot);
            var all = new HomeEntries(HomeEntries.Source.of(storage), isHeld, slot.first(), slot.end());
            return count(all, keyNumber, counted, Long.MAX_VALUE);
        }
        HomeEntries entries = new HomeEntries(HomeEntries.Source.of(storage), isSampled, 0, Slots.COUNT);
        Counted sample = count(entries, keyNumber, counted, MAX_SAMPLE);
        Scan.Entry unread = entries.peek();
        long read = Math.max(1, slots(isSampled, unread == null ? Slots.COUNT : unread.slot() + 1));
        return new Counted(sample.keys() * slots / read, sample.expiring() * slots / read, sample.meanTtlMs());
    }

    /** Has the slot's acknowledged writes published. Without a leader, the count goes by what the store has. */
    private void flushUnlessRecent(SlotRange slot) throws IOException {
        if (!slot.equals(flushedSlot) || Clock.nowMs() - flushedMs > FLUSH_REUSE_MS) {
            LedEntries.ask(node, new WatchMessage.Flush(slot), MAX_FLUSH_MS);
            CommitBarrier.await(storage);
            flushedSlot = slot;
            flushedMs = Clock.nowMs();
        }
    }

    private static long slots(IntPredicate chosen, int end) {
        return IntStream.range(0, end).filter(chosen).count();
    }

    private Counted count(HomeEntries entries, int bucket, Predicate<byte[]> counted, long objectsMost)
            throws IOException {
        long nowMs = node.clusterMs();
        long keys = 0;
        var ttlMs = new DoubleSummaryStatistics();
        Wanted all = (key, newest) -> {
            if (newest.expiresAtMs() != 0) {
                ttlMs.accept((double) (newest.expiresAtMs() - nowMs));
            }
            return true;
        };
        long objects = 0;
        for (Scan.Entry entry = entries.peek(); entry != null && objects++ < objectsMost; entry = entries.peek()) {
            keys += counted.test(entry.key()) && isWanted(entry, bucket, nowMs, all) ? 1 : 0;
            entries.skip();
        }
        return new Counted(keys, ttlMs.getCount(), (long) ttlMs.getAverage());
    }

    private Future<Answer> onWorker(Reading reading) {
        if (node.doubtsTime()) {
            return vertx.timer(DOUBT_STEP_MS).compose(passed -> onWorker(reading));
        }
        int place = waiting.incrementAndGet();
        if (place > MAX_WAITING) {
            waiting.decrementAndGet();
            return Future.succeededFuture(
                    refused(ErrorCode.OVERLOADED, MAX_WAITING + " key scans are queued on this node; try again later"));
        }
        long untilMs = place > MAX_PATIENT_WALKS ? Clock.nowMs() + MAX_WAIT_MS : Long.MAX_VALUE;
        return Workers.call(worker, () -> Clock.nowMs() < untilMs ? answer(reading) : TOO_LATE)
                .onComplete(done -> waiting.decrementAndGet());
    }

    private Answer answer(Reading reading) {
        try {
            CommitBarrier.await(storage);
            return reading.read();
        } catch (LedEntries.Unavailable silent) {
            return refused(ErrorCode.QUORUM_UNAVAILABLE, String.valueOf(silent.getMessage()));
        } catch (IOException unreadable) {
            return refused(ErrorCode.FENCED, "the store of this node cannot be read: " + unreadable.getMessage());
        }
    }

    private static Answer refused(ErrorCode code, String detail) {
        return new Refused(Failed.notApplied(code, detail));
    }

    /**
     * Whether an entry belongs to the bucket, has a value that is neither deleted nor expired, and matches what the
     * client asks for.
     */
    private static boolean isWanted(Scan.Entry entry, int bucket, long nowMs, Wanted wanted) throws IOException {
        if (entry.bucket() != bucket) {
            return false;
        }
        Sibling newest = HomeEntries.object(entry).newest(nowMs);
        return newest != null && wanted.test(entry.key(), newest);
    }

    /** Decides whether a scan returns a stored object. Values that have expired by {@code nowMs} do not count. */
    @FunctionalInterface
    private interface Choice {
        boolean takes(Scan.Entry entry, long nowMs) throws IOException;
    }

    private Page walk(int bucket, long cursor, int most, Choice choice) throws IOException {
        int firstSlot = (int) (cursor >>> NUMBER_BITS);
        HomeEntries entries = new HomeEntries(source(bucket), isHome, firstSlot, Slots.COUNT);
        List<byte[]> keys = new ArrayList<>();
        long keyBytes = 0;
        int visited = 0;
        for (Scan.Entry next = entries.peek(); next != null; next = entries.peek()) {
            int slot = next.slot();
            long from = slot == firstSlot ? cursor & SlotKeys.NUMBERS - 1 : 0;
            SlotKeys slotKeys = new SlotKeys(from, MAX_SLOT_KEYS);
            visited += readSlot(entries, slot, slotKeys, choice);
            for (byte[] key : slotKeys.keys()) {
                keys.add(key);
                keyBytes += key.length;
            }
            if (slotKeys.bound() < SlotKeys.NUMBERS) {
                return new Page(keys, cursor(slot, slotKeys.bound()));
            }
            if (keys.size() >= most || visited >= MAX_VISITED || keyBytes >= SlotKeys.MAX_BYTES) {
                return new Page(keys, slot + 1 == Slots.COUNT ? START : cursor(slot + 1, 0));
            }
        }
        return new Page(keys, START);
    }

    /**
     * Reads all objects of a slot, and offers {@code keys} the key of each one that {@code choice} accepts. Returns how
     * many objects the slot holds.
     */
    private int readSlot(HomeEntries entries, int slot, SlotKeys keys, Choice choice) throws IOException {
        long nowMs = node.clusterMs();
        int visited = 0;
        Scan.Entry entry = entries.peek();
        while (entry != null && entry.slot() == slot) {
            if (choice.takes(entry, nowMs)) {
                keys.add(entry.key(), SlotKeys.number(entry.key(), seed));
            }
            visited++;
            entries.skip();
            entry = entries.peek();
        }
        return visited;
    }

    private static long cursor(int slot, long number) {
        return (long) slot << NUMBER_BITS | number;
    }
}
