package dev.kvorum.operator.backups.plan;

import dev.kvorum.crds.KVBackup;
import dev.kvorum.crds.backup.Backup;
import dev.kvorum.crds.backup.JobStatus;
import dev.kvorum.crds.backup.KVBackupSpec;
import dev.kvorum.crds.status.BackupStatus;
import dev.kvorum.crds.status.ContinuousStatus;
import dev.kvorum.crds.status.KVClusterStatus;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.node.jobs.JobOrder;
import dev.kvorum.operator.node.jobs.JobReport;
import dev.kvorum.operator.node.jobs.JobsReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.step.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the two schedules of a cluster ask for now. The status notes up to when each has been dealt with. */
public final class Timetable {

    private static final String SCHEDULED = "kvorum.dev/scheduled";
    private static final int KEPT = 5;
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final BackupStatus NEW = new BackupStatus(null, null, null, null, null, null, null, null, null);
    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmm", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final ClusterRef cluster;
    private final Backup spec;
    private final BackupStatus former;
    private final JobsSeen jobs;
    private final Instant now;
    private final Optional<Schedule> backups;
    private final Optional<Schedule> rehearsals;

    public Timetable(Observed seen, Backup spec, JobsSeen jobs) {
        this.cluster = seen.cluster();
        this.spec = spec;
        this.former =
                Optional.ofNullable(seen.status()).map(KVClusterStatus::backup).orElse(NEW);
        this.jobs = jobs;
        this.now = jobs.now();
        this.backups = Optional.ofNullable(spec.schedule()).flatMap(text -> Schedule.read(text, jobs.now()));
        this.rehearsals = Optional.ofNullable(spec.rehearse()).flatMap(text -> Schedule.read(text, jobs.now()));
    }

    /** The KVBackup to make now. None is made while an earlier one of the schedule has not ended. */
    public Optional<KVBackup> backup() {
        if (!isDue(backups, former.scheduledUntil())
                || isFirstUnderWay()
                || jobs.wishes().backups().isEmpty()
                || !scheduled().allMatch(JobRequest::hasEnded)) {
            return Optional.empty();
        }
        var backup = new KVBackup();
        backup.setMetadata(cluster.metadata(cluster.name() + "-" + MINUTE.format(now))
                .addToLabels(SCHEDULED, "true")
                .build());
        backup.setSpec(new KVBackupSpec(cluster.name(), false));
        return Optional.of(backup);
    }

    /** The nodes may have begun a backup for their change log. A second would only double the load of their start. */
    private boolean isFirstUnderWay() {
        return former.scheduledUntil() == null
                && jobs.unended().anyMatch(job -> String.valueOf(job.name()).startsWith("change-log/"));
    }

    /** The rehearsal to ask for now. Its name stays the same until the status notes it, also across a crash. */
    public Optional<JobOrder> rehearsal() {
        boolean isAsked = isDue(rehearsals, former.rehearsalsUntil())
                && jobs.report().map(JobsReport::lastCompleted).isPresent()
                && jobs.unended().noneMatch(job -> job.kind().equals(JobReport.REHEARSAL));
        String name = "scheduled/after-" + Objects.requireNonNullElse(former.rehearsalsUntil(), cluster.uid());
        return isAsked ? Optional.of(new JobOrder.Rehearse(name)) : Optional.empty();
    }

    /** The schedule's KVBackups that have ended, except for those that were made nearest to now. */
    public List<JobRequest> outdated() {
        return scheduled()
                .filter(wish -> wish.hasEnded() && jobs.obstacle().isEmpty())
                .sorted(Comparator.comparing(
                        wish -> Duration.between(wish.made(), now).abs()))
                .skip(KEPT)
                .toList();
    }

    public Optional<Duration> lookAgain() {
        return Stream.concat(backups.stream(), rehearsals.stream())
                .map(schedule -> Duration.between(now, schedule.after(now)))
                .filter(wait -> wait.isPositive() && wait.compareTo(SOON) <= 0)
                .min(Comparator.naturalOrder());
    }

    private boolean isDue(Optional<Schedule> schedule, @Nullable String until) {
        return jobs.obstacle().isEmpty()
                && schedule.filter(times -> times.isDue(until, now)).isPresent();
    }

    private Stream<JobRequest> scheduled() {
        return jobs.wishes().backups().stream()
                .flatMap(List::stream)
                .filter(wish -> wish.resource().getMetadata().getLabels().containsKey(SCHEDULED));
    }

    /** Why a schedule has no effect. */
    Optional<Remark> problem() {
        return invalid("schedule", spec.schedule(), backups)
                .or(() -> invalid("rehearse", spec.rehearse(), rehearsals))
                .or(() -> JobsSeen.when(
                        isDue(backups, former.scheduledUntil())
                                && jobs.wishes().backups().isEmpty(),
                        Reason.KIND_MISSING,
                        "scheduled backups need the KVBackup CRD,"
                                + " and permission to list and watch it; upgrade the chart"));
    }

    private static Optional<Remark> invalid(String field, @Nullable String text, Optional<Schedule> read) {
        return JobsSeen.when(
                text != null && read.isEmpty(),
                Reason.SCHEDULE_INVALID,
                "spec.backup.%s \"%s\" is invalid or never fires; use minute, hour, day, month and weekday"
                        .formatted(field, text));
    }

    /** The next {@code status.backup}, once these have been asked for. What no leader has reported stays as it was. */
    public BackupStatus status(Set<Asked> asked, @Nullable ContinuousStatus continuous) {
        Optional<JobReport> completed = jobs.report().map(JobsReport::lastCompleted);
        String began = completed.map(job -> job.began().toString()).orElse(former.lastCompleted());
        // A KVBackup that has yet to begin serves all times up to now.
        boolean isServed = asked.contains(Asked.BACKUP)
                || (isDue(backups, former.scheduledUntil())
                        && (isFirstUnderWay() || scheduled().anyMatch(wish -> !wish.isAccepted() && !wish.hasEnded())));
        return new BackupStatus(
                began,
                completed.map(JobReport::id).orElse(former.lastCompletedId()),
                backups.map(schedule -> overdueAt(schedule, began).toString()).orElse(null),
                jobs.report()
                        .map(JobsReport::lastRehearsed)
                        .map(job -> job.began().toString())
                        .orElse(former.lastRehearsed()),
                rehearsalFailure(),
                isServed ? now.toString() : former.scheduledUntil(),
                asked.contains(Asked.REHEARSAL) ? now.toString() : former.rehearsalsUntil(),
                continuous,
                null);
    }

    private @Nullable String rehearsalFailure() {
        JobReport last = jobs.report().map(JobsReport::lastRehearsal).orElse(null);
        if (last == null) {
            return former.rehearsalFailure();
        }
        return last.state() == JobStatus.Phase.COMPLETED
                ? null
                : Remark.of(last).message();
    }

    /** Without a backup, or with one from the future, the time runs from when that was first seen. */
    private Instant overdueAt(Schedule schedule, @Nullable String began) {
        Optional<Instant> past = Optional.ofNullable(began).map(Instant::parse).filter(time -> !time.isAfter(now));
        // By the nodes' clock, a backup may begin just before the time that it serves.
        Instant overdue = schedule.after(schedule.after(past.orElse(now).plus(SOON)));
        return Optional.ofNullable(former.overdueAt())
                .map(Instant::parse)
                .filter(noted ->
                        past.isEmpty() && Objects.equals(began, former.lastCompleted()) && noted.isBefore(overdue))
                .orElse(overdue);
    }

    /** What a pass has done for a schedule. */
    public enum Asked {
        BACKUP,
        REHEARSAL
    }
}
