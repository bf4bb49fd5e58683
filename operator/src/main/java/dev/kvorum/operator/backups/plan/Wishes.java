package dev.kvorum.operator.backups.plan;

import dev.kvorum.crds.backup.KVRestoreSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The KVBackups and KVRestores of one cluster. A kind is empty while it is not known, which differs from none. */
public record Wishes(Optional<List<JobRequest>> backups, Optional<List<JobRequest>> restores) {

    /** Those that have not ended. Restores come first, so that {@code latest} is not a backup of the mistake. */
    public List<JobRequest> open() {
        return Stream.concat(restores.stream(), backups.stream())
                .flatMap(kind ->
                        kind.stream().filter(wish -> !wish.hasEnded()).sorted(Comparator.comparing(JobRequest::made)))
                .toList();
    }

    /** The buckets that KVRestores write beside those that they read. */
    public Optional<Set<String>> restoreTargets() {
        return restores.map(all -> all.stream()
                .map(wish -> (KVRestoreSpec) wish.resource().getSpec())
                .flatMap(spec -> Stream.ofNullable(spec.into()).filter(into -> !into.equals(spec.bucket())))
                .collect(Collectors.toSet()));
    }
}
