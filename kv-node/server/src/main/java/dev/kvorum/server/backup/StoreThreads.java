package dev.kvorum.server.backup;

import dev.kvorum.backup.Archive;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.Lineage;
import dev.kvorum.core.node.backup.JobEffect;
import dev.kvorum.core.node.backup.JobInput;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.keys.InvalidKeys;
import dev.kvorum.keys.backup.BackupFiles;
import dev.kvorum.keys.backup.BackupSettings;
import dev.kvorum.server.door.Reading;
import dev.kvorum.server.keyring.Keyring;
import dev.kvorum.server.thread.Workers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs {@link StoreWork} on threads of its own. Methods are for the control loop, where all results arrive. */
final class StoreThreads {
    private static final Logger LOG = LoggerFactory.getLogger(StoreThreads.class);

    /** A job needs five. The others are for abandoned tasks that still wait for the store. */
    private static final int MAX_TASKS = 16;

    private static final int STOP_MS = 1_000;

    private final Context context;
    private final Keyring keyring;
    private final StoreWork work;
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("backup-", 0).daemon().factory());
    private final Map<Long, Errand> errands = new HashMap<>();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private BackupFiles files = BackupFiles.NONE;
    private volatile Optional<BackupSettings> settings = Optional.empty();
    private String job = "";
    private String keyId = "";
    private long logKeepMs = BackupSettings.FOR_EVER_MS;
    private @Nullable SharedArchive store;
    private final SharedCall<Catalogue> listing = new SharedCall<>(() -> look(Archive::catalogue));

    StoreThreads(Context context, Keyring keyring, StoreWork work) {
        this.context = context;
        this.keyring = keyring;
        this.work = work;
    }

    /** Lets later tasks open the store anew if the job or the keys directory has changed. */
    void follow(String presentJob) {
        BackupFiles present = keyring.backupFiles();
        if (!presentJob.equals(job) || !present.equals(files)) {
            job = presentJob;
            files = present;
            logKeepMs = logKeepMs();
            releaseStore();
            try {
                settings = present.backup();
                keyId = settings.map(known -> Archive.keyId(known.store())).orElse("");
            } catch (InvalidKeys namedByEachTask) {
                settings = Optional.empty();
            }
        }
    }

    private void releaseStore() {
        if (store != null) {
            threads.execute(store::close);
            store = null;
        }
    }

    JobInput.Policy policy(Bootstrap.@Nullable Origin origin, Lineage.Scope scope) {
        return settings.map(known ->
                        new JobInput.Policy(known.fullEveryMs(), known.keepMs(), keyId, origin, scope, logKeepMs))
                .orElseGet(() -> new JobInput.Policy(0, BackupSettings.FOR_EVER_MS, "", origin, scope));
    }

    /** Fails with a {@link BackupFailure}. */
    Future<JobInput.Result> run(JobEffect.Task task) {
        return run(task, (shared, errand) -> work.run(task, shared, errand));
    }

    Future<JobInput.Result> run(JobEffect.Task task, BiFunction<SharedArchive, Errand, JobInput.Result> blocking) {
        if (errands.size() >= MAX_TASKS) {
            return Future.failedFuture(new BackupFailure(Code.STORE_SLOW, "earlier requests to the store still hang"));
        }
        BackupFiles present = files;
        if (store == null) {
            store = new SharedArchive(() -> work.open(present));
        }
        SharedArchive shared = store.share();
        Errand errand = new Errand(this::spend);
        errands.put(task.task(), errand);
        return call(() -> {
                    try (shared) {
                        return blocking.apply(shared, errand);
                    }
                })
                .andThen(ended -> errands.remove(task.task()));
    }

    private long spend(long more) {
        bytes.addAndGet(more);
        return work.pace()
                .spend(
                        more,
                        settings.map(BackupSettings::bytesPerSecond).orElse(BackupSettings.USUAL_BYTES_PER_SECOND));
    }

    /** A listing that begins after this call. All who ask during one listing share the next. */
    Future<Catalogue> list() {
        return listing.ask();
    }

    /** Reads from the store that the keys directory names now. */
    <T> Future<T> look(Function<Archive, T> blocking) {
        return call(() -> {
            try (Archive archive = work.open(keyring.backupFiles())) {
                return blocking.apply(archive);
            }
        });
    }

    /** For how long points are kept, by the keys directory as it is now. */
    long logKeepMs() {
        return LogPolicy.of(keyring.backupFiles()).keepMs();
    }

    <T> Future<T> call(Supplier<T> blocking) {
        if (threads.isShutdown()) {
            return Future.failedFuture(new BackupFailure(Code.CANCELLED, "this node is stopping"));
        }
        Promise<T> result = Promise.promise();
        threads.execute(() -> {
            try {
                T value = blocking.get();
                answer(() -> result.complete(value));
            } catch (Throwable failure) {
                answer(() -> result.fail(counted(failure)));
            }
        });
        return result.future();
    }

    private void answer(Runnable completion) {
        if (!threads.isShutdown()) {
            context.runOnContext(here -> completion.run());
        }
    }

    private BackupFailure counted(Throwable thrown) {
        if (!(thrown instanceof BackupFailure failure)) {
            LOG.error("internal error in a backup store operation", thrown);
            return new BackupFailure(
                    Code.STORE_UNAVAILABLE,
                    "the node's log shows a " + thrown.getClass().getName());
        }
        if (failure.code() != Code.CANCELLED) {
            failures.incrementAndGet();
            LOG.warn("a backup store operation failed, {}: {}", failure.code().word(), failure.message());
        }
        return failure;
    }

    List<JobInput.Advanced> progress() {
        return errands.entrySet().stream()
                .map(each ->
                        new JobInput.Advanced(each.getKey(), each.getValue().bytes()))
                .toList();
    }

    void abandon(long task) {
        Optional.ofNullable(errands.get(task)).ifPresent(Errand::abandon);
    }

    /** For any thread. */
    List<Reading> readings() {
        return List.of(
                Reading.of(
                        "backup_bytes_total",
                        "Uncompressed bytes that this node has read for backup and restore jobs.",
                        bytes.get()),
                Reading.of("backup_store_failures_total", "Failed operations on the backup store.", failures.get()));
    }

    /** Abandons all tasks. A thread that hangs in the store is left behind. */
    Future<Boolean> close() {
        errands.values().forEach(Errand::abandon);
        releaseStore();
        threads.shutdown();
        return Workers.call(context.owner(), () -> threads.awaitTermination(STOP_MS, TimeUnit.MILLISECONDS));
    }
}
