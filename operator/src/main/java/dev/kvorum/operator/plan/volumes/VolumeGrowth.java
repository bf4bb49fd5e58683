package dev.kvorum.operator.plan.volumes;

import dev.kvorum.operator.desired.Topology;
import dev.kvorum.operator.desired.ZoneSettings;
import dev.kvorum.operator.observe.ClaimSize;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.health.Others;
import dev.kvorum.operator.plan.step.Action;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.PodRef;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.step.Step;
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
        this.pools = seen.spec().zones().stream()
                .map(pool -> PoolVolumes.of(seen, running, pool))
                .toList();
    }

    /**
     * Raises the size of the claims that each StatefulSet makes. It waits until the pool's volumes have that size, so
     * one that the storage refuses can be taken back.
     */
    public SortedMap<String, ZoneSettings> sized(SortedMap<String, ZoneSettings> zoneSettings) {
        var sized = new TreeMap<>(zoneSettings);
        for (PoolVolumes pool : pools) {
            long bytes = seen.statefulSet(pool.name())
                    .map(set -> Math.max(Remake.claimBytes(set), pool.hasGrown() ? pool.inForceBytes() : 0))
                    .orElse(pool.inForceBytes());
            sized.computeIfPresent(
                    pool.name(),
                    (_, settings) -> ClaimSize.parse(settings.volumeSize()) < bytes
                            ? settings.withVolume(ClaimSize.text(bytes), settings.storageClassName())
                            : settings);
        }
        return sized;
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
                        .map(pool -> "the StatefulSet of " + pool.name() + " is made anew"));
        Stream<String> larger = pools.stream()
                .filter(pool -> pool.autoGrow().isEmpty() && pool.inForceBytes() > pool.specBytes())
                .map(pool -> pool.name() + " keeps " + ClaimSize.text(pool.inForceBytes()));
        return Stream.of(
                        say(
                                ConditionType.DEGRADED,
                                Reason.VOLUME_CANNOT_GROW,
                                "volumes cannot grow; mend the cause, take the size back, "
                                        + "or add a pool and remove the old one: ",
                                pools.stream().flatMap(pool -> pool.obstacle(now).stream())),
                        say(ConditionType.PROGRESSING, Reason.VOLUMES_GROWING, "volumes grow: ", growing),
                        say(ConditionType.UPDATE_AVAILABLE, Reason.VOLUMES_LARGER, "no volume can shrink: ", larger))
                .flatMap(Optional::stream)
                .toList();
    }

    private boolean isRemade(PoolVolumes pool) {
        return seen.formerSets().containsKey(pool.name())
                || seen.statefulSet(pool.name())
                        .filter(set -> pool.hasGrown() && Remake.claimBytes(set) < pool.inForceBytes())
                        .isPresent();
    }

    private static Optional<Finding> say(ConditionType type, Reason reason, String start, Stream<String> parts) {
        return parts.reduce((some, next) -> some + "; " + next).map(all -> new Finding(type, reason, start + all));
    }
}
