package dev.kvorum.server.volume;

import dev.kvorum.server.config.RepairConfig;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Upkeep;
import dev.kvorum.storage.Upkeep.Table;
import dev.kvorum.storage.files.Damage;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scrubs the store in the background: verifies its table files again and again, to find damage in data that nobody
 * reads before a second replica is hit. A damaged store is given up and rebuilt from other replicas; its files are kept
 * until their space is needed. Both steps discard data, so both wait until the other replicas hold everything.
 *
 * <p>Runs on threads of its own, because a large table or a compaction can take minutes. The shared worker threads must
 * stay free for reads, and Vert.x logs a warning if one is blocked for 60 s.
 */
public final class VolumeWatch {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeWatch.class);
    private static final int LOOK_MS = 1_000;
    private static final int TASKS = 4;
    private static final int AFTER_FAILURE_MS = 30_000;

    /** After freeing the space of deleted values, the node rests this many times as long as that took. */
    private static final int REST_FACTOR = 4;

    private final Vertx vertx;
    private final WorkerExecutor threads;
    private final RepairConfig config;
    private final NodeStorage store;
    private final Upkeep upkeep;
    private final OtherReplicas others;
    private final List<Table> unchecked = new ArrayList<>();
    private long roundBytes;
    private volatile @Nullable Damage found;

    public VolumeWatch(Vertx vertx, RepairConfig config, NodeStorage store, NodeView node) {
        this.vertx = vertx;
        this.threads = vertx.createSharedWorkerExecutor(
                "kvorum-upkeep-" + store.identity().nodeId(), TASKS, 1, TimeUnit.DAYS);
        this.config = config;
        this.store = store;
        this.upkeep = store.upkeep();
        this.others = new OtherReplicas(
                node, store.identity().nodeId(), store.identity().volumeId());
    }

    public VolumeWatch begin() {
        repeat(LOOK_MS, this::look);
        repeat(LOOK_MS, new DroppedShards(store, others.node())::look);
        repeat(LOOK_MS, this::reclaimDeleted);
        if (config.fileCheckIntervalMs() > 0) {
            repeat(LOOK_MS, this::checkNext);
        }
        return this;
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
        vertx.setTimer(delayMs, due -> Workers.call(threads, task).onSuccess(nextMs -> repeat(nextMs, task)));
    }

    private long reclaimDeleted() {
        long begunMs = Clock.nowMs();
        try {
            upkeep.reclaimDeleted();
        } catch (IOException failed) {
            LOG.warn("the space of deleted values is not free yet: {}", failed.getMessage());
            return AFTER_FAILURE_MS;
        }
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
                        "the file check found damage in {}; the volume is given up once"
                                + " all other replicas are alive and hold all its data",
                        damage);
                found = damage;
            });
        } catch (IOException unread) {
            LOG.warn(
                    "the file check cannot read {}, and tries again in its next round: {}",
                    table.file(),
                    unread.toString());
        }
    }

    private long look() {
        Damage damage = found;
        if (damage != null && others.canStandIn()) {
            upkeep.giveUp(damage);
        } else if (store.full() && others.holdEverything()) {
            makeRoom();
        }
        return LOOK_MS;
    }

    /**
     * Deletes {@code store.former}, the damaged store that was moved aside, to free space. A disk that was more than
     * half full cannot hold both that store and the one that is rebuilt in its place.
     */
    private void makeRoom() {
        try {
            if (upkeep.deleteFormer()) {
                LOG.warn("the disk is full, so store.former was deleted; the other replicas hold its data");
            }
        } catch (IOException failed) {
            LOG.warn("the disk is full, and store.former cannot be deleted: {}", failed.toString());
        }
    }
}
