package dev.kvorum.core.node.changelog;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.job.JobChange;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.backup.job.Jobs;
import dev.kvorum.core.backup.log.Baseline;
import dev.kvorum.core.backup.log.ChangeLog;

/** What the authority's leader does for the log as a whole: it asks for backups, and deletes what none needs. */
final class LogUpkeep {

    private static final long PRUNE_EVERY_MS = 3_600_000;

    private final LogDesk desk;
    private final LogDesk.Line backups;
    private final LogDesk.Line pruning;
    private long askAtMs = Long.MIN_VALUE;
    private int asked;

    /** {@link Jobs#ended} before the last pruning; -1 if this leader has done none. */
    private long prunedAfter = -1;

    private long prunedAtMs;

    LogUpkeep(LogDesk desk) {
        this.desk = desk;
        this.backups = desk.newLine();
        this.pruning = desk.newLine();
    }

    void advance() {
        if (!desk.seen().leads()) {
            pruning.reset();
            prunedAfter = -1;
            return;
        }
        Jobs jobs = desk.seen().state().jobs();
        if (!needsBase(jobs)) {
            asked = 0;
        } else if (jobs.unended().stream().anyMatch(job -> job.kind() == JobOrder.Kind.BACKUP)) {
            askAtMs = desk.nowMs() + pauseMs();
        } else if (backups.isReady() && (asked == 0 || desk.nowMs() >= askAtMs)) {
            askForBackup(jobs);
        }
        if (desk.log().sequence() > 0 && jobs.current().isEmpty() && pruning.isReady()) {
            pruneIfDue(jobs);
        }
    }

    /** Rule P10. A damaged file makes the next backup full, and that need not wait for the schedule. */
    private boolean needsBase(Jobs jobs) {
        ChangeLog log = desk.log();
        Baseline newest = log.bases().newest();
        if (newest == null || jobs.needsFull()) {
            return log.bases().isSound();
        }
        long loggedBytes = log.bases().bytesSince();
        return (loggedBytes > desk.config.backupAfterBytes() && loggedBytes > dataBytes(jobs) / 4)
                || log.sequence() - newest.from() >= desk.config.backupAfterPoints();
    }

    /** A job knows only the size of its own files, and those of an increment are few. So this node's share counts. */
    private long dataBytes(Jobs jobs) {
        AuthorityState state = desk.seen().state();
        long held = state.rows().stream()
                .filter(row -> row.replicas().contains(desk.self))
                .count();
        long byShare = held == 0
                ? 0
                : desk.seen().policy().storedBytes() * state.shards().size() / held;
        return Math.max(
                byShare, jobs.lastCompleted().map(job -> job.tally().bytes()).orElse(0L));
    }

    private long pauseMs() {
        return LogConfig.doubled(desk.config.backupRetryMs(), Math.max(0, asked - 1));
    }

    /** Two leaders that ask at once choose the same name, and so get one job. */
    private void askForBackup(Jobs jobs) {
        long nowMs = desk.seen().clusterMs();
        String id = BackupRef.idAt(nowMs, desk.log().open() + asked);
        JobOrder order = JobOrder.backup("change-log/" + jobs.ended());
        backups.submit(new Command.ChangeJobs(new JobChange.Ask(id, order, nowMs)));
        asked++;
        askAtMs = desk.nowMs() + pauseMs();
    }

    /** Condemned backups count as present until they are deleted, so it goes again after that. */
    private void pruneIfDue(Jobs jobs) {
        long keepMs = desk.seen().policy().keepMs();
        if (prunedAfter == jobs.ended() && desk.nowMs() - prunedAtMs < Math.min(PRUNE_EVERY_MS, keepMs)) {
            return;
        }
        if (!jobs.condemned().isEmpty()) {
            return;
        }
        long keepFrom = desk.log().firstNeeded();
        long sinceMs = desk.seen().clusterMs() - keepMs;
        pruning.start(task -> new LogEffect.Prune(task, keepFrom, sinceMs), result -> {
            if (result instanceof LogInput.Done) {
                prunedAfter = jobs.ended();
                prunedAtMs = desk.nowMs();
            } else {
                pruning.pause(LogConfig.doubled(desk.config.backupRetryMs(), Integer.MAX_VALUE));
            }
        });
    }
}
