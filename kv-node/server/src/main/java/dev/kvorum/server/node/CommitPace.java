package dev.kvorum.server.node;

import dev.kvorum.storage.commit.CommitStats;

/**
 * Measures how long synced writes to the disk take at present. Each call of {@link #look} compares the store's commit
 * counters with their values at the previous call.
 */
final class CommitPace {

    private long syncs;
    private long syncNanos;
    private long commits;
    private long stuckSinceMs = -1;
    private long averageMs;

    /**
     * Samples the store's commit counters, to update the average sync time and to notice a stalled disk. Called about
     * once a second.
     */
    void look(CommitStats stats, long queuedBytes, long nowMs) {
        long more = stats.syncs() - syncs;
        averageMs = more == 0 ? 0 : (stats.syncNanosSum() - syncNanos) / more / 1_000_000;
        boolean stuck = queuedBytes > 0 && stats.commits() == commits;
        stuckSinceMs = stuck && stuckSinceMs >= 0 ? stuckSinceMs : stuck ? nowMs : -1;
        syncs = stats.syncs();
        syncNanos = stats.syncNanosSum();
        commits = stats.commits();
    }

    /**
     * The current disk latency: the average time of a sync between the last two calls of {@link #look}. If queued
     * writes have waited longer than that without any commit, returns that waiting time instead.
     */
    long ms(long nowMs) {
        return Math.max(averageMs, stuckSinceMs < 0 ? 0 : nowMs - stuckSinceMs);
    }
}
