package dev.kvorum.operator.backups.plan;

import dev.kvorum.crds.KVBackup;
import dev.kvorum.crds.KVRestore;
import dev.kvorum.crds.backup.JobStatus;
import dev.kvorum.crds.backup.JobStatus.Phase;
import dev.kvorum.crds.backup.KVBackupSpec;
import dev.kvorum.crds.backup.KVRestoreSpec;
import dev.kvorum.crds.backup.Restore;
import dev.kvorum.crds.status.Condition;
import dev.kvorum.keys.backup.KeyNames;
import dev.kvorum.keys.backup.RestoreNote;
import dev.kvorum.keys.backup.Times;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.jobs.JobOrder;
import dev.kvorum.operator.node.jobs.JobReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.spec.Buckets;
import dev.kvorum.operator.plan.spec.UserRedis;
import dev.kvorum.operator.plan.step.Reason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A KVBackup or a KVRestore. Its job is named after its uid, so an operator that crashed before it wrote the status
 * finds the job again. Once the status has the job's id, the job is never asked for again.
 */
public record JobRequest(CustomResource<?, JobStatus> resource, String cluster, JobOrder order) {

    static final String OF_RESTORES = "kvrestore/";

    public static JobRequest of(KVBackup backup) {
        KVBackupSpec spec = backup.getSpec();
        return new JobRequest(backup, spec.cluster(), new JobOrder.Take(jobName(backup), spec.full()));
    }

    public static JobRequest of(KVRestore restore) {
        KVRestoreSpec spec = restore.getSpec();
        var order = new JobOrder.Restore(
                jobName(restore) + Repetition.digest(restore),
                spec.before() == null && spec.at() == null ? spec.backup() : null,
                inUtc(spec.before()),
                inUtc(spec.at()),
                spec.bucket(),
                spec.database(),
                spec.prefix(),
                spec.into(),
                spec.existing().name().toLowerCase(Locale.ROOT));
        return new JobRequest(restore, spec.cluster(), order);
    }

    /** Nodes of 0.3.0 read only RFC 3339. Any text that is no time is left to {@link #objection}. */
    private static @Nullable String inUtc(@Nullable String time) {
        return time == null || problemOf(time).isPresent()
                ? time
                : Times.parse(time).toString();
    }

    private static Optional<String> problemOf(String time) {
        try {
            var _ = Times.parse(time);
            return Optional.empty();
        } catch (Times.Invalid invalid) {
            return Optional.of(String.valueOf(invalid.getMessage()));
        }
    }

    private static Optional<String> timeProblem(KVRestoreSpec spec) {
        return Optional.ofNullable(spec.at())
                .filter(at -> !at.equals(Restore.LATEST))
                .flatMap(JobRequest::problemOf)
                .map(why -> "spec.at " + why)
                .or(() -> Optional.ofNullable(spec.before())
                        .flatMap(JobRequest::problemOf)
                        .map(why -> "spec.before " + why));
    }

    /**
     * The status of a restore that must not be asked for now. The nodes would create a missing bucket like the restored
     * one, which may be of another kind than the KVCluster or a KVUser declares under its name.
     */
    public Optional<JobStatus> objection(Observed seen, Instant now) {
        if (!(resource.getSpec() instanceof KVRestoreSpec spec)) {
            return Optional.empty();
        }
        String into = Objects.requireNonNullElse(spec.into(), spec.bucket());
        if (Buckets.fresh(seen).stream().anyMatch(bucket -> bucket.name().equals(into))) {
            return Optional.of(heldUp(new Remark(Reason.JOB_WAITS, "waits until bucket " + into + " exists"), now));
        }
        boolean isHeld =
                Buckets.statuses(seen).stream().anyMatch(bucket -> bucket.name().equals(into));
        return timeProblem(spec)
                .or(() -> Optional.of("there is no bucket " + into + ", and only a KVUser creates one of such a name;"
                                + " restore into another")
                        .filter(_ -> UserRedis.isName(into) && !isHeld))
                .map(why -> in(Phase.FAILED, new Remark(Reason.JOB_FAILED, why), now));
    }

    static String jobName(HasMetadata resource) {
        ObjectMeta metadata = resource.getMetadata();
        return resource.getSingular() + "/" + metadata.getName() + "/" + metadata.getUid();
    }

    /** Empty until the operator has written one. The CRD's default is Waiting, without a condition. */
    public Optional<JobStatus> status() {
        return Optional.ofNullable(resource.getStatus())
                .filter(status ->
                        status.phase() != Phase.WAITING || !status.conditions().isEmpty());
    }

    public boolean hasEnded() {
        return status().filter(status -> status.phase().isFinal()).isPresent();
    }

    public boolean isAccepted() {
        return status().map(JobStatus::id).isPresent();
    }

    Instant made() {
        return Instant.parse(resource.getMetadata().getCreationTimestamp());
    }

    public JobStatus showing(JobReport reported, Instant now) {
        JobReport job = judged(reported);
        return new JobStatus(
                generation(),
                job.state(),
                job.id(),
                job.backup(),
                job.point(),
                order instanceof JobOrder.Restore restore ? restore.database() : null,
                job.keys(),
                job.bytes(),
                job.secondsLeft(),
                conditions(job.state(), Remark.of(job), now));
    }

    /** Nodes know nothing of {@code spec.merge}, and those of 0.4.0 call a restore completed that left data out. */
    private JobReport judged(JobReport job) {
        String words = job.cause() == null ? job.note() : job.cause().message();
        if (!(resource.getSpec() instanceof KVRestoreSpec spec)
                || words == null
                || (job.state() != Phase.COMPLETED && job.state() != Phase.PARTIAL)) {
            return job;
        }
        var note = new RestoreNote(words);
        if (Boolean.TRUE.equals(spec.merge()) && note.isMerge()) {
            return job.in(Phase.COMPLETED, null, words);
        }
        return note.leavesDataOut() ? job.in(Phase.PARTIAL, new JobReport.Cause("", words), null) : job;
    }

    /** The final status, without the names of keys that an operator of 0.4.0 has written into it. */
    public Optional<JobStatus> redacted() {
        return status().filter(_ -> hasEnded())
                .map(last -> last.withConditions(last.conditions().stream()
                        .map(each -> new Condition(
                                each.type(),
                                each.status(),
                                each.observedGeneration(),
                                each.lastTransitionTime(),
                                each.reason(),
                                KeyNames.removedFrom(each.message())))
                        .toList()));
    }

    public JobStatus heldUp(Remark why, Instant now) {
        return in(status().map(JobStatus::phase).orElse(Phase.WAITING), why, now);
    }

    /**
     * A restore without its bucket or point fails, so that it neither holds up the jobs behind it nor starts by
     * surprise months later.
     */
    public JobStatus refused(NodeAdminException e, Instant now) {
        boolean isTooOld = e.code().equals("nodes_too_old")
                || (e.isMalformed() && String.valueOf(e.getMessage()).matches(".*database is not? .*field.*"));
        if (isTooOld && order instanceof JobOrder.Restore restore && restore.database() != null) {
            String why = "nothing was restored, because spec.database needs nodes of 0.5.0; update spec.image";
            return in(Phase.FAILED, new Remark(Reason.NODES_TOO_OLD, why), now);
        }
        boolean mayPass = !e.isMalformed() && !e.code().matches("bucket_unknown|no_point");
        return in(mayPass ? Phase.WAITING : Phase.FAILED, Remark.of(e), now);
    }

    JobStatus in(Phase phase, Remark why, Instant now) {
        JobStatus last = status().orElseGet(
                        () -> new JobStatus(null, phase, null, null, null, null, null, null, null, List.of()));
        return new JobStatus(
                generation(),
                phase,
                last.id(),
                last.backup(),
                last.point(),
                last.database(),
                last.keys(),
                last.bytes(),
                null,
                conditions(phase, why, now));
    }

    /**
     * Flux and other tools that use kstatus take a resource for healthy unless it is Reconciling or Stalled. Finished
     * is for {@code kubectl wait}, which waits for one condition only.
     */
    private List<Condition> conditions(Phase phase, Remark why, Instant now) {
        List<String> holding = switch (phase) {
            case WAITING, RUNNING -> List.of("Reconciling");
            case COMPLETED -> List.of("Finished");
            case PARTIAL, FAILED -> List.of("Stalled", "Finished");
        };
        return Stream.concat(
                        Stream.of(condition("Complete", phase == Phase.COMPLETED ? "True" : "False", why, now)),
                        holding.stream().map(type -> condition(type, "True", why, now)))
                .toList();
    }

    private Condition condition(String type, String truth, Remark why, Instant now) {
        String since = status().stream()
                .flatMap(last -> last.conditions().stream())
                .filter(last -> last.type().equals(type) && last.status().equals(truth))
                .map(Condition::lastTransitionTime)
                .findFirst()
                .orElseGet(now::toString);
        return new Condition(type, truth, generation(), since, why.reason().word(), why.message());
    }

    private Long generation() {
        return resource.getMetadata().getGeneration();
    }
}
