package dev.kvorum.operator.node.jobs;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@code GET /admin/v1/jobs}.
 *
 * @param jobs those that have not ended and the latest that have, oldest first
 * @param lastRehearsal the last rehearsal that ended
 * @param lastRehearsed the last one that passed
 * @param otherClusters those with backups under the same prefix; null if the node has not read the store, or is too old
 * @param surveying whether the node is looking for them for the first time
 */
public record JobsReport(
        List<JobReport> jobs,
        @Nullable JobReport lastCompleted,
        @Nullable JobReport lastRehearsal,
        @Nullable JobReport lastRehearsed,
        @Nullable List<OtherCluster> otherClusters,
        boolean surveying) {

    public JobsReport {
        jobs = List.copyOf(jobs);
    }

    public Stream<JobReport> ofKind(String kind) {
        return jobs.stream().filter(job -> job.kind().equals(kind));
    }

    public Optional<JobReport> named(String name) {
        return Stream.concat(jobs.stream(), Stream.ofNullable(lastCompleted))
                .filter(job -> job.isNamed(name))
                .findFirst();
    }

    /** A cluster, with the id of its newest backup. */
    public record OtherCluster(String clusterId, @Nullable String clusterName, String id) {}
}
