package dev.kvorum.core.backup.catalogue;

import java.util.List;

/**
 * What the store shows of a cluster's life beside its backups.
 *
 * @param loggedUntilMs the time of the last manifest of its change log; 0 without one
 * @param hasChanges whether that log has any file. A young cluster may have all its data there
 * @param outlived the ids of the clusters whose backups it has seen under the prefix while it ran
 */
public record Activity(long loggedUntilMs, boolean hasChanges, List<String> outlived) {

    static final Activity NONE = new Activity(0, false, List.of());
}
