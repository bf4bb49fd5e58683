package dev.kvorum.core.backup.catalogue;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Which backup a manifest describes, and where it comes from.
 *
 * @param sequence grows with each backup of the cluster, so that a wrong clock cannot reorder them
 * @param parent the id of the backup of the same cluster that it builds on; null if it is full
 * @param ancestors the ids of the clusters from whose backups this cluster descends
 * @param partial whether a range was taken from too few replicas to keep the promise
 */
public record Heading(
        BackupRef ref,
        String name,
        long sequence,
        long beganMs,
        @Nullable String parent,
        List<String> ancestors,
        int featureLevel,
        boolean partial) {

    public Heading {
        ancestors = List.copyOf(ancestors);
    }

    public Optional<BackupRef> parentRef() {
        return Optional.ofNullable(parent).map(id -> new BackupRef(ref.clusterId(), id));
    }
}
