package dev.kvorum.operator.plan;

import dev.kvorum.operator.desired.Topology;
import dev.kvorum.operator.desired.Topology.Place;
import dev.kvorum.operator.desired.Topology.ZoneSize;
import dev.kvorum.operator.desired.ZoneSettings;
import dev.kvorum.operator.observe.ClaimSeen;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.observe.PodSeen.Life;
import dev.kvorum.operator.plan.health.Others;
import dev.kvorum.operator.plan.spec.Identity;
import dev.kvorum.operator.plan.spec.Pools;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides from which settings the pods of each zone are made. While the cluster holds no data, these are the settings
 * of the spec.
 *
 * <p>Once it holds data, a changed template goes to one zone first. The next zone follows when all nodes of the first
 * zone run from the template and serve. So a template with which no node can work takes down one zone and not the
 * cluster. If all nodes go down at the same moment, each comes back from the template with which it ran.
 *
 * <p>If only a newer version of the operator would make pods differently, nothing restarts. The difference takes effect
 * with the next change of the spec that restarts nodes.
 */
final class Rollout {

    private final Observed seen;
    private final Topology running;
    private final ZoneSettings wanted;
    private final Set<String> live;

    private Rollout(Observed seen, Topology running, ZoneSettings wanted, Set<String> live) {
        this.seen = seen;
        this.running = running;
        this.wanted = wanted;
        this.live = live;
    }

    /**
     * The settings from which the pods of each zone are to be made now, by zone. In a cluster with data, at most one
     * more zone gets a changed pod template per call.
     *
     * @param live names of the settings that nodes accept without a restart
     */
    static SortedMap<String, ZoneSettings> zoneSettings(
            Observed seen, Identity identity, Topology running, ZoneSettings wanted, Set<String> live) {
        var rollout = new Rollout(seen, running, wanted, live);
        List<String> zones = running.zones().stream().map(ZoneSize::zone).toList();
        List<String> turn = switch (identity) {
            case Identity.Fresh _ -> zones;
            case Identity.Known _ ->
                rollout.next(zones)
                        .map(next -> rollout.withNeighbours(next, zones))
                        .orElse(List.of());
            case Identity.Mixture _ -> List.of();
        };
        var zoneSettings = new TreeMap<String, ZoneSettings>();
        for (String zone : zones) {
            ZoneSettings pods = turn.contains(zone) ? rollout.asked(zone) : rollout.lasting(zone);
            zoneSettings.put(zone, Pools.withOwnVolume(seen, zone, pods));
        }
        return zoneSettings;
    }

    /** The pools of one zone take a changed template together. */
    private List<String> withNeighbours(String next, List<String> pools) {
        return pools.stream()
                .filter(pool -> pool.equals(next) || (shareZone(pool, next) && isWaiting(pool)))
                .toList();
    }

    private boolean shareZone(String pool, String other) {
        return Pools.zoneOf(seen, pool).equals(Pools.zoneOf(seen, other));
    }

    /**
     * Whether no node of the zone ever ran from the pod template that the zone's StatefulSet has now. A rolling update
     * treats such a zone as down, and takes a corrected template there first.
     */
    static boolean neverRan(Observed seen, String zone) {
        List<PodSeen> pods = pods(seen, zone).toList();
        // Each volume claim records the pod settings with which its node last started. Without that record, a node may
        // have run unnoticed from the present pod template, unless all of the zone's pods are unable to start.
        return hasNotRun(seen, zone)
                && (hasMarks(seen, zone)
                        || (!pods.isEmpty() && pods.stream().allMatch(pod -> pod.life() == Life.STUCK)));
    }

    /**
     * Whether nothing shows that a node of the zone has run from the zone's present pod template. A running pod would
     * show it, and so would a volume claim annotated with the hash of the template's settings. Claims from the
     * operator's first release have no such annotation.
     */
    private static boolean hasNotRun(Observed seen, String zone) {
        return pods(seen, zone).noneMatch(PodSeen::running)
                && seen.zoneSettings(zone)
                        .filter(present -> !marks(seen, zone).contains(Optional.of(present.mark(zone))))
                        .isPresent();
    }

    private static boolean hasMarks(Observed seen, String zone) {
        List<Optional<String>> marks = marks(seen, zone);
        return !marks.isEmpty() && !marks.contains(Optional.<String>empty());
    }

    private static List<Optional<String>> marks(Observed seen, String zone) {
        return seen.claims().stream()
                .filter(claim -> claim.place().zone().equals(zone))
                .map(ClaimSeen::ranAs)
                .map(Optional::ofNullable)
                .toList();
    }

    /**
     * The zone that takes the changed template next. A zone in which no node can run comes first. It need not wait
     * until the other zones are healthy, because its nodes are down anyway. But only one zone at a time tries a
     * template from which no node has run yet.
     */
    private Optional<String> next(List<String> zones) {
        Optional<String> broken = zones.stream()
                .filter(zone -> !hasPodsOf(asked(zone), zone) && cannotRun(zone))
                .findFirst();
        if (broken.isPresent()) {
            return zones.stream().anyMatch(this::isOnTrial) ? Optional.empty() : broken;
        }
        return Stream.of(false, true)
                .flatMap(serves -> zones.stream()
                        .filter(zone -> isWaiting(zone) && pods(seen, zone).allMatch(PodSeen::ready) == serves))
                .filter(this::mayGo)
                .findFirst();
    }

    private boolean cannotRun(String zone) {
        List<PodSeen> pods = pods(seen, zone).toList();
        return neverRan(seen, zone) || (!pods.isEmpty() && pods.stream().allMatch(PodSeen::isBroken));
    }

    /**
     * Whether a rolling update has given this zone the new pod template, but no node has run from it yet. False if a
     * pod of the zone cannot be scheduled, because the zone then cannot show whether the template works.
     */
    private boolean isOnTrial(String zone) {
        return hasPodsOf(asked(zone), zone)
                && hasNotRun(seen, zone)
                && pods(seen, zone).noneMatch(pod -> pod.unscheduled() != null);
    }

    /**
     * Whether a rolling update may now give this zone's StatefulSet the new pod template. All nodes in the other zones
     * must be healthy, and run from the template that their own StatefulSet has now, whether old or new.
     */
    private boolean mayGo(String zone) {
        List<Place> elsewhere = running.places().stream()
                .filter(place -> !shareZone(place.zone(), zone))
                .toList();
        return elsewhere.stream().allMatch(this::isMade)
                && Others.trouble(
                                seen,
                                elsewhere.stream()
                                        .map(place -> seen.cluster().pod(place.zone(), place.ordinal()))
                                        .toList())
                        .isEmpty();
    }

    private boolean isMade(Place place) {
        return seen.pod(seen.cluster().pod(place.zone(), place.ordinal()))
                .flatMap(seen::madeFrom)
                .filter(made ->
                        made.mark(place.zone()).equals(present(place.zone()).mark(place.zone())))
                .isPresent();
    }

    private boolean isWaiting(String zone) {
        return !hasPodsOf(news(zone), zone);
    }

    private boolean hasPodsOf(ZoneSettings other, String zone) {
        return present(zone).mark(zone).equals(other.mark(zone));
    }

    private ZoneSettings present(String zone) {
        return seen.zoneSettings(zone).orElse(wanted);
    }

    /**
     * The pod settings of a zone whose turn in the rolling update has not come. It keeps its present settings, unless
     * the new ones would restart none of its nodes. A newly added zone has no nodes to restart, so it gets the new
     * settings at once.
     */
    private ZoneSettings lasting(String zone) {
        return isWaiting(zone) && !Pools.isNew(seen, zone) ? present(zone) : news(zone);
    }

    private ZoneSettings asked(String zone) {
        return seen.zoneSettings(zone)
                .map(present -> wanted.keeping(present, live))
                .orElse(wanted);
    }

    /**
     * The pod settings that the spec asks for in this zone. Defaults that the operator chose for the zone earlier, such
     * as the image, are kept, so that an update of the operator does not restart nodes.
     */
    private ZoneSettings news(String zone) {
        return seen.zoneSettings(zone)
                .map(present -> asked(zone).decidedAs(present))
                .orElse(wanted);
    }

    private static Stream<PodSeen> pods(Observed seen, String zone) {
        return seen.pods().stream().filter(pod -> pod.place().zone().equals(zone));
    }
}
