package dev.kvorum.server.backup;

import dev.kvorum.backup.Archive;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.Lineage;
import dev.kvorum.core.backup.catalogue.Summary;
import dev.kvorum.core.backup.catalogue.Survey;
import dev.kvorum.keys.backup.BackupFiles;
import dev.kvorum.server.keyring.Keyring;
import dev.kvorum.server.thread.Clock;
import java.util.List;

/** Looks for other clusters under the prefix, while somebody asks: once a minute, and after each job. */
final class Surveys {
    private static final int FRESH_MS = 60_000;

    private final Keyring keyring;
    private final StoreThreads threads;
    private final StoreWork work;
    private BackupFiles files = BackupFiles.NONE;
    private Survey last = Survey.NONE;
    private long dueMs = Long.MIN_VALUE;
    private long endedJobs;
    private boolean isRunning;

    Surveys(Keyring keyring, StoreThreads threads, StoreWork work) {
        this.keyring = keyring;
        this.threads = threads;
        this.work = work;
    }

    Survey latest(Lineage lineage, long ended) {
        BackupFiles present = keyring.backupFiles();
        if (present.files().isEmpty()) {
            return Survey.NONE;
        }
        if (!present.hash().equals(files.hash())) {
            files = present;
            last = Survey.AWAITED;
        }
        if (!isRunning && (last.isAwaited() || ended != endedJobs || Clock.nowMs() >= dueMs)) {
            isRunning = true;
            endedJobs = ended;
            threads.call(() -> look(present, lineage)).otherwise(Survey.NONE).onSuccess(found -> {
                isRunning = false;
                dueMs = Clock.nowMs() + FRESH_MS;
                last = present.hash().equals(files.hash()) ? found : last;
            });
        }
        return last;
    }

    private Survey look(BackupFiles store, Lineage lineage) {
        try (Archive archive = work.open(store)) {
            List<Summary> others = archive.newestBeside(lineage.clusterId()).stream()
                    .filter(each -> !lineage.includes(each.ref()))
                    .toList();
            try {
                archive.noteOutlived(
                        lineage.clusterId(),
                        others.stream().map(each -> each.ref().clusterId()).toList());
            } catch (BackupFailure repeatedByTheNextSurvey) {
                // A store that may only be read still shows the others.
            }
            return new Survey(others, false);
        } catch (BackupFailure reportedByTheNextJob) {
            return Survey.NONE;
        }
    }
}
