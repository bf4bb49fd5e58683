package dev.kvorum.server.restore;

import dev.kvorum.backup.Archive;
import dev.kvorum.backup.Chain;
import dev.kvorum.core.backup.catalogue.Manifest;
import dev.kvorum.core.backup.restore.Share;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.StorageMetrics;
import dev.kvorum.storage.transfer.SlotImport;
import java.io.IOException;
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

    private final NodeStorage storage;
    private final LoadedShards loaded;
    private final Share share;
    private final BooleanSupplier isWanted;
    private final IntConsumer onPercent;
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
    private final int shards;
    private int done;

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
        Manifest manifest = archive.manifest(share.backup());
        share.requireFit(manifest);
        long chainBytes = archive.check(share.backup());
        List<SlotRange> missing = loaded.begin(share);
        StorageMetrics disk = storage.metrics();
        share.requireRoom(manifest, chainBytes, missing, disk.freeBytes() - disk.reserveBytes());
        done = shards - missing.size();
        try (var threads = Executors.newThreadPerTaskExecutor(
                Thread.ofPlatform().name("restore-", 0).daemon().factory())) {
            for (int part = 0; part < THREADS; part++) {
                List<SlotRange> own =
                        missing.subList(missing.size() * part / THREADS, missing.size() * (part + 1) / THREADS);
                threads.execute(() -> load(archive, manifest, own));
            }
        }
        if (done < shards) {
            throw Objects.requireNonNullElseGet(failure.get(), () -> new IOException("a thread has died"));
        }
        loaded.complete(share, manifest);
    }

    private void load(Archive archive, Manifest manifest, List<SlotRange> own) {
        var keys = share.renumbering(manifest);
        try (Chain chain = archive.chain(share.backup())) {
            for (SlotRange slots : own) {
                try (SlotImport shard = storage.transfers().begin(slots)) {
                    var read =
                            chain.readInto(slots, shard, keys, _ -> failure.get() == null && isWanted.getAsBoolean());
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
            onPercent.accept(100 * done / shards);
        }
    }
}
