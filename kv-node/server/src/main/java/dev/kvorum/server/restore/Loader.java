package dev.kvorum.server.restore;

import dev.kvorum.backup.Archive;
import dev.kvorum.backup.Pacing;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.catalogue.Manifest;
import dev.kvorum.core.backup.catalogue.PointRef;
import dev.kvorum.core.backup.catalogue.RestoreSource;
import dev.kvorum.core.backup.restore.BackupChoice;
import dev.kvorum.core.backup.restore.Share;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.keys.InvalidKeys;
import dev.kvorum.keys.backup.StoreSettings;
import dev.kvorum.server.door.RestoreControl;
import dev.kvorum.server.keyring.Keyring;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.storage.NodeStorage;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import org.rocksdb.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads a backup into a node that belongs to no cluster yet. A cluster is thus founded only by nodes that hold all
 * their data, and until then everything about it can still be changed. One thread does the latest work.
 */
public final class Loader implements RestoreControl {

    private static final Logger LOG = LoggerFactory.getLogger(Loader.class);
    private static final int LOOK_MS = 100;
    private static final int FIRST_PAUSE_MS = 1_000;
    private static final int LONGEST_PAUSE_MS = 30_000;

    private interface Attempt {
        Status run(Work work) throws Exception;
    }

    private static final class Work {
        final Object subject;
        volatile Status status;

        Work(Object subject, Status status) {
            this.subject = subject;
            this.status = status;
        }
    }

    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("restore").daemon().factory());
    private final NodeStorage storage;
    private final Keyring keyring;
    private final LoadedShards loaded;
    private volatile Work current = new Work("", Status.IDLE);
    private volatile List<Note> horizons = List.of();

    /** Only for a store without a bootstrap document, because a load deletes other data. */
    public Loader(NodeStorage storage, Keyring keyring) {
        this.storage = storage;
        this.keyring = keyring;
        this.loaded = new LoadedShards(storage);
    }

    @Override
    public Status status() {
        return current.status;
    }

    /** Whether the node has not accepted a document or invitation yet. */
    public boolean isOpen() {
        return !loaded.isSealed();
    }

    /** The horizons that were stored when the node accepted its document. */
    public List<Note> horizons() {
        return horizons;
    }

    @Override
    public void search(String name, BackupChoice choice) {
        begin(new Work(choice, new Status(name, Phase.SEARCHING, null, List.of(), 0, 0, null)), work -> {
            try (Archive archive = open()) {
                return choice.in(archive.listing(), archive.clusterName())
                        .map(source -> found(name, source, archive, _ -> isWanted(work)))
                        .orElseGet(() -> new Status(name, Phase.NONE, null, List.of(), 0, 0, null));
            }
        });
    }

    private static Status found(String name, RestoreSource source, Archive archive, Pacing pacing) {
        PointRef point = source.point();
        Manifest manifest = point == null
                ? archive.manifest(source.backup())
                : archive.point(source.backup(), point, pacing).manifest();
        return new Status(name, Phase.FOUND, Share.originOf(manifest, point), manifest.buckets(), 0, 0, null);
    }

    @Override
    public void load(String name, Bootstrap document) {
        Bootstrap.Origin origin = Objects.requireNonNull(document.origin()).at(0);
        IntFunction<Status> loading =
                percent -> new Status(name, Phase.LOADING, origin, document.buckets(), percent, 0, null);
        begin(new Work(document.from(origin), loading.apply(0)), work -> {
            var share = new Share(document, storage.identity().nodeId());
            if (!loaded.isComplete(share)) {
                try (Archive archive = open()) {
                    // A repeated attempt shows the last failure until it has come further.
                    IntConsumer onPercent = percent ->
                            work.status = percent > work.status.percent() ? loading.apply(percent) : work.status;
                    new ShardLoad(storage, loaded, share, () -> isWanted(work), onPercent).run(archive);
                }
            }
            LOG.info("this node has loaded its shards of the backup {}", share.source());
            return new Status(name, Phase.LOADED, origin, document.buckets(), 100, Clock.wallMs(), null);
        });
    }

    /**
     * Readies the store of one of the document's first nodes. Blocks. If shards are missing, it begins to load them,
     * and says why the document must wait.
     */
    public Optional<String> beforeFounding(Bootstrap document) throws IOException {
        if (document.origin() == null) {
            beforeJoining();
            return Optional.empty();
        }
        Optional<List<Note>> kept =
                loaded.keep(new Share(document, storage.identity().nodeId()));
        if (kept.isPresent()) {
            horizons = kept.get();
            return Optional.empty();
        }
        load(status().name(), document);
        BackupFailure cause = status().cause();
        return Optional.of("this node loads the backup first" + (cause == null ? "" : ": " + cause.message()));
    }

    /** Empties the store of a node that gets its data from others: the cluster may have deleted keys since. Blocks. */
    public void beforeJoining() throws IOException {
        loaded.discard();
    }

    /** Ends the work soon, without waiting for it. */
    public synchronized void cancel() {
        current = new Work("", Status.IDLE);
    }

    private synchronized void begin(Work work, Attempt attempt) {
        if (!work.subject.equals(current.subject) || !work.status.name().equals(status().name())) {
            current = work;
            thread.getQueue().clear();
            thread.execute(() -> persist(work, attempt));
        }
    }

    private boolean isWanted(Work work) {
        return current == work && isOpen();
    }

    private void persist(Work work, Attempt attempt) {
        for (int pauseMs = FIRST_PAUSE_MS; isWanted(work); pauseMs = Math.min(LONGEST_PAUSE_MS, 2 * pauseMs)) {
            String files = keyring.backupFiles().hash();
            try {
                work.status = attempt.run(work);
                return;
            } catch (Exception failed) {
                onFailed(work, failed);
            }
            long dueMs = Clock.nowMs() + pauseMs;
            while (Clock.nowMs() < dueMs
                    && isWanted(work)
                    && files.equals(keyring.backupFiles().hash())) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MS));
            }
        }
    }

    private void onFailed(Work work, Exception failed) {
        BackupFailure cause =
                failed instanceof BackupFailure known ? known : new BackupFailure(Code.NODE_DISK, failed.toString());
        work.status = work.status.failed(cause);
        if (isWanted(work)) {
            LOG.warn("the restore waits: {}", cause.message());
        }
    }

    private Archive open() {
        try {
            StoreSettings store = keyring.backupFiles()
                    .restore()
                    .orElseThrow(() ->
                            new BackupFailure(Code.STORE_MISCONFIGURED, "the keys directory names no backup store"));
            return Archive.open(store, System.getenv(), storage.transfers());
        } catch (InvalidKeys invalid) {
            throw new BackupFailure(Code.STORE_MISCONFIGURED, String.valueOf(invalid.getMessage()));
        }
    }
}
