package dev.kvorum.operator.backups.plan;

import dev.kvorum.crds.backup.JobStatus;
import dev.kvorum.keys.backup.KeyNames;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.jobs.JobReport;
import dev.kvorum.operator.plan.step.Reason;
import java.util.List;

/** The reason and the message of a condition. */
public record Remark(Reason reason, String message) {

    private static final int MAX_CHARS = 1024;

    /** The reasons that are spelled like a code of the nodes. */
    private static final List<Reason> CODES = List.of(
            Reason.STORE_MISCONFIGURED,
            Reason.STORE_DENIED,
            Reason.STORE_MISSING,
            Reason.STORE_FULL,
            Reason.STORE_SLOW,
            Reason.STORE_UNAVAILABLE,
            Reason.FILE_MISSING,
            Reason.FILE_DAMAGED,
            Reason.WRONG_KEY,
            Reason.NO_BACKUP,
            Reason.RESTORE_REPEATED,
            Reason.NODES_TOO_OLD);

    public Remark {
        message = KeyNames.removedFrom(message);
        message = message.substring(0, Math.min(message.length(), MAX_CHARS));
    }

    public static Remark of(NodeAdminException e) {
        return new Remark(
                reason(e.code(), e.isRefusal() ? Reason.AUTHORITY_REFUSED : Reason.AUTHORITY_SILENT),
                String.valueOf(e.getMessage()));
    }

    static Remark of(JobReport job) {
        boolean isBackup = job.kind().equals(JobReport.BACKUP);
        Remark plain = switch (job.state()) {
            case WAITING -> new Remark(Reason.JOB_WAITS, "waits");
            case RUNNING -> new Remark(Reason.JOB_RUNS, "runs");
            case PARTIAL -> new Remark(isBackup ? Reason.BACKUP_PARTIAL : Reason.RESTORE_PARTIAL, "is partial");
            case FAILED -> new Remark(Reason.JOB_FAILED, "has failed");
            case COMPLETED ->
                new Remark(
                        isBackup ? Reason.BACKUP_COMPLETED : Reason.RESTORE_COMPLETED,
                        "has completed with " + job.keys() + " keys" + (job.note() == null ? "" : ": " + job.note()));
        };
        String text = job.kind() + " " + job.id() + " " + plain.message;
        JobReport.Cause cause = job.cause();
        return cause == null || job.state() == JobStatus.Phase.COMPLETED
                ? new Remark(plain.reason, text)
                : new Remark(reason(cause.code(), plain.reason), text + ": " + cause.message());
    }

    /** Whether something is wrong with the store, its files or the nodes. */
    public boolean namesCause() {
        return CODES.contains(reason);
    }

    static Reason reason(String code, Reason otherwise) {
        return CODES.stream()
                .filter(known -> known.name().equalsIgnoreCase(code))
                .findAny()
                .orElse(otherwise);
    }
}
