package dev.kvorum.core.node.backup;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.Heading;
import dev.kvorum.core.backup.catalogue.Lineage;
import dev.kvorum.core.backup.catalogue.Manifest;
import dev.kvorum.core.backup.catalogue.PointRef;
import dev.kvorum.core.backup.catalogue.RestoreSource;
import dev.kvorum.core.backup.catalogue.StoredRange;
import dev.kvorum.core.backup.catalogue.Summary;
import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.job.Job.Phase;
import dev.kvorum.core.backup.job.JobChange;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.backup.job.JobOrder.Kind;
import dev.kvorum.core.backup.job.RestoreClaim;
import dev.kvorum.core.backup.job.RestoreClaim.Doubt;
import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.backup.job.Subject;
import dev.kvorum.core.backup.log.Baseline;
import dev.kvorum.core.backup.log.ChangeLog;
import dev.kvorum.core.backup.log.Past;
import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.SlotRange;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the authority's leader does for a job: opens it, closes it once all ranges are done, or fails it when it stays
 * quiet. Each of these ends with a command, and begins anew if that has no effect.
 */
final class Lead {
    private static final long LATE_WRITES_MS = JobConfig.WRITE_LEASE_MS + JobConfig.WRITE_TIMEOUT_MS;

    private final Desk desk;
    private final Assignment assignment;
    private final Purge purge;
    private long task = Desk.NO_TASK;
    private long nextAtMs = Long.MIN_VALUE;
    private int failures;
    private boolean hasGivenUp;
    private boolean hasDeclared;

    Lead(Desk desk, Assignment assignment, Purge purge) {
        this.desk = desk;
        this.assignment = assignment;
        this.purge = purge;
    }

    boolean isBusy() {
        return desk.isRunning(task);
    }

    void abandon() {
        desk.abandon(task);
    }

    private Job job() {
        return assignment.job();
    }

    private Lineage lineage() {
        return new Lineage(
                desk.state().charter().clusterId(),
                desk.seen().policy().origin(),
                desk.seen().policy().scope());
    }

    void advance() {
        if (!desk.seen().leads()) {
            abandon();
        } else if (purge.isBusy() && job().is(Kind.BACKUP, Phase.WAITING)) {
            assignment.onAdvanced();
        } else if (isOverdue() && !hasGivenUp) {
            giveUp();
        } else if (!isBusy() && desk.nowMs() >= nextAtMs) {
            begin();
        }
    }

    private boolean isOverdue() {
        JobConfig config = desk.config;
        return assignment.quietMs()
                >= (job().setback().isRefusal() ? config.refusedAfterMs() : config.stalledAfterMs());
    }

    private void giveUp() {
        hasGivenUp = true;
        abandon();
        String quiet = "no node has made progress for " + assignment.quietMs() / 1_000 + " s";
        fail(job().setback().isNone() ? new Setback(Setback.STALLED, quiet) : job().setback());
    }

    private void begin() {
        hasGivenUp = false;
        if (isOverdue()) {
            giveUp();
        } else if (awaitsChangeLog() || awaitsPoint()) {
            nextAtMs = desk.retryAtMs(1);
        } else if (job().phase() == Phase.WAITING) {
            AuthorityState before = desk.state();
            run(JobEffect.ListStore::new, JobInput.Listed.class, listed -> open(before, listed.catalogue()));
        } else if (job().tally().isWhole() && !awaitsLateWrites()) {
            finish();
        }
    }

    /** A second node may still be writing a range, and would bring back keys that the application deletes. */
    private boolean awaitsLateWrites() {
        return job().kind() == Kind.RESTORE && assignment.mayShareRanges() && assignment.quietMs() < LATE_WRITES_MS;
    }

    /** A backup that began before the nodes record would be no base of the change log, and another would follow. */
    private boolean awaitsChangeLog() {
        ChangeLog log = desk.state().changeLog();
        return job().is(Kind.BACKUP, Phase.WAITING)
                && log.settings().isOn()
                && !log.bases().isSound()
                && assignment.quietMs() < desk.config.awaitMs();
    }

    /**
     * A time of the last seconds gets its point in a moment. And a rehearsal that follows a backup at once would find
     * only points that build on the backup before.
     */
    private boolean awaitsPoint() {
        ChangeLog log = desk.state().changeLog();
        Baseline base = log.bases().newest();
        long patienceMs = desk.config.awaitMs() + 2L * log.settings().intervalMs();
        if (job().phase() != Phase.WAITING
                || base == null
                || assignment.quietMs() >= Math.min(patienceMs, desk.config.stalledAfterMs() / 2)) {
            return false;
        }
        PointName last = log.tail().last();
        long atMs = job().order().atMs().orElse(JobOrder.ANY_TIME);
        return rehearsesLog()
                ? last == null || !base.equals(last.base())
                : log.tail().pointMs() < atMs && atMs <= job().askedAtMs();
    }

    private boolean rehearsesLog() {
        return job().kind() == Kind.REHEARSAL
                && job().order().backup().equals(Catalogue.LATEST)
                && desk.state().changeLog().settings().isOn();
    }

    // ---- opening

    private void open(AuthorityState before, Catalogue listed) {
        Shelf shelf = new Shelf(before, listed);
        long basis = before.jobs().ended();
        switch (job().kind()) {
            case BACKUP ->
                openBackup(basis, shelf, listed.nextSequence(before.charter().clusterId()));
            case REHEARSAL, RESTORE -> openReading(before, shelf);
            case DELETION -> openDeletion(basis, shelf);
        }
    }

    private void openBackup(long basis, Shelf shelf, long sequence) {
        Consumer<String> buildOn = id -> submitOpen(basis, new Subject(desk.own(job().id()), id, sequence), List.of());
        Summary parent = shelf.parent(job().order(), desk.seen()).orElse(null);
        if (parent == null) {
            buildOn.accept("");
            return;
        }
        task = desk.start(number -> new JobEffect.CheckChain(number, parent.ref()), result -> {
            if (result instanceof JobInput.Checked) {
                buildOn.accept(parent.ref().id());
            } else if (result instanceof JobInput.Failed(var _, var failure)
                    && Setback.of(failure).isDamage()) {
                buildOn.accept("");
            } else {
                retry(result);
            }
        });
    }

    private void openReading(AuthorityState before, Shelf shelf) {
        long basis = before.jobs().ended();
        if (job().order().atMs().isEmpty() && !rehearsesLog()) {
            check(
                    basis,
                    () -> new RestoreSource(
                            shelf.resolve(job().order(), lineage()).ref(), null));
            return;
        }
        run(number -> new JobEffect.ListLogs(number, lineage().clusters()), JobInput.LogsListed.class, logs -> {
            long keptSinceMs = desk.seen().clusterMs() - desk.seen().policy().logKeepMs();
            Past past = Past.of(lineage(), shelf.usable(), logs.names(), before.changeLog(), keptSinceMs);
            check(basis, () -> choose(shelf, past));
        });
    }

    private RestoreSource choose(Shelf shelf, Past past) {
        long atMs = job().order().atMs().orElse(JobOrder.ANY_TIME);
        if (atMs != JobOrder.ANY_TIME) {
            return past.at(atMs);
        }
        Summary newest = shelf.resolve(job().order(), lineage());
        return job().kind() == Kind.REHEARSAL ? past.rehearsed(newest) : past.latest(newest);
    }

    private void check(long basis, Supplier<RestoreSource> choice) {
        try {
            RestoreSource source = choice.get();
            run(
                    number -> source.point() == null
                            ? new JobEffect.CheckChain(number, source.backup())
                            : new JobEffect.CheckPoint(number, source),
                    JobInput.Checked.class,
                    checked -> onChecked(basis, checked.manifest(), source.point()));
        } catch (BackupFailure none) {
            fail(Setback.of(none));
        }
    }

    private void onChecked(long basis, Manifest manifest, @Nullable PointRef point) {
        JobOrder.Selection keys = job().order().selection();
        if (keys != null
                && manifest.buckets().stream()
                        .noneMatch(
                                bucket -> !bucket.isDeleted() && bucket.name().equals(keys.bucket()))) {
            String what = point == null
                    ? "backup " + manifest.heading().ref().id()
                    : "the point " + Instant.ofEpochMilli(point.timeMs());
            String advice = "; check its name, or if it was deleted, choose an earlier state with --at or --before";
            fail(new Setback(Setback.BUCKET_UNKNOWN, what + " has no bucket " + keys.bucket() + advice));
            return;
        }
        RestoreClaim.of(job().order())
                .ifPresentOrElse(
                        claim -> run(
                                number -> new JobEffect.Claim(
                                        number,
                                        claim,
                                        lineage().clusters(),
                                        mayHaveRun(keys, manifest) ? Doubt.MAY_HAVE_RUN : Doubt.NONE),
                                JobInput.Done.class,
                                _ -> onAllowed(basis, manifest, point)),
                        () -> onAllowed(basis, manifest, point));
    }

    /**
     * Whether the restore could harm a bucket, and may stem from before a recovery: all do but those that name a
     * time or a backup of the present cluster.
     */
    private boolean mayHaveRun(JobOrder.@Nullable Selection keys, Manifest manifest) {
        BackupRef source = manifest.heading().ref();
        boolean isNamed = job().order().atMs().orElse(JobOrder.ANY_TIME) != JobOrder.ANY_TIME
                || desk.jobs().presentId(job().order().backup()).equals(source.id());
        return lineage().origin() != null
                && !(isNamed && source.clusterId().equals(lineage().clusterId()))
                && !hasDeclared
                && keys != null
                && named(desk.state().buckets(), keys.into()).isPresent();
    }

    private void onAllowed(long basis, Manifest manifest, @Nullable PointRef point) {
        Heading heading = manifest.heading();
        JobOrder.Selection keys = job().order().selection();
        if (keys != null && named(desk.state().buckets(), keys.into()).isEmpty()) {
            BucketSettings source = named(manifest.buckets(), keys.bucket()).orElseThrow();
            hasDeclared = true;
            submit(new JobChange.Declare(job().id(), source, desk.seen().clusterMs()));
            return;
        }
        var subject =
                new Subject(heading.ref(), Objects.requireNonNullElse(heading.parent(), ""), heading.sequence(), point);
        submitOpen(
                basis,
                subject,
                manifest.ranges().stream().map(StoredRange::slots).toList());
    }

    private static Optional<BucketSettings> named(List<BucketSettings> buckets, String name) {
        return buckets.stream().filter(bucket -> bucket.name().equals(name)).findFirst();
    }

    private void openDeletion(long basis, Shelf shelf) {
        String id = job().order().backup();
        Setback objection = shelf.objection(id);
        if (objection.isNone()) {
            submitOpen(basis, new Subject(desk.own(id), "", 0), List.of());
        } else {
            fail(objection);
        }
    }

    private void submitOpen(long basis, Subject subject, List<SlotRange> ranges) {
        submit(new JobChange.Open(
                job().id(), basis, subject, ranges, desk.seen().clusterMs()));
    }

    // ---- closing

    private void finish() {
        switch (job().kind()) {
            case BACKUP -> run(this::writeManifest, JobInput.Done.class, done -> expire());
            case DELETION ->
                run(
                        number -> new JobEffect.Delete(
                                number, List.of(job().subject().ref())),
                        JobInput.Done.class,
                        done -> close(List.of()));
            case REHEARSAL, RESTORE -> close(List.of());
        }
    }

    private JobEffect.Task writeManifest(long number) {
        Subject backup = job().subject();
        Map<SlotRange, Long> attempts = new LinkedHashMap<>();
        desk.jobs()
                .reports()
                .forEach((range, report) -> attempts.put(desk.jobs().ranges().get(range), report.attempt()));
        var heading = new Heading(
                backup.ref(),
                job().order().name(),
                backup.sequence(),
                job().beganAtMs(),
                backup.parent().isEmpty() ? null : backup.parent(),
                lineage().ancestors(),
                desk.state().featureLevel(),
                desk.jobs().isPartial());
        return new JobEffect.WriteManifest(
                number, heading, desk.state().buckets(), attempts, RestoreClaim.begunIn(desk.jobs()));
    }

    /** The backup exists by now, so a listing that fails only puts the deletion off. */
    private void expire() {
        AuthorityState before = desk.state();
        task = desk.start(
                JobEffect.ListStore::new,
                result -> close(
                        result instanceof JobInput.Listed(var _, var listed)
                                ? new Shelf(before, listed).expiredAfter(job(), desk.seen())
                                : List.of()));
    }

    private void close(List<String> expired) {
        submit(new JobChange.Close(job().id(), expired, desk.seen().clusterMs()));
    }

    private void fail(Setback why) {
        submit(new JobChange.Fail(job().id(), why, desk.seen().clusterMs()));
    }

    // ---- tasks

    private void submit(JobChange change) {
        task = desk.submit(change, any -> nextAtMs = desk.retryAtMs(2));
    }

    private <R> void run(LongFunction<JobEffect.Task> work, Class<R> success, Consumer<R> then) {
        task = desk.start(work, result -> {
            if (success.isInstance(result)) {
                then.accept(success.cast(result));
            } else {
                retry(result);
            }
        });
    }

    private void retry(JobInput.Result result) {
        nextAtMs = desk.retryAtMs(++failures);
        if (result instanceof JobInput.Failed(var _, var failure)) {
            assignment.onFailed(failure, failures);
        }
    }
}
