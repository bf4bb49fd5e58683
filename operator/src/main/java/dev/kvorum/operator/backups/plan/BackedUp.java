package dev.kvorum.operator.backups.plan;

import dev.kvorum.crds.backup.JobStatus;
import dev.kvorum.crds.status.BackupStatus;
import dev.kvorum.operator.node.jobs.JobReport;
import dev.kvorum.operator.node.jobs.JobsReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Judges the condition {@code BackedUp}. A node that is briefly silent or behind does not change it. */
public record BackedUp(Observed seen, JobsSeen jobs, Timetable timetable, BackupStatus status) {

    /** The condition, given what this pass was refused. */
    public Finding finding(Optional<Remark> refusal) {
        Remark remark = jobs.obstacle()
                .filter(Remark::namesCause)
                .or(timetable::problem)
                .or(() -> refusal)
                .or(() -> jobs.report().isPresent() ? failure(jobs.report().get()) : formerFailure())
                .orElseGet(this::age);
        return new Finding(ConditionType.BACKED_UP, remark.reason(), remark.message());
    }

    private static Optional<Remark> failure(JobsReport report) {
        return report.ofKind(JobReport.BACKUP)
                .filter(job -> job.hasEnded() || Remark.of(job).namesCause())
                .reduce((_, later) -> later)
                .filter(job -> job.state() != JobStatus.Phase.COMPLETED)
                .map(Remark::of)
                .or(() -> Optional.ofNullable(report.lastRehearsal())
                        .filter(job -> job.state() != JobStatus.Phase.COMPLETED && !isMadeUpFor(job, report))
                        .map(job -> new Remark(
                                Reason.REHEARSAL_FAILED, Remark.of(job).message())));
    }

    /** The backup after a failed rehearsal is a full one. The order of the list counts, because clocks can jump. */
    private static boolean isMadeUpFor(JobReport rehearsal, JobsReport report) {
        List<String> ids = report.jobs().stream().map(JobReport::id).toList();
        JobReport backup = report.lastCompleted();
        return backup != null && ids.indexOf(backup.id()) > ids.indexOf(rehearsal.id());
    }

    private Optional<Remark> formerFailure() {
        List<Reason> ofAge = List.of(Reason.BACKUP_COMPLETED, Reason.BACKUP_OLD, Reason.NO_BACKUP);
        return Optional.ofNullable(seen.status()).stream()
                .flatMap(last -> last.conditions().stream())
                .filter(last -> last.type().equals(ConditionType.BACKED_UP.word()))
                .flatMap(last -> Stream.of(Reason.values())
                        .filter(reason ->
                                !ofAge.contains(reason) && reason.word().equals(last.reason()))
                        .map(reason -> new Remark(reason, last.message())))
                .findFirst();
    }

    private Remark age() {
        String why = jobs.obstacle()
                .map(obstacle -> ". Currently: " + obstacle.message())
                .orElse("");
        if (status.lastCompleted() == null) {
            return new Remark(Reason.NO_BACKUP, "no backup has completed yet" + why);
        }
        String last = "the last completed backup is " + status.lastCompletedId();
        return status.overdueAt() != null && jobs.now().isAfter(Instant.parse(status.overdueAt()))
                ? new Remark(Reason.BACKUP_OLD, last + why)
                : new Remark(Reason.BACKUP_COMPLETED, last);
    }
}
