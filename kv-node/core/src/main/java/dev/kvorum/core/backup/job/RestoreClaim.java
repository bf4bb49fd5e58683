package dev.kvorum.core.backup.job;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A KVRestore's right to run. It is recorded in the store, which outlives both the list of jobs and the cluster, so a
 * manifest that is applied again cannot write old data over newer.
 *
 * @param manifest the KVRestore's name and the digest of its spec
 * @param uid tells the objects apart that were made of that manifest
 */
public record RestoreClaim(String manifest, String uid) {

    private static final Pattern OF_OPERATOR = Pattern.compile("kvrestore/([^/]+)/([^/:]+)(:\\p{XDigit}+)");

    /** Empty unless the operator has ordered the restore, for a KVRestore whose name was not generated. */
    public static Optional<RestoreClaim> of(JobOrder order) {
        return Optional.of(OF_OPERATOR.matcher(order.name()))
                .filter(name -> order.kind() == JobOrder.Kind.RESTORE && name.matches())
                .map(name -> new RestoreClaim(name.group(1) + name.group(3), name.group(2)));
    }

    /**
     * The claims of the KVRestores that have begun in a cluster.
     *
     * @param areAll false if the list of jobs has lost some, or has one of an operator that made no digest
     */
    public record Known(List<RestoreClaim> claims, boolean areAll) {

        public static Known in(Jobs jobs) {
            List<JobOrder> begun = jobs.all().stream()
                    .filter(job -> job.kind() == JobOrder.Kind.RESTORE && job.beganAtMs() != 0)
                    .map(Job::order)
                    .toList();
            return new Known(
                    begun.stream()
                            .map(RestoreClaim::of)
                            .flatMap(Optional::stream)
                            .toList(),
                    jobs.ended() == jobs.all().size() - jobs.unended().size()
                            && begun.stream().noneMatch(order -> order.name().matches("kvrestore/[^:]*")));
        }
    }
}
