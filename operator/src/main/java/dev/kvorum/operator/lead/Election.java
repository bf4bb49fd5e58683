package dev.kvorum.operator.lead;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides, after each read of the Kubernetes Lease, whether this operator takes it, renews it or waits. Times are
 * milliseconds of a monotonic clock of this process.
 *
 * <p>Another operator's Lease counts as expired when this operator has seen no change in it for the whole duration of
 * the Lease. The times written in the Lease are not used, because the clocks of hosts differ. An operator that has lost
 * the Lease never leads again: its process ends.
 */
final class Election {

    /** What this operator has to do with the Lease that was just read. */
    enum Move {
        /** Write the Lease with this operator as its holder: nobody holds it, or the holder stopped renewing it. */
        TAKE,
        /** Renew the Lease: this operator holds it. */
        RENEW,
        /** Do not write the Lease: another operator holds it, or this one has lost it. */
        WAIT
    }

    private final String identity;
    private final Duration renewDeadline;

    private String seenVersion = "";
    private long seenSinceMs;
    private long leadsUntilMs;
    private boolean hasLed;
    private boolean isOver;

    /**
     * Creates the leader election state of one operator.
     *
     * @param renewDeadline how long this operator may lead after a successful renewal, counted from the moment at which
     *     it read the Lease
     */
    Election(String identity, Duration renewDeadline) {
        this.identity = identity;
        this.renewDeadline = renewDeadline;
    }

    /**
     * Decides whether this operator now takes the Lease, renews it, or waits.
     *
     * @param lease the Lease as just read; null if it does not exist
     */
    synchronized Move onRead(long nowMs, @Nullable Lease lease) {
        String holder = holder(lease);
        if (isLost(nowMs)) {
            return Move.WAIT;
        }
        if (holder.equals(identity)) {
            return Move.RENEW;
        }
        if (lease == null || holder.isEmpty()) {
            return Move.TAKE;
        }
        if (hasLed) {
            isOver = true;
            return Move.WAIT;
        }
        return hasRunOut(nowMs, lease) ? Move.TAKE : Move.WAIT;
    }

    private boolean hasRunOut(long nowMs, Lease lease) {
        String version = lease.getMetadata().getResourceVersion();
        if (!version.equals(seenVersion)) {
            seenVersion = version;
            seenSinceMs = nowMs;
        }
        return nowMs - seenSinceMs > lastsMs(lease);
    }

    /**
     * Called when the API server has accepted the write that {@link #onRead} asked for.
     *
     * @param askedMs time at which the Lease was read before this write
     * @return whether this operator begins to lead with this write
     */
    synchronized boolean onWritten(long askedMs) {
        boolean isFirst = !hasLed;
        hasLed = true;
        leadsUntilMs = askedMs + renewDeadline.toMillis();
        return isFirst;
    }

    synchronized boolean leads(long nowMs) {
        return hasLed && !isLost(nowMs);
    }

    /**
     * Whether this operator was the leader and is not any more: another operator took the Lease, or this one could not
     * renew it in time.
     */
    synchronized boolean isLost(long nowMs) {
        return isOver || (hasLed && nowMs >= leadsUntilMs);
    }

    /** Ends the leadership of this operator. Called before the Lease is released. */
    synchronized void resign() {
        isOver = true;
    }

    /** Name of the operator that holds the Lease; empty if none does. */
    static String holder(@Nullable Lease lease) {
        LeaseSpec spec = lease == null ? null : lease.getSpec();
        return spec == null ? "" : Objects.requireNonNullElse(spec.getHolderIdentity(), "");
    }

    private static long lastsMs(Lease lease) {
        Integer seconds = lease.getSpec().getLeaseDurationSeconds();
        return Duration.ofSeconds(seconds == null ? 0 : seconds).toMillis();
    }
}
