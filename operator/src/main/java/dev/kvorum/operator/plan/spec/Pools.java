package dev.kvorum.operator.plan.spec;

import dev.kvorum.crds.spec.Storage;
import dev.kvorum.crds.spec.Zone;
import dev.kvorum.operator.desired.Topology;
import dev.kvorum.operator.desired.Topology.Place;
import dev.kvorum.operator.desired.ZoneSettings;
import dev.kvorum.operator.node.BootstrapDocument.Node;
import dev.kvorum.operator.observe.Observed;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What holds for a pool: an entry of {@code spec.zones}, with its StatefulSet. A {@link Place} and the label {@code
 * kvorum.dev/zone} name the pool. Nodes report its zone, which several pools may share. A pool that has left the spec
 * is known from its stored settings.
 */
public final class Pools {

    private static final Pattern POOL_AND_ORDINAL = Pattern.compile("(.+)-([0-9]{1,4})");

    private Pools() {}

    /** The pool's entry in the spec; empty if it is leaving. */
    public static Optional<Zone> asked(Observed seen, String pool) {
        return seen.spec().zones().stream()
                .filter(entry -> entry.name().equals(pool))
                .findFirst();
    }

    private static Optional<Zone> stored(Observed seen, String pool) {
        return seen.zoneSettings(pool).filter(settings -> settings.names(pool)).map(settings -> settings.zone(pool));
    }

    /** The failure domain of the pool's nodes. */
    public static String zoneOf(Observed seen, String pool) {
        return asked(seen, pool).or(() -> stored(seen, pool)).map(Zone::domain).orElse(pool);
    }

    /** The number of failure domains over which these nodes are spread. */
    public static int zonesOf(Observed seen, Topology nodes) {
        return (int) nodes.zones().stream()
                .map(pool -> zoneOf(seen, pool.zone()))
                .distinct()
                .count();
    }

    /** Pool and ordinal of a member. Empty if it is not named like a pod: a person has added it outside Kubernetes. */
    public static Optional<Place> placeOf(Observed seen, Node member) {
        String prefix = seen.cluster().statefulSet("");
        return Optional.of(member.name())
                .filter(name -> name.startsWith(prefix))
                .map(name -> POOL_AND_ORDINAL.matcher(name.substring(prefix.length())))
                .filter(Matcher::matches)
                .map(parts -> new Place(parts.group(1), Integer.parseInt(parts.group(2))))
                .filter(place -> place.zone().equals(member.zone())
                        || exists(seen, place.zone())
                        || zoneOf(seen, place.zone()).equals(member.zone()));
    }

    /**
     * The weight that the pool's nodes are to have. Empty if the pool never had a {@code nodeWeight}: then a weight
     * that was given through the admin API stays.
     */
    public static Optional<Integer> nodeWeight(Observed seen, Zone pool) {
        return Optional.ofNullable(pool.nodeWeight())
                .or(() -> stored(seen, pool.name()).map(Zone::nodeWeight).map(former -> 1));
    }

    /** Whether the pool has yet to be made. Stored settings are then of another, or of a former one of its name. */
    public static boolean isNew(Observed seen, String pool) {
        return !exists(seen, pool) || stored(seen, pool).isEmpty();
    }

    private static boolean exists(Observed seen, String pool) {
        return seen.statefulSet(pool).isPresent()
                || seen.claims().stream().anyMatch(claim -> claim.place().zone().equals(pool) && !claim.isRetired());
    }

    /** These settings with the pool's own volumes. The class is that of its StatefulSet, where it cannot change. */
    public static ZoneSettings withOwnVolume(Observed seen, String pool, ZoneSettings settings) {
        Storage common = seen.spec().storage();
        ZoneSettings own = asked(seen, pool)
                .map(entry -> settings.withVolume(
                        isNew(seen, pool) ? entry.sizeOr(common.size()) : settings.volumeSize(),
                        entry.storageClassOr(common.storageClassName())))
                .orElse(settings);
        return seen.statefulSet(pool)
                .flatMap(set -> set.getSpec().getVolumeClaimTemplates().stream().findFirst())
                .map(claim -> own.withVolume(own.volumeSize(), claim.getSpec().getStorageClassName()))
                .orElse(own);
    }

    /**
     * Refuses another zone or storage class for a pool that still runs. The API server cannot see that if one edit
     * removes the pool, and the next brings its name back.
     */
    static List<String> broken(Observed seen) {
        String common = seen.spec().storage().storageClassName();
        return seen.spec().zones().stream()
                .filter(pool -> seen.statefulSet(pool.name()).isPresent())
                .filter(pool -> stored(seen, pool.name())
                        .filter(runs -> !runs.domain().equals(pool.domain())
                                || !Objects.equals(runs.storageClassOr(common), pool.storageClassOr(common)))
                        .isPresent())
                .map(pool -> "spec.zones gives " + pool.name() + " another inZone or storage class than its nodes have;"
                        + " give the new pool another name")
                .toList();
    }
}
