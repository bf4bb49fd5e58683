package dev.kvorum.server.restore;

import dev.kvorum.backup.Archive;
import dev.kvorum.backup.Chain;
import dev.kvorum.backup.LoggedPoint;
import dev.kvorum.backup.MergedLog;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.Manifest;
import dev.kvorum.core.backup.catalogue.PointRef;
import dev.kvorum.core.backup.restore.Share;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.StorageMetrics;
import dev.kvorum.storage.transfer.SlotImport;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** One attempt to load the shards that a node still lacks. No client waits for the node, so nothing slows it down. */
final class ShardLoad {

    /** One waits for the store or a sync while the other computes. */
    private static final int THREADS = 2;

    /** The part of the shown progress that stands for merging a change log. */
    private static final int LOG_PERCENT = 30;

    private final NodeStorage storage;
    private final LoadedShards loaded;
    private final Share share;
    private final BooleanSupplier isWanted;
    private final IntConsumer onPercent;
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
    private final int shards;
    private int done;
    private int logPercent;

    ShardLoad(NodeStorage storage, LoadedShards loaded, Share share, BooleanSupplier isWanted, IntConsumer onPercent) {
        this.storage = storage;
        this.loaded = loaded;
        this.share = share;
        this.isWanted = isWanted;
        this.onPercent = onPercent;
        this.shards = share.own().size();
    }

    /** Blocks until all its threads have ended, and throws the first failure. */
    void run(Archive archive) throws Exception {
        // This comes first, so that a missing key shows before thousands of the log's manifests are read.
        long chainBytes = archive.check(share.backup());
        PointRef ref = share.source().point();
        LoggedPoint point = ref == null ? null : archive.point(share.backup(), ref, _ -> goesOn());
        Manifest manifest = point == null ? archive.manifest(share.backup()) : point.manifest();
        share.requireFit(manifest);
        if (point != null) {
            point.check();
        }
        List<SlotRange> missing = loaded.begin(share);
        StorageMetrics disk = storage.metrics();
        long roomBytes = disk.freeBytes() - disk.reserveBytes();
        share.requireRoom(manifest, chainBytes, missing, roomBytes);
        if (point == null) {
            loadAll(archive, manifest, null, missing);
            loaded.complete(share, share.passedMs(manifest));
            return;
        }
        var missingSlots = new BitSet();
        missing.forEach(slots -> missingSlots.set(slots.first(), slots.end()));
        // The horizons need the log's timestamps also in the shards that were loaded before a restart.
        try (MergedLog log = archive.merged(point, share.own(), key -> missingSlots.get(key.slot()))) {
            logPercent = LOG_PERCENT;
            build(log);
            share.requireRoom(manifest, chainBytes, log.sizeBytes(missing), missing, roomBytes);
            loadAll(archive, manifest, log, missing);
            loaded.complete(share, share.passedMs(manifest, log::highestHlc));
        }
    }

    /** The next attempt would download all files again, so a store that fails now and then does not end this one. */
    private void build(MergedLog log) {
        while (true) {
            int before = log.percent();
            try {
                log.build(_ -> {
                    onPercent.accept(log.percent() * LOG_PERCENT / 100);
                    return goesOn();
                });
                return;
            } catch (BackupFailure failed) {
                if (!failed.code().mayPass() || log.percent() == before) {
                    throw failed;
                }
            }
        }
    }

    private boolean goesOn() {
        return failure.get() == null && isWanted.getAsBoolean();
    }

    private void loadAll(Archive archive, Manifest manifest, @Nullable MergedLog log, List<SlotRange> missing)
            throws Exception {
        done = shards - missing.size();
        try (var threads = Executors.newThreadPerTaskExecutor(
                Thread.ofPlatform().name("restore-", 0).daemon().factory())) {
            for (int part = 0; part < THREADS; part++) {
                List<SlotRange> own =
                        missing.subList(missing.size() * part / THREADS, missing.size() * (part + 1) / THREADS);
                threads.execute(() -> load(archive, manifest, log, own));
            }
        }
        if (done < shards) {
            throw Objects.requireNonNullElseGet(failure.get(), () -> new IOException("a thread has died"));
        }
    }

    private void load(Archive archive, Manifest manifest, @Nullable MergedLog log, List<SlotRange> own) {
        var keys = share.renumbering(manifest);
        try (Chain chain = archive.chain(share.backup()).upTo(log)) {
            for (SlotRange slots : own) {
                try (SlotImport shard = storage.transfers().begin(slots)) {
                    var read = chain.readInto(slots, shard, keys, _ -> goesOn());
                    loaded.ingest(shard);
                    onLoaded(read.keys());
                }
            }
        } catch (IOException | RuntimeException failed) {
            failure.compareAndSet(null, failed);
        }
    }

    /** Each attempt reads the empty shards again, which must not look like progress. */
    private synchronized void onLoaded(long keys) {
        done++;
        if (keys > 0) {
            onPercent.accept(logPercent + (100 - logPercent) * done / shards);
        }
    }
}
