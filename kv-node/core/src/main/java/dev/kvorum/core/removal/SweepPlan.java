package dev.kvorum.core.removal;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides when one shard is swept next. A sweep reads the whole shard, so the shard then rests for a time that grows
 * with the bytes that stayed. The rest ends early once the dead keys are a quarter as large as those. So dead keys are
 * bounded at any rate of writes, and an early sweep reads at most five times what was written for it.
 */
final class SweepPlan {
    private static final int FIRST_PATIENCE_MS = 5_000;
    private static final int MAX_PATIENCE_MS = 1_200_000;

    /** The rest is 1 ms for this many bytes that stayed, which is half a minute per megabyte. */
    private static final int BYTES_PER_REST_MS = 32;

    /**
     * Before the fence, a replica may compare the whole shard with each other one. So a sweep is patient once more for
     * each such part of the shard.
     */
    private static final int BYTES_PER_PATIENCE = 8 << 20;

    private static final int STAYED_PER_DEAD = 4;

    /** Fewer dead bytes do not end a rest, because each sweep also costs messages and syncs on all replicas. */
    private static final int WORTH_A_SWEEP_BYTES = 256 << 10;

    private Deaths deaths = new Deaths();

    /** While a sweep runs: the deaths that are left if it succeeds. */
    private @Nullable Deaths left;

    /** Whether the shard may have dead keys of which this node knows nothing, because no sweep has seen all of it. */
    private boolean isUnread = true;

    private long sweptBytes;
    private long stayedBytes;
    private long begunMs = Long.MIN_VALUE;
    private long restsUntilMs;
    private long retriesFromMs = Long.MIN_VALUE;
    private long hurriesFromMs = Long.MIN_VALUE;
    private int patienceMs = FIRST_PATIENCE_MS;

    @Nullable
    Obstacle lastFailure;

    /** How far a wrong clock has left the time of the shard's leader ahead; 0 unless that is far. */
    long shardLeadMs;

    SweepPlan(long restsUntilMs) {
        this.restsUntilMs = restsUntilMs;
    }

    /** Notes the write of a key that is dead from {@code deathMs} on. */
    void onWritten(long deathMs, long bytes, long horizonMs) {
        deaths.add(deathMs, bytes, horizonMs);
        onLeft(deathMs, bytes, horizonMs);
    }

    /** Notes a key that the running sweep leaves on the disk, and that is dead from {@code deathMs} on. */
    void onLeft(long deathMs, long bytes, long horizonMs) {
        if (left != null) {
            left.add(deathMs, bytes, horizonMs);
        }
    }

    boolean mayHaveDead(long horizonMs) {
        return isUnread || deaths.firstMs() <= horizonMs;
    }

    boolean hasRested(long nowMs, long horizonMs) {
        long worthBytes = Math.max(WORTH_A_SWEEP_BYTES, stayedBytes / STAYED_PER_DEAD);
        return nowMs >= restsUntilMs || (nowMs >= retriesFromMs && deaths.dueBytes(horizonMs) >= worthBytes);
    }

    long dueBytes(long horizonMs) {
        return deaths.dueBytes(horizonMs);
    }

    /** Whether a full disk may end the rest. Such sweeps take at most half of the time. */
    boolean mayHurry(long nowMs) {
        return nowMs >= Math.max(retriesFromMs, hurriesFromMs);
    }

    /** When the last sweep began. Of the shards that have rested, the one with the earliest time is next. */
    long begunMs() {
        return begunMs;
    }

    /** The earliest known death of a key that is still on the disk; {@link Long#MAX_VALUE} if there is none. */
    long oldestDeathMs() {
        return deaths.firstMs();
    }

    /** How long the running sweep waits for an answer. */
    long patienceMs() {
        return patienceMs * (1 + (stayedBytes + sweptBytes) / BYTES_PER_PATIENCE);
    }

    void onBegun(long nowMs, long horizonMs) {
        begunMs = nowMs;
        sweptBytes = deaths.dueBytes(horizonMs);
        left = new Deaths();
    }

    void onDone(long nowMs, long stayed, long leastRestMs) {
        lastFailure = null;
        patienceMs = Math.max(FIRST_PATIENCE_MS, patienceMs / 4 * 3);
        isUnread = false;
        hurriesFromMs = nowMs + Math.max(FIRST_PATIENCE_MS, nowMs - begunMs);
        stayedBytes = stayed;
        deaths = Objects.requireNonNull(left);
        left = null;
        restsUntilMs = nowMs + Math.max(leastRestMs, stayed / BYTES_PER_REST_MS);
    }

    /** Doubles the timeout, or a replica that is slow to fetch missed writes would make every attempt fail. */
    void onTimedOut() {
        patienceMs = Math.min(MAX_PATIENCE_MS, 2 * patienceMs);
    }

    /** The dead keys stay due. Attempts that keep failing take at most half of the time. */
    void onAborted(long nowMs, long stayed, long leastRestMs) {
        left = null;
        retriesFromMs = nowMs + Math.max(FIRST_PATIENCE_MS, nowMs - begunMs);
        restsUntilMs = nowMs + Math.max(leastRestMs, stayed / BYTES_PER_REST_MS);
    }
}
