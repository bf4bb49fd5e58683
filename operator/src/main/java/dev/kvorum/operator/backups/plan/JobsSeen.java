package dev.kvorum.operator.backups.plan;

import dev.kvorum.crds.backup.JobStatus;
import dev.kvorum.operator.node.jobs.JobOrder;
import dev.kvorum.operator.node.jobs.JobReport;
import dev.kvorum.operator.node.jobs.JobsReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.spec.Identity;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.store.Stores;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The jobs of a cluster at one moment, and what follows from them for its KVBackups and KVRestores.
 *
 * @param report empty if the authority's leader gave none
 * @param obstacle why no job is asked for now
 */
public record JobsSeen(Optional<JobsReport> report, Optional<Remark> obstacle, Wishes wishes, Instant now) {

    public static final Remark SILENT = new Remark(
            Reason.AUTHORITY_SILENT, "waiting for the nodes to be ready and to elect a metadata leader (authority)");
    public static final Remark TOO_OLD =
            new Remark(Reason.NODES_TOO_OLD, "the nodes are too old for backups; update spec.image");

    public static final Remark SURVEYING =
            new Remark(Reason.STORE_AWAITED, "the nodes are checking the prefix for backups of other clusters");
    private static final Remark LOST =
            new Remark(Reason.JOB_LOST, "the cluster no longer knows the job, which may have run partly or completely");

    /** Each look at a running job writes its status, so long jobs are looked at seldom. */
    private static final long SLOWEST_LOOK_SECONDS = 20;

    /** The first obstacle, for a valid spec. {@code ofAuthority} is why its leader cannot take a job. */
    public static Optional<Remark> obstacle(Observed seen, Optional<Remark> ofAuthority) {
        var stores = new Stores(seen);
        List<String> awaited = stores.awaited();
        String lack = "these nodes do not have the backup store's settings or mount yet: " + String.join(", ", awaited);
        return when(seen.spec().backup() == null, Reason.STORE_MISCONFIGURED, "the KVCluster has no spec.backup")
                .or(() -> stores.backupProblem().map(why -> new Remark(Reason.STORE_MISCONFIGURED, why)))
                .or(() -> when(seen.spec().paused(), Reason.PAUSED_BY_SPEC, "the KVCluster is paused"))
                .or(() -> when(seen.spec().asleep(), Reason.ASLEEP, "the KVCluster is asleep"))
                .or(() -> when(
                        Identity.of(seen) instanceof Identity.Mixture,
                        Reason.FOREIGN_VOLUMES,
                        "the volumes hold data of different clusters"))
                .or(() -> ofAuthority)
                .or(() -> when(
                        seen.pods().stream().anyMatch(pod -> pod.answer().lacksKeys()),
                        Reason.NODES_TOO_OLD,
                        "some pods do not mount the keys; they will after the next change that restarts them"))
                .or(() -> when(!awaited.isEmpty(), Reason.STORE_AWAITED, lack));
    }

    static Optional<Remark> when(boolean holds, Reason reason, String message) {
        return holds ? Optional.of(new Remark(reason, message)) : Optional.empty();
    }

    /** The status that an open wish is to have. Empty if its job is to be asked for now. */
    public Optional<JobStatus> statusOf(JobRequest wish) {
        return report.flatMap(jobs -> jobs.named(JobRequest.jobName(wish.resource())))
                .map(job -> wish.showing(withBlocker(job), now))
                .or(() -> obstacle.map(why -> wish.heldUp(why, now)))
                .or(() -> wish.isAccepted() ? Optional.of(unknown(wish)) : Optional.empty());
    }

    /** Nodes of 0.4.0 do not say what a job waits for. */
    private JobReport withBlocker(JobReport job) {
        return unended()
                .filter(other -> other.state() == JobStatus.Phase.RUNNING
                        && !other.kind().equals("restore"))
                .filter(_ -> job.state() == JobStatus.Phase.WAITING && job.cause() == null)
                .map(other -> "it is queued behind %s %s; kvorum backup cancel %2$s ends that"
                        .formatted(other.kind(), other.id()))
                .map(why -> job.in(JobStatus.Phase.WAITING, new JobReport.Cause("queued", why), null))
                .findFirst()
                .orElse(job);
    }

    /** A leader that has just lost or won its office may lack the newest job, so one look is not enough. */
    private JobStatus unknown(JobRequest wish) {
        JobStatus doubted = wish.heldUp(LOST, now);
        return wish.status().equals(Optional.of(doubted)) ? wish.in(JobStatus.Phase.FAILED, LOST, now) : doubted;
    }

    /** The orders that end the restores whose KVRestores were deleted. */
    public List<JobOrder> cancellations() {
        return unended()
                .filter(this::isAbandoned)
                .<JobOrder>map(job -> new JobOrder.Cancel(job.id()))
                .toList();
    }

    private boolean isAbandoned(JobReport job) {
        return String.valueOf(job.name()).startsWith(JobRequest.OF_RESTORES)
                && wishes.restores()
                        .filter(all -> all.stream()
                                .map(JobRequest::resource)
                                .map(JobRequest::jobName)
                                .noneMatch(job::isNamed))
                        .isPresent();
    }

    Stream<JobReport> unended() {
        return report.stream().flatMap(all -> all.jobs().stream()).filter(job -> !job.hasEnded());
    }

    /** The time until the jobs should be looked at again; empty if none is under way. */
    public Optional<Duration> lookAgain() {
        return unended()
                .map(job -> Math.min(
                        Duration.between(job.began(), now).abs().toSeconds() / 4,
                        job.secondsLeft() == null || job.cause() != null ? Long.MAX_VALUE : job.secondsLeft()))
                .min(Comparator.naturalOrder())
                .map(seconds -> Duration.ofSeconds(Math.clamp(seconds, 1, SLOWEST_LOOK_SECONDS)));
    }
}
