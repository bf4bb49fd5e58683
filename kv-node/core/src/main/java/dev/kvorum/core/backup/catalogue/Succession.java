package dev.kvorum.core.backup.catalogue;

import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * Decides which of the clusters under one prefix a new cluster continues. Descent alone does not tell, because a copy
 * for staging descends from production just as its successor does. So names and times count too, and a person decides
 * where they leave a doubt.
 *
 * @param name of the new cluster; may be empty
 * @param activities by the id of their cluster
 */
record Succession(Catalogue all, String name, Map<String, Activity> activities) {
    /** One cluster, with the backup that it offers, and the times of the first and last that the store has of it. */
    private record Writer(
            Summary offer, String name, long firstMs, long lastMs, boolean wasAlwaysEmpty, Activity activity) {
        String id() {
            return offer.ref().clusterId();
        }

        boolean isRestored() {
            return !offer.heading().ancestors().isEmpty();
        }

        boolean descendsFrom(Writer other) {
            return offer.heading().ancestors().contains(other.id());
        }

        boolean follows(Writer other) {
            return !equals(other)
                    && other.lastMs < firstMs
                    && !other.activity.outlived().contains(id());
        }

        /** Begins with the line that chooses this cluster. It names no backup, whose id would leave out the log. */
        String description() {
            return "clusterId: " + id() + " (" + (name.isEmpty() ? "" : name + ", ") + "from "
                    + Instant.ofEpochMilli(firstMs) + " to " + Instant.ofEpochMilli(lastMs) + ", "
                    + offer.contents().keys() + " objects in its last backup)";
        }
    }

    /** Throws {@link BackupFailure} if no backup began before this time, or if the choice is in doubt. */
    Summary latest(OptionalLong beforeMs) {
        List<Writer> writers =
                all.newestOfEach(beforeMs).stream().map(this::writer).toList();
        if (writers.isEmpty()) {
            return all.requireLatest(Optional.empty(), beforeMs, "");
        }
        Writer chosen = choose(writers);
        if (!isOwn(chosen)) {
            requireNoOtherPredecessor(chosen);
        }
        List<String> strangers = writers.stream()
                .filter(each -> isOwn(chosen) && !mayContinue(each, List.of(chosen)))
                .map(Writer::id)
                .toList();
        return all.only(ref -> !strangers.contains(ref.clusterId()))
                .requireLatest(Optional.of(chosen.offer), beforeMs, "");
    }

    /** Describes the newest cluster that was restored from this one and has taken its place. */
    Optional<String> successorOf(String clusterId) {
        List<Writer> writers = all.newestOfEach(OptionalLong.empty()).stream()
                .map(this::writer)
                .toList();
        return writers.stream()
                .filter(former -> former.id().equals(clusterId))
                .flatMap(former -> writers.stream()
                        .filter(later ->
                                later.descendsFrom(former) && later.follows(former) && replaces(later, former)))
                .max(Comparator.comparingLong(Writer::lastMs))
                .map(Writer::description);
    }

    /** The predecessor offers nothing if its backups are too late, partial or unreadable. No stranger stands in. */
    private void requireNoOtherPredecessor(Writer chosen) {
        List<Summary> own = all.backups().stream()
                .filter(each -> !name.isEmpty() && each.clusterName().equals(name))
                .toList();
        if (own.stream().anyMatch(each -> each.heading().ancestors().contains(chosen.id()))) {
            return;
        }
        List<String> ancestors = chosen.offer.heading().ancestors();
        if (chosen.name.isEmpty()) {
            if (own.stream()
                    .anyMatch(each -> each.contents().keys() > 0
                            || each.heading().partial()
                            || ancestors.contains(each.ref().clusterId()))) {
                throw doubt(List.of(chosen));
            }
        } else if (own.isEmpty()) {
            List<String> known = all.backups().stream()
                    .map(each -> each.ref().clusterId())
                    .distinct()
                    .toList();
            all.only(ref -> !known.contains(ref.clusterId())).refuseUnreadable(_ -> true);
        } else {
            throw doubt(List.of(chosen));
        }
    }

    private Writer choose(List<Writer> writers) {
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
        if (left.size() != 1) {
            throw doubt(left.isEmpty() ? writers : left);
        }
        return left.getFirst();
    }

    private static BackupFailure doubt(List<Writer> candidates) {
        return new BackupFailure(
                Code.UNRELATED_CLUSTERS,
                "several clusters have written to this prefix. To restore one with its change log, add its clusterId"
                        + " to spec.restore. Choose from "
                        + candidates.stream()
                                .sorted(Comparator.comparingLong(Writer::lastMs).reversed())
                                .map(Writer::description)
                                .collect(Collectors.joining("; ")));
    }

    private Writer writer(Summary offer) {
        List<Summary> backups = all.of(offer.ref().clusterId()).backups();
        Activity activity = activities.getOrDefault(offer.ref().clusterId(), Activity.NONE);
        return new Writer(
                offer,
                backups.getLast().clusterName(),
                backups.getFirst().heading().beganMs(),
                Math.max(backups.getLast().heading().beganMs(), activity.loggedUntilMs()),
                !activity.hasChanges()
                        && backups.stream().allMatch(each -> each.contents().keys() == 0),
                activity);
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
