package dev.kvorum.server.backup;

import dev.kvorum.backup.Backlog;
import dev.kvorum.backup.LogArchive;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.log.LogFile;
import dev.kvorum.core.node.changelog.LogEffect;
import dev.kvorum.core.node.changelog.LogInput;
import dev.kvorum.keys.backup.BackupFiles;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the change log's work with the store. It shares no thread, connection or rate limit with the jobs, so a point
 * never waits for a backup. Methods are for the control loop.
 */
final class LogTasks {
    private static final Logger LOG = LoggerFactory.getLogger(LogTasks.class);

    /** The log needs three. The others are for abandoned tasks that still wait for the store. */
    private static final int MAX_TASKS = 16;

    final AtomicLong uploadedBytes = new AtomicLong();
    final AtomicLong uploadedFiles = new AtomicLong();

    private final StoreWork work;
    private final Executor threads;
    private final Consumer<LogInput> results;
    private final Map<Long, Errand> errands = new ConcurrentHashMap<>();
    private BackupFiles files = BackupFiles.NONE;
    private @Nullable SharedArchive store;

    /** @param results is called on any thread */
    LogTasks(StoreWork work, Executor threads, Consumer<LogInput> results) {
        this.work = work;
        this.threads = threads;
        this.results = results;
    }

    void run(LogEffect.Task task, LogPolicy policy, String clusterId, Backlog backlog) {
        if (errands.size() >= MAX_TASKS) {
            var failure = new BackupFailure(Code.STORE_SLOW, "earlier requests to the store still hang");
            results.accept(new LogInput.Failed(task.task(), failure));
            return;
        }
        if (store == null || !files.equals(policy.files())) {
            releaseStore();
            files = policy.files();
            store = new SharedArchive(() -> work.open(policy.files()));
        }
        SharedArchive shared = store.share();
        Errand errand = new Errand(_ -> 0);
        errands.put(task.task(), errand);
        threads.execute(() -> {
            LogInput.Result result;
            try (shared) {
                result = carryOut(task, policy, shared.archive().log(clusterId), backlog, errand);
            } catch (Throwable thrown) {
                result = new LogInput.Failed(task.task(), failureOf(task, thrown));
            }
            errands.remove(task.task());
            results.accept(result);
        });
    }

    private LogInput.Result carryOut(
            LogEffect.Task task, LogPolicy policy, LogArchive log, Backlog backlog, Errand errand) {
        switch (task) {
            case LogEffect.Upload(long id, String wanted, long sequence, var batches) -> {
                requireStore(wanted, policy);
                List<LogFile> uploaded = backlog.upload(batches, log, sequence, errand);
                uploaded.forEach(file -> uploadedBytes.addAndGet(file.stored().sizeBytes()));
                uploadedFiles.addAndGet(uploaded.size());
                return new LogInput.Uploaded(id, uploaded);
            }
            case LogEffect.WritePoint(long _, String wanted, var point) -> {
                requireStore(wanted, policy);
                log.write(point);
            }
            case LogEffect.Prune(long _, long keepFrom, long sinceMs) -> {
                long deleted = log.prune(keepFrom, sinceMs, errand);
                if (deleted > 0) {
                    LOG.info("deleted the {} oldest manifests of the change log, with their files", deleted);
                }
            }
            case LogEffect.Submit _ -> throw new IllegalArgumentException(task + " is not for the store");
        }
        return new LogInput.Done(task.task());
    }

    private static void requireStore(String wanted, LogPolicy policy) {
        if (!wanted.equals(policy.store())) {
            throw new BackupFailure(Code.STORE_MISCONFIGURED, "its backup.yaml names another store than the leader's");
        }
    }

    /** The failures of uploads and manifests reach the authority, and are logged once as the log's problem. */
    private static BackupFailure failureOf(LogEffect.Task task, Throwable thrown) {
        if (!(thrown instanceof BackupFailure failure)) {
            LOG.error("internal error in a store operation of the change log", thrown);
            return new BackupFailure(
                    Code.STORE_UNAVAILABLE,
                    "the node's log shows a " + thrown.getClass().getName());
        }
        if (task instanceof LogEffect.Prune && failure.code() != Code.CANCELLED) {
            LOG.warn(
                    "cannot delete the old part of the change log, {}: {}",
                    failure.code().word(),
                    failure.message());
        }
        return failure;
    }

    void abandon(long task) {
        Errand errand = errands.get(task);
        if (errand != null) {
            errand.abandon();
        }
    }

    /** Closes the connections once the tasks that use them have ended. The next task opens new ones. */
    void releaseStore() {
        if (store != null) {
            threads.execute(store::close);
            store = null;
        }
    }

    void abandonAll() {
        errands.values().forEach(Errand::abandon);
        releaseStore();
    }
}
