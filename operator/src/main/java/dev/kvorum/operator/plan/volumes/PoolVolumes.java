package dev.kvorum.operator.plan.volumes;

import dev.kvorum.crds.spec.Storage;
import dev.kvorum.crds.spec.Zone;
import dev.kvorum.operator.desired.Topology;
import dev.kvorum.operator.observe.ClaimSize;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.step.Action;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The volumes of one entry of {@code spec.zones}, which all get the same size. A claim counts once it is bound, because
 * Kubernetes lets no other grow, and only while its pod is to run.
 *
 * @param inForceBytes the most that the spec or one of the claims asks for, not counting failed requests
 */
record PoolVolumes(
        String name, long specBytes, long inForceBytes, List<Volume> volumes, Optional<Storage.AutoGrow> autoGrow) {

    private static final long MIB = 1L << 20;
    private static final long GIB = 1L << 30;

    static PoolVolumes of(Observed seen, Topology running, Zone pool, Instant now) {
        Storage storage = seen.spec().storage();
        List<Volume> volumes = seen.claims().stream()
                .filter(claim -> claim.place().zone().equals(pool.name()) && running.has(claim.place()))
                .filter(claim -> claim.size().gotBytes() > 0)
                .map(claim -> Volume.of(seen, claim, now))
                .toList();
        long specBytes = ClaimSize.parse(pool.sizeOr(storage.size()));
        long inForceBytes = volumes.stream()
                .filter(volume -> !volume.hasFailed())
                .mapToLong(volume -> volume.size().askedBytes())
                .reduce(specBytes, Math::max);
        return new PoolVolumes(pool.name(), specBytes, inForceBytes, volumes, Optional.ofNullable(storage.autoGrow()));
    }

    /** The size that the claims should ask for now. */
    long wantedBytes() {
        if (autoGrow.isEmpty() || isSettling()) {
            return inForceBytes;
        }
        Storage.AutoGrow rule = autoGrow.get();
        return volumes.stream()
                .filter(volume -> volume.disk()
                        .filter(disk -> disk.usedPercent() >= rule.atPercent())
                        .isPresent())
                .mapToLong(volume -> next(volume.bytes(), rule))
                .reduce(inForceBytes, Math::max);
    }

    /** Large volumes get whole GiB, as cloud disks do anyway. */
    private static long next(long bytes, Storage.AutoGrow rule) {
        long unit = bytes < 10 * GIB ? MIB : GIB;
        long units = Math.ceilDiv(Math.ceilDiv(bytes, unit) * (100L + rule.byPercent()), 100);
        return Math.min(units * unit, ClaimSize.parse(rule.maxSize()));
    }

    /** Whether a node that answers has yet to see the size in force. */
    boolean isSettling() {
        return volumes.stream()
                .filter(volume -> volume.disk().isPresent())
                .anyMatch(volume -> volume.bytes() < inForceBytes || volume.lags());
    }

    boolean isBelowMaxSize() {
        return autoGrow.map(rule -> ClaimSize.parse(rule.maxSize()))
                .filter(most -> volumes.stream().allMatch(volume -> volume.bytes() < most))
                .isPresent();
    }

    boolean hasGrown() {
        return !volumes.isEmpty() && volumes.stream().allMatch(volume -> volume.has(inForceBytes));
    }

    /** The size for later claims. A claim whose request failed counts with its capacity, up to the present size. */
    long templateBytes(long presentBytes) {
        return volumes.stream()
                .filter(Volume::hasFailed)
                .mapToLong(volume -> Math.min(presentBytes, volume.bytes()))
                .reduce(inForceBytes, Math::max);
    }

    /** The first failed request that cannot be withdrawn, and the least size that replaces it, for the status. */
    Optional<String> failedRequest() {
        long bytes = wantedBytes();
        return volumes.stream()
                .filter(volume -> volume.keepsFailedRequest(bytes))
                .findFirst()
                .map(volume -> volume.claim().name() + " requests "
                        + ClaimSize.text(volume.size().askedBytes()) + ", and the smallest possible size is "
                        + ClaimSize.text((volume.bytes() / MIB + 1) * MIB));
    }

    boolean holdsTurn(Instant now) {
        return volumes.stream().anyMatch(volume -> volume.holdsTurn(now));
    }

    List<Action> requests(Instant now) {
        long bytes = wantedBytes();
        return volumes.stream()
                .flatMap(volume -> volume.request(bytes, now).stream())
                .toList();
    }

    /** The first volume that cannot grow and why, as text for the status. */
    Optional<String> obstacle(Instant now) {
        long bytes = wantedBytes();
        return volumes.stream()
                .flatMap(volume -> volume.obstacle(bytes, now).map(why -> words(volume, bytes) + ": " + why).stream())
                .findFirst();
    }

    /** The volumes that are on their way, as text for the status. A file system without a pod grows at its mount. */
    Stream<String> growing(Instant now) {
        long bytes = wantedBytes();
        return volumes.stream()
                .filter(volume -> volume.size().gotBytes() < bytes
                        && volume.obstacle(bytes, now).isEmpty())
                .filter(volume -> volume.pod().isPresent() || !volume.has(bytes))
                .map(volume -> words(volume, bytes)
                        + (volume.needsRestart(now) ? " (its pod restarts once all other nodes are healthy)" : ""));
    }

    private static String words(Volume volume, long bytes) {
        return volume.claim().name() + " to " + ClaimSize.text(bytes);
    }
}
