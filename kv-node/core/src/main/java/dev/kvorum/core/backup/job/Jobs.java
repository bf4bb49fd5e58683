package dev.kvorum.core.backup.job;

import dev.kvorum.core.backup.job.Job.Phase;
import dev.kvorum.core.backup.job.JobOrder.Kind;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The jobs in the authority's state. At most one runs. Immutable.
 *
 * @param all in the order in which they were asked for
 * @param ranges of the running job
 * @param reports of the running job, by the range's number
 * @param condemned ids of this cluster's backups that may be deleted, children first. Nothing is deleted before it is
 *     listed here, and no job uses it afterwards, so a deposed leader that still deletes does no harm
 * @param needsFull whether the next backup must be full, because the present chain is in doubt
 * @param ended how many jobs have ended
 * @param cut of the running backup
 */
public record Jobs(
        List<Job> all,
        List<SlotRange> ranges,
        SortedMap<Integer, RangeReport> reports,
        List<String> condemned,
        boolean needsFull,
        long ended,
        JointCut cut) {
    public static final Jobs NONE = new Jobs(List.of(), List.of(), new TreeMap<>(), List.of(), false, 0, JointCut.NONE);

    public static final int MAX_UNENDED = 16;

    /** What does not fit is found again after a later backup. */
    public static final int MAX_CONDEMNED = 4_096;

    public Jobs {
        all = List.copyOf(all);
        ranges = List.copyOf(ranges);
        reports = Collections.unmodifiableSortedMap(new TreeMap<>(reports));
        condemned = List.copyOf(condemned);
    }

    public Jobs after(JobChange change) {
        return new JobsDraft(this).apply(change);
    }

    /** As {@link #after}, with the rules for restores that need feature level 23. */
    public Jobs afterFavouringRestores(JobChange.Ask ask) {
        return new JobsDraft(this).favourRestores(ask);
    }

    /**
     * Fails all jobs that have not ended, without condemning them. The lost generation may have completed any of
     * these backups, so only a later listing can tell what is to be deleted.
     */
    public Jobs afterRecovery() {
        Jobs next = this;
        Setback why = Setback.cancelled("the authority was recovered by force");
        for (Job job : unended()) {
            next = next.after(new JobChange.Fail(job.id(), why, Math.max(job.askedAtMs(), job.beganAtMs())));
        }
        return new Jobs(next.all, List.of(), next.reports, condemned, !all.isEmpty(), next.ended, JointCut.NONE);
    }

    /** The sum of the running job's {@link RangeReport#flaws}. */
    public long flaws() {
        return reports.values().stream().mapToLong(RangeReport::flaws).sum();
    }

    /** Whether the running job cannot end as completed. */
    public boolean isPartial() {
        return flaws() > 0 || cut.stage() == JointCut.Stage.WAIVED;
    }

    /** Lets the running backup begin again with a joint cut, unless it has one, or all its ranges are done. */
    public Jobs withJointCut() {
        return runningBackup()
                .filter(job -> cut.equals(JointCut.NONE) && !job.tally().isWhole())
                .map(job -> new JobsDraft(this).beginJointCut(job))
                .orElse(this);
    }

    /** Whether no node has anything to do. */
    public boolean isIdle() {
        return condemned.isEmpty() && all.stream().allMatch(Job::hasEnded);
    }

    public List<Job> unended() {
        return all.stream().filter(job -> !job.hasEnded()).toList();
    }

    /** The job that runs, or else the one that is next. Restores come first, because somebody waits for their data. */
    public Optional<Job> current() {
        return first(job -> job.phase() == Phase.RUNNING)
                .or(() -> first(job -> job.is(Kind.RESTORE, Phase.WAITING)))
                .or(() -> first(job -> job.phase() == Phase.WAITING));
    }

    public Optional<Job> find(String id) {
        return first(job -> job.id().equals(id));
    }

    /** The job that has this id, or had it before a restore interrupted it. For clients, not for changes. */
    public Optional<Job> follow(String id) {
        return find(id).or(() -> first(job -> job.formerIds().contains(id)));
    }

    /** The id under which a backup is stored, given any id that its job has had. */
    public String presentId(String id) {
        return follow(id).map(Job::id).orElse(id);
    }

    /** The job with this order's kind and name. */
    public Optional<Job> find(JobOrder order) {
        return first(job -> job.kind() == order.kind() && job.order().name().equals(order.name()));
    }

    public Optional<Job> runningBackup() {
        return first(job -> job.is(Kind.BACKUP, Phase.RUNNING));
    }

    public Optional<Job> lastCompleted() {
        return last(job -> job.is(Kind.BACKUP, Phase.COMPLETED));
    }

    /** The last rehearsal that has ended, unless it was cancelled. */
    public Optional<Job> lastRehearsal() {
        return last(job ->
                job.kind() == Kind.REHEARSAL && job.hasEnded() && !job.setback().isCancellation());
    }

    /** The last rehearsal that has succeeded. */
    public Optional<Job> lastRehearsed() {
        return last(job -> job.is(Kind.REHEARSAL, Phase.COMPLETED));
    }

    private Optional<Job> first(Predicate<Job> wanted) {
        return all.stream().filter(wanted).findFirst();
    }

    private Optional<Job> last(Predicate<Job> wanted) {
        return all.reversed().stream().filter(wanted).findFirst();
    }

    public byte[] encode() {
        WireWriter out = new WireWriter();
        out.putList(reports.values(), each -> each.write(out));
        out.putList(all, each -> each.write(out));
        out.putList(ranges, each -> each.write(out));
        out.putList(condemned, out::putText).putByte(needsFull ? 1 : 0).putVar(ended);
        // Builds below feature level 16 expect the end here.
        if (!cut.equals(JointCut.NONE)) {
            cut.write(out);
        }
        return out.toBytes();
    }

    public static Jobs read(WireReader in) {
        var reports = new TreeMap<Integer, RangeReport>();
        in.getList(6, RangeReport::read).forEach(report -> reports.put(report.number(), report));
        return new Jobs(
                in.getList(16, Job::read),
                in.getList(4, SlotRange::read),
                reports,
                in.getList(1, WireReader::getText),
                in.getByte() != 0,
                in.getVar(),
                in.remaining() == 0 ? JointCut.NONE : JointCut.read(in));
    }
}
