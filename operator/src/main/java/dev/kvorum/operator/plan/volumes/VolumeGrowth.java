package dev.kvorum.operator.plan.volumes;

import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.Topology;
import dev.kvorum.operator.desired.ZoneSettings;
import dev.kvorum.operator.observe.ClaimSeen;
import dev.kvorum.operator.observe.ClaimSize;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.health.Others;
import dev.kvorum.operator.plan.spec.Identity;
import dev.kvorum.operator.plan.spec.Pools;
import dev.kvorum.operator.plan.step.Action;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.PodRef;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.step.Step;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Enlarges volume claims, one pool at a time, as the spec or {@code autoGrow} asks. It never waits for the nodes'
 * health, because a full disk is when it is needed. Pools that have left the spec stay as they are.
 */
public final class VolumeGrowth {

    private final Observed seen;
    private final Topology running;
    private final List<PoolVolumes> pools;

    public VolumeGrowth(Observed seen, Topology running) {
        this.seen = seen;
        this.running = running;
        this.pools = keepsSizes() ? List.of() : allPools().toList();
    }

    private boolean keepsSizes() {
        return seen.advice().isSet(ClusterRef.KEEP_VOLUME_SIZES);
    }

    private Stream<PoolVolumes> allPools() {
        return seen.spec().zones().stream()
                .map(pool -> PoolVolumes.of(seen, running, pool, seen.advice().at()));
    }

    /** Sets the size of the claims that each StatefulSet makes. */
    public SortedMap<String, ZoneSettings> sized(SortedMap<String, ZoneSettings> zoneSettings) {
        var sized = new TreeMap<>(zoneSettings);
        for (PoolVolumes pool : pools) {
            sized.computeIfPresent(pool.name(), (_, settings) -> {
                long storedBytes = ClaimSize.parse(settings.volumeSize());
                long bytes = templateBytes(
                        pool,
                        Math.max(
                                storedBytes,
                                seen.statefulSet(pool.name())
                                        .map(Remake::claimBytes)
                                        .orElse(pool.inForceBytes())));
                return bytes == storedBytes
                        ? settings
                        : settings.withVolume(ClaimSize.text(bytes), settings.storageClassName());
            });
        }
        return sized;
    }

    /**
     * The template follows once the pool's volumes have their size, so one that the storage refuses can be taken back.
     * A pool that has lost its volumes keeps its template, because the data need that size again.
     */
    private long templateBytes(PoolVolumes pool, long presentBytes) {
        if (pool.hasGrown()) {
            return pool.templateBytes(presentBytes);
        }
        return pool.volumes().isEmpty() && hasNoMember(pool) ? Math.min(presentBytes, pool.specBytes()) : presentBytes;
    }

    private boolean hasNoMember(PoolVolumes pool) {
        return Identity.of(seen) instanceof Identity.Fresh
                || (seen.leader().isPresent()
                        && seen.ring().orElseThrow().nodes().stream()
                                .flatMap(node -> Pools.placeOf(seen, node).stream())
                                .noneMatch(place -> place.zone().equals(pool.name())));
    }

    /**
     * Deletes pending claims that ask for too much, with their pods, because an unbound claim cannot be changed. This
     * happens while the StatefulSet is away, so that it cannot make them again from its former template.
     */
    public Step removeOversized() {
        List<Action> removals = pools.stream()
                .filter(pool -> seen.formerSets().containsKey(pool.name())
                        && seen.statefulSet(pool.name()).isEmpty())
                .flatMap(pool -> seen.claims().stream()
                        .filter(claim -> claim.place().zone().equals(pool.name()) && isOversized(claim)))
                .flatMap(this::podAndClaim)
                .<Action>map(
                        object -> new Action.Remove(object, Reason.REMOVED, "the pending PVC has an outdated size"))
                .toList();
        return Step.proceed("remove oversized claims", removals);
    }

    private boolean isOversized(ClaimSeen claim) {
        return claim.isBlank()
                && seen.zoneSettings(claim.place().zone())
                        .filter(next -> ClaimSize.parse(next.volumeSize())
                                < claim.size().askedBytes())
                        .isPresent();
    }

    private Stream<HasMetadata> podAndClaim(ClaimSeen claim) {
        return Stream.concat(
                seen.pods().stream()
                        .filter(pod -> pod.place().equals(claim.place()))
                        .map(pod -> PodRef.of(seen.cluster(), pod)),
                Stream.of(claim.reference(seen.cluster())));
    }

    public Step grow(Instant now) {
        List<PoolVolumes> busy =
                pools.stream().filter(pool -> pool.holdsTurn(now)).toList();
        return Step.proceed(
                "grow volumes",
                (busy.isEmpty() ? pools : busy)
                        .stream()
                                .map(pool -> pool.requests(now))
                                .filter(requests -> !requests.isEmpty())
                                .findFirst()
                                .orElse(List.of()));
    }

    /**
     * Evicts one pod whose file system grows only when it is mounted anew. One that serves goes only while all other
     * nodes do well. Moves are not awaited, since they may be waiting for this space.
     */
    public Optional<Step> remount(Instant now) {
        return pools.stream()
                .flatMap(pool -> pool.volumes().stream())
                .filter(volume -> volume.needsRestart(now))
                .flatMap(volume -> volume.pod().stream())
                .filter(pod -> !pod.ready() || Others.trouble(seen, others(pod)).isEmpty())
                .findFirst()
                .map(pod -> PodRef.of(seen.cluster(), pod))
                .map(pod -> Step.proceed("remount a volume", List.of(new Action.Evict(pod, List.of()))));
    }

    private List<String> others(PodSeen pod) {
        return running.pods(seen.cluster()).stream()
                .filter(name -> !name.equals(pod.name()))
                .toList();
    }

    /** Whether full disks are still a matter for {@code autoGrow}, and not for more nodes. */
    public boolean makesRoom(Instant now) {
        return seen.spec().storage().autoGrow() != null
                && !keepsSizes()
                && pools.stream().allMatch(pool -> pool.obstacle(now).isEmpty())
                && (pools.stream().allMatch(PoolVolumes::isBelowMaxSize)
                        || pools.stream()
                                .anyMatch(pool ->
                                        pool.isSettling() || !pool.requests(now).isEmpty()));
    }

    public List<Finding> findings(Instant now) {
        Stream<String> growing = Stream.concat(
                pools.stream().flatMap(pool -> pool.growing(now)),
                pools.stream()
                        .filter(this::isRemade)
                        .map(pool -> "the StatefulSet of " + pool.name() + " is being recreated"));
        Stream<String> larger = pools.stream()
                .filter(pool -> pool.autoGrow().isEmpty() && pool.inForceBytes() > pool.specBytes())
                .map(pool -> pool.name() + " keeps " + ClaimSize.text(pool.inForceBytes()));
        return Stream.of(
                        say(
                                ConditionType.DEGRADED,
                                Reason.VOLUME_CANNOT_GROW,
                                "volumes cannot be expanded; fix the cause,"
                                        + " correct the size, or add a pool and remove the old one: ",
                                pools.stream().flatMap(pool -> pool.obstacle(now).stream())),
                        say(ConditionType.PROGRESSING, Reason.VOLUMES_GROWING, "expanding volumes: ", growing),
                        say(
                                ConditionType.UPDATE_AVAILABLE,
                                Reason.VOLUME_REQUEST_STAYS,
                                "Kubernetes cannot lower a failed expansion request to"
                                        + " the volume's current capacity, so the driver may still"
                                        + " grant it. To replace the request, set storage.size: ",
                                pools.stream().flatMap(pool -> pool.failedRequest().stream())),
                        say(
                                ConditionType.UPDATE_AVAILABLE,
                                Reason.VOLUME_SIZES_KEPT,
                                "remove the annotation " + ClusterRef.KEEP_VOLUME_SIZES + " to let these grow: ",
                                keepsSizes() ? allPools().flatMap(pool -> pool.growing(now)) : Stream.empty()),
                        say(ConditionType.UPDATE_AVAILABLE, Reason.VOLUMES_LARGER, "volumes cannot shrink: ", larger))
                .flatMap(Optional::stream)
                .toList();
    }

    private boolean isRemade(PoolVolumes pool) {
        return seen.formerSets().containsKey(pool.name())
                || seen.statefulSet(pool.name())
                        .map(Remake::claimBytes)
                        .filter(bytes -> templateBytes(pool, bytes) != bytes)
                        .isPresent();
    }

    private static Optional<Finding> say(ConditionType type, Reason reason, String start, Stream<String> parts) {
        return parts.reduce((some, next) -> some + "; " + next).map(all -> new Finding(type, reason, start + all));
    }
}
