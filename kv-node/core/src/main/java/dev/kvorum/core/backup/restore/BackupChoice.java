package dev.kvorum.core.backup.restore;

import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.Summary;
import dev.kvorum.core.ring.Checks;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Says from which backup a new cluster is to be founded.
 *
 * @param backup an id, or {@link Catalogue#LATEST}
 * @param beforeMs if present, the latest backup counts that began before this time
 */
public record BackupChoice(String backup, OptionalLong beforeMs, IfNone ifNone) {

    /** What happens if the store has no backup at all. */
    public enum IfNone {
        FAIL,
        EMPTY
    }

    public BackupChoice {
        boolean isLatest = backup.equals(Catalogue.LATEST);
        Checks.require(isLatest || BackupRef.isId(backup), "backup", backup, "use latest or the id of a backup");
        Checks.require(isLatest || beforeMs.isEmpty(), "backup", backup, "before goes only with latest");
    }

    /**
     * The chosen backup; empty if the cluster begins without data. Otherwise throws a {@code BackupFailure}. Whoever
     * names an id knows that there is a backup, so an empty store is then the wrong one.
     */
    public Optional<BackupRef> in(Catalogue catalogue, String clusterName) {
        if (ifNone == IfNone.EMPTY && catalogue.isEmpty() && backup.equals(Catalogue.LATEST)) {
            return Optional.empty();
        }
        Summary found = backup.equals(Catalogue.LATEST)
                ? catalogue.latestFor(clusterName, beforeMs)
                : catalogue.findFor(clusterName, backup);
        return Optional.of(found.ref());
    }
}
