package dev.kvorum.core.backup.catalogue;

import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides which of the clusters under one prefix a new cluster continues. Descent alone does not tell, because a copy
 * for staging descends from production just as its successor does. So names and times count too, and a person decides
 * where they leave a doubt.
 *
 * @param name of the new cluster; may be empty
 */
record Succession(Catalogue all, String name) {
    /** One cluster, with the backup that it offers, and the times of the first and last that the store has of it. */
    private record Writer(Summary offer, String name, long firstMs, long lastMs, boolean wasAlwaysEmpty) {
        boolean isRestored() {
            return !offer.heading().ancestors().isEmpty();
        }

        boolean descendsFrom(Writer other) {
            return offer.heading().ancestors().contains(other.offer.ref().clusterId());
        }

        boolean follows(Writer other) {
            return !equals(other) && other.lastMs < firstMs;
        }
    }

    /** Takes one backup of each cluster. Empty if there is none; throws {@link BackupFailure} if several remain. */
    Optional<Summary> choose(List<Summary> offers) {
        List<Writer> writers = offers.stream().map(this::writer).toList();
        List<Writer> filled = writers.stream()
                .filter(each -> !each.wasAlwaysEmpty
                        || each.isRestored()
                        || writers.stream().anyMatch(other -> other.descendsFrom(each)))
                .toList();
        List<Writer> rivals = filled.isEmpty() ? writers : filled;
        List<Writer> last = rivals.stream()
                .filter(each -> rivals.stream().noneMatch(other -> replaces(other, each)))
                .toList();
        // An empty cluster of this name must not let the data of a stranger in.
        List<Writer> own = (last.stream().anyMatch(this::isOwn) ? last : writers)
                .stream().filter(this::isOwn).toList();
        List<Writer> left = last.stream()
                .filter(each -> own.isEmpty() || mayContinue(each, own))
                .toList();
        if (left.size() != 1 && !offers.isEmpty()) {
            throw new BackupFailure(
                    Code.UNRELATED_CLUSTERS,
                    "several clusters have written to this prefix; name a backup by its id. Their latest are "
                            + (left.isEmpty() ? writers : left)
                                    .stream()
                                            .map(each -> each.offer.description())
                                            .collect(Collectors.joining(", ")));
        }
        return left.stream().map(Writer::offer).findFirst();
    }

    private Writer writer(Summary offer) {
        List<Summary> backups = all.of(offer.ref().clusterId()).backups();
        return new Writer(
                offer,
                backups.getLast().clusterName(),
                backups.getFirst().heading().beganMs(),
                backups.getLast().heading().beganMs(),
                backups.stream().allMatch(each -> each.contents().keys() == 0));
    }

    private boolean isOwn(Writer writer) {
        return !name.isEmpty() && writer.name.equals(name);
    }

    /** A cluster that began empty replaces none, because its manifest may have lacked the restore by mistake. */
    private boolean replaces(Writer later, Writer former) {
        if (!later.name.equals(former.name)) {
            return isOwn(later) && later.descendsFrom(former);
        }
        return later.follows(former) && (later.name.isEmpty() ? later.descendsFrom(former) : later.isRestored());
    }

    /** A descendant with another name may be the same service after a move, unless both have run side by side. */
    private boolean mayContinue(Writer writer, List<Writer> own) {
        return isOwn(writer)
                || writer.name.isEmpty()
                || own.stream().anyMatch(each -> writer.descendsFrom(each) && writer.follows(each));
    }
}
