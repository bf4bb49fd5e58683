package dev.kvorum.operator.fake;

import dev.kvorum.operator.node.JobAdmin;
import dev.kvorum.operator.node.NodeAdmin;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.jobs.JobOrder;
import dev.kvorum.operator.node.jobs.JobReport;
import dev.kvorum.operator.node.jobs.JobsReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The authority's record of jobs. A job runs until a test ends it. */
public final class FakeJobs implements JobAdmin {

    private final Supplier<Instant> clock;
    private final List<JobOrder> accepted = new ArrayList<>();
    private final List<JobReport> jobs = new ArrayList<>();
    private Optional<NodeAdminException> refusal = Optional.empty();
    private boolean isOld;

    public @Nullable List<JobsReport.OtherCluster> others;
    public boolean isSurveying;
    public boolean isQueuing;
    public @Nullable String note;
    public @Nullable String point;

    FakeJobs(Supplier<Instant> clock) {
        this.clock = clock;
    }

    @Override
    public Optional<JobsReport> jobs(NodeAdmin.Door door) {
        return isOld
                ? Optional.empty()
                : Optional.of(new JobsReport(
                        jobs,
                        last("backup", "completed"),
                        last("rehearsal", "completed|failed"),
                        last("rehearsal", "completed"),
                        others,
                        isSurveying));
    }

    private @Nullable JobReport last(String kind, String phases) {
        return jobs.reversed().stream()
                .filter(job -> job.kind().equals(kind) && job.phase().matches(phases))
                .findFirst()
                .orElse(null);
    }

    @Override
    public JobReport submit(NodeAdmin.Door door, long session, JobOrder order) {
        if (refusal.isPresent()) {
            throw refusal.get();
        }
        return switch (order) {
            case JobOrder.Take take -> begin(order, "backup", take.name());
            case JobOrder.Rehearse rehearse -> begin(order, "rehearsal", rehearse.name());
            case JobOrder.Restore restore -> begin(order, "restore", restore.name());
            case JobOrder.Cancel(String id) -> {
                accepted.add(order);
                jobs.replaceAll(job -> job.id().equals(id) ? changed(job, "failed", "cancelled") : job);
                yield jobs.getLast();
            }
        };
    }

    private JobReport begin(JobOrder order, String kind, String name) {
        return jobs.stream().filter(job -> name.equals(job.name())).findAny().orElseGet(() -> {
            accepted.add(order);
            String id = "job-" + accepted.size();
            long nowMs = clock.get().toEpochMilli();
            jobs.add(
                    isQueuing
                            ? new JobReport(id, kind, name, "waiting", id, nowMs, null, 0, 0, null, null, null, null)
                            : new JobReport(
                                    id, kind, name, "running", id, nowMs, nowMs, 10, 100, 9L, null, null, null));
            return jobs.getLast();
        });
    }

    /** As the nodes do for their change log. */
    public void beginOwnBackup() {
        begin(new JobOrder.Take("change-log/0", false), "backup", "change-log/0");
    }

    /** Gives all running jobs this phase, and a cause with this code. */
    public void become(String phase, @Nullable String code) {
        jobs.replaceAll(job -> job.hasEnded() ? job : changed(job, phase, code));
    }

    private JobReport changed(JobReport job, String phase, @Nullable String code) {
        JobReport.Cause cause = code == null ? null : new JobReport.Cause(code, "at 0000-1023.sst");
        long atMs = job.askedAtMs();
        return new JobReport(
                job.id(),
                job.kind(),
                job.name(),
                phase,
                job.backup(),
                atMs,
                job.beganAtMs(),
                20,
                200,
                null,
                cause,
                note,
                point);
    }

    /** The orders that had an effect. */
    public List<JobOrder> accepted() {
        return List.copyOf(accepted);
    }

    public void forgetAll() {
        jobs.clear();
    }

    public void refuse(@Nullable String code) {
        refusal = Optional.ofNullable(code).map(why -> new NodeAdminException(why, 409, why));
    }

    public void refuseField(String field) {
        refusal = Optional.of(new NodeAdminException(field + " is not a known field", 400, "bad_request"));
    }

    public void beTooOld() {
        isOld = true;
    }
}
