package dev.kvorum.sim.world;

import dev.kvorum.core.command.Host;
import dev.kvorum.core.lane.WorkerTask;
import dev.kvorum.core.lane.state.memory.NodeMemory;
import dev.kvorum.core.redis.Scripts;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.engine.Action;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The worker threads of one event loop, its object cache, and its memory for patched pages. Both are often scarce. */
final class Workers implements WorkerTask.Worker, NodeMemory {

    private static final long[] PAGE_BYTES = {8 << 20, 32 << 10, 32 << 10, 256};
    private static final long[] TASK_US = {100, 100, 2_000, 30_000, 30_000, 300_000, 1_800_000};

    private final Node node;
    private final SplittableRandom luck;
    private final long pageBytes;
    private final int cachedQuarters;

    Workers(Node node, SplittableRandom luck) {
        this.node = node;
        this.luck = luck;
        this.cachedQuarters = luck.nextInt(5);
        this.pageBytes = PAGE_BYTES[luck.nextInt(PAGE_BYTES.length)];
    }

    /** The task reads the store at some moment between its start and its end. */
    void run(WorkerTask task, Action then) {
        long us = TASK_US[luck.nextInt(TASK_US.length)];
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
    public Scripts scripts(int bucket) {
        return Host.PLAIN.scripts(bucket);
    }

    @Override
    public @Nullable KvObject cached(Key key) {
        return luck.nextInt(4) < cachedQuarters ? node.disk().newest(key) : null;
    }

    @Override
    public long pageBytes() {
        return pageBytes;
    }
}
