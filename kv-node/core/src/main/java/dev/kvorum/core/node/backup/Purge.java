package dev.kvorum.core.node.backup;

import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.job.JobChange;
import java.util.List;

/** The leader deletes the condemned backups between jobs. A store that forbids that does not stop the backups. */
final class Purge {
    private final Desk desk;
    private long task = Desk.NO_TASK;
    private long beganAtMs;
    private long nextAtMs = Long.MIN_VALUE;

    Purge(Desk desk) {
        this.desk = desk;
    }

    boolean isBusy() {
        return desk.isRunning(task);
    }

    void advance() {
        List<String> ids = desk.jobs().condemned();
        if (isBusy() && (!desk.seen().leads() || desk.nowMs() - beganAtMs >= desk.config.stalledAfterMs())) {
            desk.abandon(task);
            nextAtMs = desk.nowMs() + desk.config.refusedAfterMs();
        } else if (!isBusy() && desk.seen().leads() && !ids.isEmpty() && desk.nowMs() >= nextAtMs) {
            List<BackupRef> backups = ids.stream().map(desk::own).toList();
            beganAtMs = desk.nowMs();
            task = desk.start(number -> new JobEffect.Delete(number, backups), result -> onDeleted(ids, result));
        }
    }

    private void onDeleted(List<String> ids, JobInput.Result result) {
        if (result instanceof JobInput.Done) {
            task = desk.submit(new JobChange.Forget(ids), any -> nextAtMs = desk.retryAtMs(1));
        } else {
            nextAtMs = desk.nowMs() + desk.config.refusedAfterMs();
        }
    }
}
