package dev.kvorum.operator.plan.restore;

import dev.kvorum.crds.backup.Restore;
import dev.kvorum.crds.backup.Store;
import dev.kvorum.crds.status.KVClusterStatus;
import dev.kvorum.keys.backup.Times;
import dev.kvorum.operator.desired.Stamp;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.BootstrapDocument.Origin;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.health.Served;
import dev.kvorum.operator.plan.spec.Identity;
import dev.kvorum.operator.plan.spec.RestoreTimes;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Reason;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether volumes that hold a cluster have the data that {@code spec.restore} asks for. The PVCs are marked with
 * the choice from which they were loaded, because they outlive the KVCluster and its bootstrap document.
 */
public record RestoreCheck(Observed seen) {

    /** The mark of volumes that have met a {@code spec.restore}, but were not loaded from one. */
    private static final String NOT_RESTORED = "none";

    private static final String BLOCKED = "spec.restore was not applied, because the PVCs already hold a cluster. To"
            + " replace its data, delete the KVCluster and its nodes' PVCs, and apply it again. To keep its data,"
            + " remove spec.restore, or set it to {backup: latest, ifNone: Empty}";

    /** Why the cluster is not ready, if it has other data than the spec asks for. */
    public Optional<String> obstacle() {
        Restore wish = seen.spec().restore();
        return wish != null && Identity.of(seen) instanceof Identity.Known(String id) && isBlocked(wish, id)
                ? Optional.of(BLOCKED)
                : Optional.empty();
    }

    /** What the PVCs are to be marked with. The first mark stays. */
    public @Nullable String mark() {
        Restore wish = seen.spec().restore();
        if (marked().isPresent() || wish == null || obstacle().isPresent()) {
            return marked().orElse(null);
        }
        return isNewest(wish) && loaded().isEmpty() ? NOT_RESTORED : hash(wish);
    }

    /** The backup from which this KVCluster was bootstrapped, if it still fits the spec. */
    public Optional<Origin> loaded() {
        Restore wish = seen.spec().restore();
        return seen.document().map(BootstrapDocument::origin).filter(origin -> wish != null && fits(origin, wish));
    }

    private boolean isBlocked(Restore wish, String clusterId) {
        KVClusterStatus status = seen.status();
        boolean isOwn = clusterId.equals(seen.cluster().uid());
        boolean isFirstSight = status == null || status.clusterId() == null;
        boolean wasBlocked = Served.is(status, ConditionType.RESTORED, Reason.RESTORE_BLOCKED);
        if (marked().equals(Optional.of(hash(wish)))) {
            return false;
        }
        if (isNewest(wish)) {
            // Retained volumes may be those of a cluster that began empty by mistake.
            boolean wasRestored = wish.store() == null
                    && marked().filter(mark -> !mark.equals(NOT_RESTORED)).isPresent();
            return wish.ifNone() == Restore.IfNone.FAIL && !isOwn && !wasRestored && (isFirstSight || wasBlocked);
        }
        if (marked().isPresent() || wasBlocked) {
            return true;
        }
        // Older operators wrote no marks, and a cluster that they have left ready stays so.
        boolean wasAccepted = isFirstSight ? isOwn : Served.is(status, ConditionType.RESTORED, Reason.RESTORE_SKIPPED);
        return !wasAccepted && loaded().isEmpty();
    }

    private Optional<String> marked() {
        return seen.claims().stream()
                .flatMap(claim -> Stream.ofNullable(claim.restore()))
                .findFirst();
    }

    private static boolean isNewest(Restore wish) {
        return wish.backup().equals(Restore.LATEST)
                && wish.clusterId() == null
                && wish.before() == null
                && (wish.at() == null || wish.at().strip().equalsIgnoreCase(Restore.LATEST));
    }

    /** Leaves out how the store is reached, because new credentials do not change what was loaded. */
    private static String hash(Restore wish) {
        Optional<Store> store = Optional.ofNullable(wish.store());
        return Stamp.hash(Arrays.asList(
                wish.backup(),
                wish.at(),
                wish.before(),
                wish.clusterId(),
                store.map(Store::s3).map(Store.S3::bucket).orElse(null),
                store.map(Store::claimName).orElse(null),
                store.map(Store::prefix).orElse(null)));
    }

    private static boolean fits(Origin origin, Restore wish) {
        try {
            return (wish.clusterId() == null || origin.lineage().getLast().equals(wish.clusterId()))
                    && (wish.before() == null || origin.point() == null)
                    && new RestoreTimes(wish)
                            .at()
                            .map(time -> origin.point() != null
                                    && !Instant.parse(origin.point()).isAfter(time))
                            .orElseGet(() ->
                                    List.of(Restore.LATEST, origin.backup()).contains(wish.backup()));
        } catch (Times.Invalid reportedAsInvalidSpec) {
            return false;
        }
    }
}
