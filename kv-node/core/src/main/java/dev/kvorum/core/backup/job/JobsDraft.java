package dev.kvorum.core.backup.job;

import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.job.Job.Phase;
import dev.kvorum.core.backup.job.JobOrder.Kind;
import dev.kvorum.core.ring.SlotRange;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** A working copy of {@link Jobs}, to which one change is applied. */
final class JobsDraft {
    private static final int MAX_ENDED = 32;

    /** By these the operator knows a repeated KVRestore that has left no {@link RestoreClaim} in the store. */
    private static final int MAX_RESTORES = 64;

    /** Uploads count as progress, so a backup that always loses a pin would never stall. */
    private static final int MAX_RESTARTS = 16;

    /** Catching up counts as progress for so many failures in a row. Then a backup whose closings all fail stalls. */
    private static final int MAX_PATIENT_FAILURES = 8;

    private final Jobs before;
    private final List<Job> all;
    private final TreeMap<Integer, RangeReport> reports;
    private final Set<String> condemned;
    private List<SlotRange> ranges;
    private boolean needsFull;
    private long ended;
    private JointCut cut;

    JobsDraft(Jobs before) {
        this.before = before;
        all = new ArrayList<>(before.all());
        reports = new TreeMap<>(before.reports());
        condemned = new LinkedHashSet<>(before.condemned());
        ranges = before.ranges();
        needsFull = before.needsFull();
        ended = before.ended();
        cut = before.cut();
    }

    Jobs apply(JobChange change) {
        switch (change) {
            case JobChange.Ask ask -> add(ask, 0);
            case JobChange.Open open -> current(open.id(), Phase.WAITING).ifPresent(job -> open(job, open));
            case JobChange.Declare _ -> {}
            case JobChange.Report(var id, int number, var done) ->
                current(id, Phase.RUNNING).filter(_ -> number == cut.number()).ifPresent(job -> count(job, done));
            case JobChange.Pass pass -> current(pass.id(), Phase.RUNNING).ifPresent(job -> pass(job, pass));
            case JobChange.Retake retake -> current(retake.id(), Phase.RUNNING).ifPresent(job -> retake(job, retake));
            case JobChange.Waive(var id, int number) ->
                current(id, Phase.RUNNING)
                        .filter(_ -> cut.isAt(number, JointCut.Stage.CATCHING_UP))
                        .ifPresent(_ -> cut = cut.waived());
            case JobChange.Complain(var id, var why) -> unended(id).ifPresent(job -> put(job.with(job.tally(), why)));
            case JobChange.Close close ->
                current(close.id(), Phase.RUNNING)
                        .filter(job -> job.tally().isWhole())
                        .ifPresent(job -> close(job, close));
            case JobChange.Fail(var id, var why, long atMs) -> unended(id).ifPresent(job -> fail(job, why, atMs));
            case JobChange.Forget(var ids) -> ids.forEach(condemned::remove);
        }
        return toJobs();
    }

    Jobs favourRestores(JobChange.Ask ask) {
        add(ask, MAX_RESTORES);
        List<JobOrder> restores = all.stream()
                .filter(job -> job.is(Kind.RESTORE, Phase.WAITING))
                .map(Job::order)
                .toList();
        before.current()
                .filter(job -> job.is(Kind.BACKUP, Phase.RUNNING) || job.is(Kind.REHEARSAL, Phase.RUNNING))
                // With all ranges done it is about to end, and a backup's manifest may be on its way.
                .filter(job -> !restores.isEmpty() && !job.tally().isWhole())
                .filter(job -> restores.stream().noneMatch(restore -> mayNeed(restore, job)))
                .ifPresent(job -> interrupt(job, ask.atMs()));
        return toJobs();
    }

    /** Whether a running backup may be what the restore is to read. Its next try would hold the mistake. */
    private boolean mayNeed(JobOrder restore, Job running) {
        if (running.kind() != Kind.BACKUP) {
            return false;
        }
        if (!restore.backup().equals(Catalogue.LATEST)) {
            return restore.backup().equals(running.id()) || running.formerIds().contains(restore.backup());
        }
        long untilMs = restore.atMs().orElse(restore.beforeMs());
        boolean isFirst = before.lastCompleted().isEmpty();
        boolean isItsTime = restore.beforeMs() != JobOrder.ANY_TIME;
        return untilMs > running.beganAtMs() && (isFirst || isItsTime);
    }

    /** The next try takes the job's place, so nothing on record has failed. */
    private void interrupt(Job job, long atMs) {
        String nextId = LongStream.iterate(job.id().hashCode(), number -> number + 1)
                .mapToObj(number -> BackupRef.idAt(atMs, number))
                .filter(id -> toJobs().follow(id).isEmpty() && !condemned.contains(id))
                .findFirst()
                .orElseThrow();
        fail(job, Setback.cancelled("a restore has interrupted it"), atMs);
        all.replaceAll(each -> each.id().equals(job.id()) ? job.again(nextId) : each);
    }

    Jobs beginJointCut(Job job) {
        beginAgain(job, job.setback());
        return toJobs();
    }

    private Jobs toJobs() {
        return new Jobs(all, ranges, reports, new ArrayList<>(condemned), needsFull, ended, cut);
    }

    private Optional<Job> current(String id, Phase phase) {
        return before.current().filter(job -> job.id().equals(id) && job.phase() == phase);
    }

    private Optional<Job> unended(String id) {
        return before.find(id).filter(job -> !job.hasEnded());
    }

    private void add(JobChange.Ask ask, int keptRestores) {
        if (before.find(ask.order()).isPresent()) {
            return;
        }
        List<Job> old = new ArrayList<>(all);
        old.removeIf(job -> !job.hasEnded());
        old.subList(Math.max(0, old.size() - MAX_ENDED), old.size()).clear();
        before.lastCompleted().ifPresent(old::remove);
        before.lastRehearsal().ifPresent(old::remove);
        before.lastRehearsed().ifPresent(old::remove);
        all.reversed().stream()
                .filter(job -> job.kind() == Kind.RESTORE)
                .limit(keptRestores)
                .forEach(old::remove);
        all.removeAll(old);
        all.add(Job.waiting(ask.id(), ask.order(), ask.atMs(), List.of()));
    }

    private void open(Job job, JobChange.Open open) {
        if (open.basis() == ended) {
            ranges = open.ranges();
            put(job.opened(open.subject(), ranges.size(), open.atMs()));
            if (job.kind() == Kind.DELETION) {
                condemned.add(open.subject().ref().id());
            }
        }
    }

    private void count(Job job, List<RangeReport> done) {
        long keys = job.tally().keys();
        long bytes = job.tally().bytes();
        Findings known = RangeReport.findingsOf(reports.values());
        for (RangeReport report : done) {
            if (report.number() < ranges.size() && reports.putIfAbsent(report.number(), report.beyond(known)) == null) {
                known = known.plus(RangeReport.findingsOf(List.of(report)));
                keys += report.keys();
                bytes += report.bytes();
            }
        }
        put(job.with(
                new Job.Tally(
                        ranges.size(), reports.size(), keys, bytes, job.tally().reports() + 1),
                Setback.NONE));
    }

    /** Catching up yields to clients, so on a busy cluster each try may take longer than a job may be quiet. */
    private void pass(Job job, JobChange.Pass pass) {
        cut = cut.after(pass, ranges.size());
        if (cut.stage() == JointCut.Stage.CATCHING_UP
                && cut.failures() <= MAX_PATIENT_FAILURES
                && cut.passed().size() > before.cut().passed().size()) {
            var tally = new Job.Tally(ranges.size(), 0, 0, 0, job.tally().reports() + 1);
            put(job.with(tally, cut.failures() == 0 ? Setback.NONE : job.setback()));
        }
    }

    private void retake(Job job, JobChange.Retake retake) {
        if (!cut.isAt(retake.cut(), retake.stage()) || reports.containsKey(retake.shard())) {
            return;
        }
        var why = new Setback(Setback.INTERRUPTED, "shard " + retake.shard() + " " + retake.why());
        if (cut.next().restarts() > MAX_RESTARTS) {
            fail(job, why, retake.atMs());
        } else {
            beginAgain(job, why);
        }
    }

    /** Rule T15. */
    private void beginAgain(Job job, Setback why) {
        cut = cut.next();
        reports.clear();
        put(job.with(new Job.Tally(ranges.size(), 0, 0, 0, job.tally().reports()), why));
    }

    private void close(Job job, JobChange.Close close) {
        JobOrder.Selection keys = job.order().selection();
        if (keys != null && haveFindings()) {
            Phase last = before.isPartial() ? Phase.PARTIAL : Phase.COMPLETED;
            end(job, job.ended(last, RestoreResult.of(job, keys, reports.values()), close.atMs()));
        } else if (before.isPartial()) {
            end(job, job.ended(Phase.PARTIAL, whyPartial(job, before.flaws()), close.atMs()));
        } else {
            needsFull &= job.kind() != Kind.BACKUP || !job.subject().parent().isEmpty();
            end(job, job.ended(Phase.COMPLETED, whyUnwritten(job), close.atMs()));
        }
        if (job.kind() == Kind.DELETION) {
            condemned.remove(job.subject().ref().id());
        }
        // A restore that waits may want just the backup that has expired.
        if (all.stream().noneMatch(other -> other.is(Kind.RESTORE, Phase.WAITING))) {
            close.expired().forEach(this::condemn);
        }
    }

    private boolean haveFindings() {
        return !reports.isEmpty() && reports.values().stream().allMatch(report -> report.findings() != null);
    }

    /** Below feature level 22, where older builds must arrive at the same words. */
    private Setback whyUnwritten(Job job) {
        JobOrder.Selection keys = job.order().selection();
        if (keys == null || reports.isEmpty() || reports.values().stream().anyMatch(report -> report.attempt() == 0)) {
            return Setback.NONE;
        }
        long kept = reports.values().stream()
                .mapToLong(report -> report.attempt() - 1)
                .sum();
        if (kept > 0) {
            return new Setback(Setback.KEYS_KEPT, kept + " keys exist already, and were kept");
        }
        String prefix = keys.prefix().isEmpty() ? "" : " with the prefix " + keys.prefix();
        return job.tally().keys() > 0
                ? Setback.NONE
                : new Setback(
                        Setback.NONE_MATCHED,
                        "the backup has no key" + prefix + " in bucket " + keys.bucket() + ", or all have expired");
    }

    private Setback whyPartial(Job job, long flaws) {
        if (cut.stage() == JointCut.Stage.WAIVED) {
            return new Setback(
                    Setback.REPLICAS_MISSING,
                    "a shard lacked replicas, so writes and parts of transactions across slots may be missing");
        }
        return job.kind() == Kind.BACKUP
                ? new Setback(Setback.REPLICAS_MISSING, flaws + " ranges were taken from too few replicas")
                : new Setback(Setback.KEYS_UNFIT, flaws + " keys do not fit the bucket; the nodes' logs name some");
    }

    private void fail(Job job, Setback why, long atMs) {
        Job failed = job.ended(Phase.FAILED, why, atMs);
        needsFull |= why.isDamage() || (job.kind() == Kind.REHEARSAL && !why.isCancellation());
        if (job.is(Kind.BACKUP, Phase.RUNNING) && !failed.mayStillAppear()) {
            condemn(job.id());
        }
        end(job, failed);
    }

    private void condemn(String id) {
        if (condemned.size() < Jobs.MAX_CONDEMNED) {
            condemned.add(id);
        }
    }

    private void end(Job job, Job last) {
        if (job.phase() == Phase.RUNNING) {
            ranges = List.of();
            cut = JointCut.NONE;
            reports.clear();
        }
        ended++;
        put(last);
    }

    private void put(Job next) {
        all.replaceAll(job -> job.id().equals(next.id()) ? next : job);
    }
}
