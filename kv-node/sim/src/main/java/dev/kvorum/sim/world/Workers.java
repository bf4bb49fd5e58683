package dev.kvorum.sim.world;

import dev.kvorum.core.lane.WorkerTask;
import dev.kvorum.core.lane.state.memory.NodeMemory;
import dev.kvorum.core.leader.transaction.RangeScan;
import dev.kvorum.core.redis.Scratch;
import dev.kvorum.core.redis.Scripts;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.engine.Action;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** The worker threads of one event loop, its object cache, and its memory for pages and replies, all often scarce. */
final class Workers implements WorkerTask.Worker, NodeMemory {

    private static final long[] PAGE_BYTES = {8 << 20, 32 << 10, 32 << 10, 256};
    private static final long[] SPILL_BYTES = {12 << 20, 1 << 20, 24 << 10, 6 << 10};
    private static final long[] TASK_US = {100, 100, 2_000, 30_000, 30_000, 300_000, 1_800_000};

    /** So many of these durations are those of reading a file. */
    private static final int BRIEF_TASKS = 4;

    private static final int SLOW_SCAN_EVERY = 16;
    private static final int TIGHT_BYTES = 64 << 10;
    private static final int UNREAD_US = 5_000;

    private final Node node;
    private final SplittableRandom luck;
    private final long pageBytes;
    private final int cachedQuarters;
    private final long spillBytes;
    private final boolean isTight;
    private long replyBytes;
    private long recordBytes;

    Workers(Node node, SplittableRandom luck) {
        this.node = node;
        this.luck = luck;
        boolean isAmple = node.world().isSteady();
        this.cachedQuarters = isAmple ? 4 : luck.nextInt(5);
        this.isTight = !isAmple && cachedQuarters % 2 == 0;
        this.pageBytes = PAGE_BYTES[isAmple ? 0 : luck.nextInt(PAGE_BYTES.length)];
        this.spillBytes = SPILL_BYTES[isAmple ? 0 : luck.nextInt(SPILL_BYTES.length)];
    }

    /** The task reads the store at some moment between its start and its end. */
    void run(WorkerTask task, Action then) {
        if (node.world().isSteady()) {
            node.later(TASK_US[0], () -> {
                task.run(this);
                then.run();
            });
            return;
        }
        // A listing reads a page in each shard, and holds up all writes meanwhile.
        long us = task.isBrief() || (task instanceof RangeScan && luck.nextInt(SLOW_SCAN_EVERY) > 0)
                ? TASK_US[luck.nextInt(BRIEF_TASKS)]
                : Math.max(node.world().leastTaskUs(), TASK_US[luck.nextInt(TASK_US.length)]);
        long readsAtUs = luck.nextLong(us);
        node.later(readsAtUs, () -> {
            task.run(this);
            node.later(us - readsAtUs, then);
        });
    }

    @Override
    public @Nullable KvObject read(Key key) {
        return node.disk().failsRead() ? null : node.disk().newest(key);
    }

    @Override
    public boolean list(int slot, Key from, BiPredicate<Key, KvObject> visitor) {
        for (Key key : node.disk().newestKeys()) {
            if (key.slot() == slot
                    && key.bucket() == from.bucket()
                    && Arrays.compareUnsigned(key.bytes(), from.bytes()) >= 0
                    && !visitor.test(key, node.disk().newest(key))) {
                break;
            }
        }
        return !node.disk().failsRead();
    }

    @Override
    public WorkerTask.Pin pin(SlotRange slots) {
        return new Pinned(node.disk().visible().of(slots));
    }

    private final class Pinned implements WorkerTask.Pin {
        private final SortedMap<Key, byte[]> objects;
        private boolean isClosed;

        Pinned(SortedMap<Key, byte[]> objects) {
            this.objects = objects;
        }

        @Override
        public @Nullable KvObject read(Key key) {
            byte[] object = objects.get(key);
            return fails() ? null : object == null ? KvObject.ABSENT : KvObject.decode(object);
        }

        @Override
        public boolean list(int slot, Key from, BiPredicate<Key, KvObject> visitor) {
            var _ = objects.entrySet().stream()
                    .filter(each ->
                            each.getKey().slot() == slot && each.getKey().bucket() == from.bucket())
                    .filter(each -> Arrays.compareUnsigned(each.getKey().bytes(), from.bytes()) >= 0)
                    .allMatch(each -> visitor.test(each.getKey(), KvObject.decode(each.getValue())));
            return !fails();
        }

        private boolean fails() {
            return isClosed || node.disk().failsRead();
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    @Override
    public Scripts scripts(int bucket) {
        return ChainScript.SCRIPTS;
    }

    @Override
    public @Nullable KvObject cached(Key key) {
        return luck.nextInt(4) < cachedQuarters ? node.disk().newest(key) : null;
    }

    @Override
    public long pageBytes() {
        return pageBytes;
    }

    @Override
    public long spillBytes() {
        return spillBytes;
    }

    /** The runs that are kept for other planted bugs copy all their lists in memory. */
    @Override
    public long copyBytes() {
        WorldSettings.Area area = node.world().settings().flaws().area();
        boolean isScarce = area == WorldSettings.Area.COPIES || (area == WorldSettings.Area.NONE && cachedQuarters > 1);
        return isScarce && !node.world().isSteady() ? 0 : NodeMemory.super.copyBytes();
    }

    @Override
    public long replyCreditBytes() {
        return isTight ? 0 : NodeMemory.super.replyCreditBytes();
    }

    @Override
    public boolean takeForReply(long bytes) {
        boolean fits = !isTight || replyBytes < TIGHT_BYTES;
        replyBytes += fits ? bytes : 0;
        return fits;
    }

    @Override
    public void releaseReply(long bytes) {
        node.later(UNREAD_US, () -> replyBytes -= bytes);
    }

    /** All that the loop may have promised to the replies of writes, beside what their requests take. */
    long replyRoomBytes() {
        return replyCreditBytes() + replyBytes;
    }

    @Override
    public int inlineReplyBytes() {
        return isTight ? 100 : NodeMemory.super.inlineReplyBytes();
    }

    /** The small replies of other clients count as large ones here, and must not wait for long. */
    @Override
    public boolean hasRoomForRecords() {
        return !isTight || recordBytes < TIGHT_BYTES || luck.nextInt(4) == 0;
    }

    @Override
    public void countRecords(long bytes) {
        recordBytes += bytes;
    }

    @Override
    public Scratch newScratch() {
        return new File();
    }

    /** A scratch file, which fails whenever a read of the node's disk would. */
    private final class File implements Scratch {

        private final Map<Long, byte[]> extents = new HashMap<>();
        private long sizeBytes;
        private boolean isClosed;

        @Override
        public Extent append(byte[] bytes) {
            var extent = Extent.of(sizeBytes, bytes);
            overwrite(sizeBytes, bytes);
            sizeBytes += bytes.length;
            return extent;
        }

        @Override
        public void overwrite(long offset, byte[] bytes) {
            requireIntact();
            extents.put(offset, bytes);
        }

        @Override
        public byte[] read(Extent extent) {
            requireIntact();
            return extent.verified(
                    Arrays.copyOf(Objects.requireNonNull(extents.get(extent.offset())), extent.length()));
        }

        private void requireIntact() {
            if (isClosed || node.disk().failsRead()) {
                throw new UncheckedIOException(new IOException("the scratch file has failed"));
            }
        }

        @Override
        public void close() {
            isClosed = true;
            extents.clear();
        }
    }
}
