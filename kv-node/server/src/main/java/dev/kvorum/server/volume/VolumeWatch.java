package dev.kvorum.server.volume;

import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.background.BackgroundShell;
import dev.kvorum.server.config.RepairConfig;
import dev.kvorum.server.control.OwnCluster;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Upkeep;
import dev.kvorum.storage.Upkeep.Table;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scrubs the store in the background: verifies its table files again and again, to find damage in data that nobody
 * reads before a second replica is hit. It tells {@link DiscardShell} what it finds, and also frees the
 * space of deleted data.
 *
 * <p>Runs on threads of its own, because a large table or a compaction can take minutes. The shared worker threads must
 * stay free for scans, and Vert.x logs a warning if one is blocked for 60 s.
 */
public final class VolumeWatch {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeWatch.class);
    private static final int LOOK_MS = 1_000;
    private static final int TASKS = 5;
    private static final int AFTER_FAILURE_MS = 30_000;

    /** A delay that ends the repetition of a task. */
    private static final long NEVER = -1;

    /** After a compaction that it has asked for, the node rests this many times as long as that took. */
    static final int REST_FACTOR = 4;

    private final Vertx vertx;
    private final WorkerExecutor threads;
    private final RepairConfig config;
    private final NodeStorage store;
    private final Upkeep upkeep;
    private final NodeView node;
    private final DiscardShell discard;
    private final List<Table> unchecked = new ArrayList<>();
    private long roundBytes;

    public VolumeWatch(Context control, RepairConfig config, NodeStorage store, NodeView node, OwnCluster cluster) {
        this.vertx = control.owner();
        this.threads = vertx.createSharedWorkerExecutor(
                "kvorum-upkeep-" + store.identity().nodeId(), TASKS, 1, TimeUnit.DAYS);
        this.config = config;
        this.store = store;
        this.upkeep = store.upkeep();
        this.node = node;
        this.discard = new DiscardShell(control, threads, store, node, cluster);
    }

    public VolumeWatch begin(BackgroundShell background) {
        discard.begin();
        repeat(LOOK_MS, new DroppedShards(store, node, background::isLimited)::look);
        repeat(LOOK_MS, this::reclaimDeleted);
        repeat(LOOK_MS, this::partitionOneTable);
        if (config.fileCheckIntervalMs() > 0) {
            repeat(LOOK_MS, this::checkNext);
        }
        return this;
    }

    /** Called on the control loop with each message that may belong to a roll call. */
    public void onMessage(NodeId from, ScanMessage message) {
        discard.onMessage(from, message);
    }

    /** Ends the threads. Call it after the store is closed, so that no task is interrupted in the middle. */
    public void close() {
        var _ = threads.close();
    }

    /**
     * Runs a task again and again, the first time after {@code delayMs}. Each run returns the milliseconds to wait
     * before the next.
     */
    private void repeat(long delayMs, Callable<Long> task) {
        if (delayMs != NEVER) {
            vertx.setTimer(delayMs, due -> Workers.call(threads, task).onSuccess(nextMs -> repeat(nextMs, task)));
        }
    }

    private long reclaimDeleted() {
        long begunMs = Clock.nowMs();
        try {
            upkeep.reclaimDeleted();
        } catch (IOException failed) {
            LOG.warn("the space of deleted values is not free yet: {}", failed.getMessage());
            return AFTER_FAILURE_MS;
        }
        return restAfter(begunMs);
    }

    private long partitionOneTable() {
        long begunMs = Clock.nowMs();
        try {
            return upkeep.partitionOneTable() ? restAfter(begunMs) : NEVER;
        } catch (IOException failed) {
            LOG.info("a table file without partitions is rewritten later: {}", failed.getMessage());
            return AFTER_FAILURE_MS;
        }
    }

    private static long restAfter(long begunMs) {
        return Math.max(LOOK_MS, REST_FACTOR * (Clock.nowMs() - begunMs));
    }

    private long checkNext() {
        if (!unchecked.isEmpty()) {
            verify(unchecked.removeLast());
        }
        if (unchecked.isEmpty()) {
            unchecked.addAll(upkeep.tables());
            // Verify the files in random order, or a node that restarts often would never reach the last ones.
            Collections.shuffle(unchecked);
            roundBytes = unchecked.stream().mapToLong(Table::sizeBytes).sum();
        }
        return unchecked.isEmpty()
                ? config.fileCheckIntervalMs()
                : restMs(config, unchecked.getLast().sizeBytes(), roundBytes);
    }

    /**
     * How long to pause before verifying a table file. Each file gets a part of {@code fileCheckIntervalMs} in
     * proportion to its size, or more if reading would otherwise exceed {@code repairBytesPerSecond}.
     */
    static long restMs(RepairConfig config, long tableBytes, long roundBytes) {
        long shareMs = Math.round((double) tableBytes / roundBytes * config.fileCheckIntervalMs());
        return Math.max(shareMs, Math.ceilDiv(tableBytes * 1_000, config.repairBytesPerSecond()));
    }

    private void verify(Table table) {
        try {
            upkeep.verify(table).ifPresent(damage -> {
                LOG.error(
                        "the file check found damage in {}; the node discards its data and"
                                + " rebuilds once all other replicas are alive and complete",
                        damage);
                discard.onDamage(damage);
            });
        } catch (IOException unread) {
            LOG.warn(
                    "the file check cannot read {}, and tries again in its next round: {}",
                    table.file(),
                    unread.toString());
        }
    }
}
