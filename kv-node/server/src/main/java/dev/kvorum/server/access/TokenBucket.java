package dev.kvorum.server.access;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The rate limit of one user on this node. It holds the tokens of one second. All loops share it without a lock,
 * because its whole state is one number: the time up to which the tokens are spent.
 */
final class TokenBucket {

    private static final long MS_NS = 1_000_000;
    private static final long SECOND_NS = 1_000 * MS_NS;

    /** One huge command must not stop its user for hours. */
    private static final long MAX_DEBT_NS = 10 * SECOND_NS;

    private final long perSecond;
    private final long tokenNs;
    private final AtomicLong spentUntilNs = new AtomicLong(Long.MIN_VALUE);

    TokenBucket(long perSecond) {
        this.perSecond = perSecond;
        this.tokenNs = SECOND_NS / perSecond;
    }

    long perSecond() {
        return perSecond;
    }

    /** Returns the milliseconds until the next token is due, and takes it if they are at most {@code patienceMs}. */
    long take(long nowMs, long patienceMs) {
        while (true) {
            long before = spentUntilNs.get();
            long after = spend(before, 1, nowMs);
            long waitMs = Math.max(0, Math.ceilDiv(after, MS_NS) - nowMs);
            if (waitMs > patienceMs || spentUntilNs.compareAndSet(before, after)) {
                return waitMs;
            }
        }
    }

    /** Takes tokens whether or not they are there. Later requests wait for them. */
    void charge(int tokens, long nowMs) {
        spentUntilNs.updateAndGet(before -> Math.min(spend(before, tokens, nowMs), nowMs * MS_NS + MAX_DEBT_NS));
    }

    private long spend(long untilNs, int tokens, long nowMs) {
        return Math.max(untilNs, nowMs * MS_NS - SECOND_NS) + tokens * tokenNs;
    }
}
