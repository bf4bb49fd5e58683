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

    /** The claims of the KVRestores that have begun in a cluster, as far as it still lists them. */
    public static List<RestoreClaim> begunIn(Jobs jobs) {
        return jobs.all().stream()
                .filter(job -> job.beganAtMs() != 0)
                .flatMap(job -> of(job.order()).stream())
                .toList();
    }

    /** A missing record proves nothing about a lost cluster, whose store may have been full or read-only. */
    public enum Doubt {
        NONE,
        MAY_HAVE_RUN
    }
}
