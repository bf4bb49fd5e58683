package dev.kvorum.operator.plan.volumes;

import dev.kvorum.operator.autoscale.DiskUse;
import dev.kvorum.operator.observe.ClaimSeen;
import dev.kvorum.operator.observe.ClaimSize;
import dev.kvorum.operator.observe.GrowthNote;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.step.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A bound claim, with its pod and its node's last report of the disk.
 *
 * @param hasFailed whether the driver refuses or ignores the claim's request for a larger volume
 */
record Volume(ClaimSeen claim, Optional<PodSeen> pod, Optional<DiskUse> disk, boolean hasFailed) {

    /** How long one pool keeps the next waiting. The volumes of a zone that is down may never answer. */
    private static final Duration TURN = Duration.ofMinutes(2);

    private static final Duration ASK_AGAIN = Duration.ofMinutes(5);

    /** A kubelet that can enlarge a mounted file system does so within two minutes. */
    private static final Duration KUBELET_PATIENCE = Duration.ofMinutes(5);

    private static final Duration DRIVER_PATIENCE = Duration.ofMinutes(15);

    /** A file system keeps some of its volume for itself, but offers at least this share. */
    private static final int LEAST_USABLE_PERCENT = 85;

    static Volume of(Observed seen, ClaimSeen claim, Instant now) {
        String pod = seen.cluster().pod(claim.place().zone(), claim.place().ordinal());
        return new Volume(
                claim,
                seen.pod(pod),
                Optional.ofNullable(seen.advice().disks().get(pod)),
                hasFailed(claim.size(), now));
    }

    /** A refused attempt to lower the request has replaced the note that showed its age. */
    private static boolean hasFailed(ClaimSize size, Instant now) {
        boolean isIgnored = size.note()
                .filter(note -> note.refusal().isEmpty()
                        ? note.wantedBytes() == size.askedBytes() && note.at().isBefore(now.minus(DRIVER_PATIENCE))
                        : note.wantedBytes() < size.askedBytes())
                .isPresent();
        return size.isGrowing()
                && size.pendingSince().isEmpty()
                && (size.error().isPresent() || isIgnored);
    }

    /** The size that the volume has, or is about to get. */
    long bytes() {
        return hasFailed ? size().gotBytes() : size().bytes();
    }

    /** Whether a failed request is unwanted but stays, because Kubernetes lowers none to the capacity or below. */
    boolean keepsFailedRequest(long bytes) {
        return hasFailed && bytes <= size().gotBytes();
    }

    private boolean needsRequest(long bytes) {
        return bytes() < bytes && size().askedBytes() != bytes;
    }

    ClaimSize size() {
        return claim.size();
    }

    /** Whether the volume has this size, although its file system may not. */
    boolean has(long bytes) {
        return size().gotBytes() >= bytes
                || (size().askedBytes() >= bytes && size().pendingSince().isPresent());
    }

    boolean holdsTurn(Instant now) {
        return !has(size().askedBytes())
                && size().error().isEmpty()
                && size().note()
                        .filter(note -> note.at().isAfter(now.minus(TURN)))
                        .isPresent();
    }

    /** Whether the node reports a disk from before the last growth, so that its fullness says nothing. */
    boolean lags() {
        if (hasFailed) {
            return false;
        }
        long formerBytes = size().note()
                .filter(note -> note.refusal().isEmpty())
                .map(GrowthNote::formerBytes)
                .orElse(0L);
        long asked = size().askedBytes();
        long leastBytes = Math.min(asked, Math.max(formerBytes + 1, asked / 100 * LEAST_USABLE_PERCENT));
        return disk.filter(use ->
                        size().isGrowing() || use.claimBytes() != size().bytes() || use.volumeBytes() < leastBytes)
                .isPresent();
    }

    Optional<Action> request(long bytes, Instant now) {
        boolean isDue = needsRequest(bytes)
                && refusal(bytes)
                        .filter(note -> note.at().isAfter(now.minus(ASK_AGAIN)))
                        .isEmpty();
        long formerBytes = disk.map(DiskUse::volumeBytes).orElse(0L);
        return isDue
                ? Optional.of(new Action.Grow(claim, new GrowthNote(now, bytes, formerBytes, "")))
                : Optional.empty();
    }

    private Optional<GrowthNote> refusal(long bytes) {
        return size().note().filter(note -> !note.refusal().isEmpty() && note.wantedBytes() == bytes);
    }

    /** Whether the file system waits for a new mount. A pod that was made since then has already tried that. */
    boolean needsRestart(Instant now) {
        return size().isGrowing()
                && size().pendingSince()
                        .filter(since -> since.isBefore(now.minus(KUBELET_PATIENCE)))
                        .flatMap(since -> pod.filter(old -> !old.terminating())
                                .map(PodSeen::made)
                                .filter(made -> !made.isAfter(since)))
                        .isPresent();
    }

    /** Why the volume does not get this size. */
    Optional<String> obstacle(long bytes, Instant now) {
        if (keepsFailedRequest(bytes)) {
            return Optional.empty();
        }
        if (needsRequest(bytes)) {
            return refusal(bytes).map(GrowthNote::refusal);
        }
        Instant longAgo = now.minus(DRIVER_PATIENCE);
        Optional<Instant> askedAt = size().note()
                .filter(note -> note.wantedBytes() == size().askedBytes())
                .map(GrowthNote::at);
        boolean isLate = askedAt.map(longAgo::isAfter).orElse(!size().isGrowing());
        if (!has(size().askedBytes())) {
            return size().error()
                    .or(() -> Optional.of("the storage driver has not expanded it")
                            .filter(_ -> isLate));
        }
        boolean isMounted = pod.map(PodSeen::made).filter(longAgo::isAfter).isPresent();
        return isLate && isMounted && (size().isGrowing() || lags()) && !needsRestart(now)
                ? size().error().or(() -> Optional.of("its file system has not been expanded"))
                : Optional.empty();
    }
}
