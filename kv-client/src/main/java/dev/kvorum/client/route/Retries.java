package dev.kvorum.client.route;

import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Decides whether and when a failed attempt is repeated. A budget limits retries to a tenth of the requests, beyond a
 * burst of 100. Without it, clients would multiply the load on a cluster that is overloaded already.
 */
final class Retries {

    static final long NEVER = Long.MAX_VALUE;
    static final int RESERVE = 100;

    private static final int REQUESTS_PER_RETRY = 10;
    private static final int FAILOVER_WAIT_MS = 100;
    private static final Set<ErrorCode> OF_FAILOVER =
            Set.of(ErrorCode.QUORUM_UNAVAILABLE, ErrorCode.TIMEOUT, ErrorCode.STARTING, ErrorCode.FENCED);

    private final SplittableRandom random = new SplittableRandom();
    private int credit = RESERVE * REQUESTS_PER_RETRY;

    void onRequest() {
        credit = Math.min(credit + 1, RESERVE * REQUESTS_PER_RETRY);
    }

    /**
     * Like {@link #dueMs}, for a write with an idempotency key. A failover fails all open writes of a node at once,
     * more than the budget holds, so these wait for its end free of charge.
     */
    long dueWithIdMs(KvorumException failure, long nowMs, long deadlineMs) {
        if (!OF_FAILOVER.contains(failure.code())) {
            return dueMs(failure, nowMs, deadlineMs);
        }
        long dueMs = later(nowMs, Math.max(failure.retryAfterMs(), FAILOVER_WAIT_MS));
        return dueMs < deadlineMs ? dueMs : NEVER;
    }

    /** The time of the next attempt of a request that is safe to repeat, or {@link #NEVER}. */
    long dueMs(KvorumException failure, long nowMs, long deadlineMs) {
        ErrorCode code = failure.code();
        if (code == ErrorCode.UNREACHABLE || code == ErrorCode.CONNECTION_LOST || code.shutsOut()) {
            // Not charged to the retry budget: one broken connection fails many requests, and they retry elsewhere.
            return nowMs;
        }
        int waitMs = Math.max(0, failure.retryAfterMs());
        long dueMs = later(nowMs, waitMs);
        boolean temporary = waitMs > 0 || code == ErrorCode.TIMEOUT;
        if (!temporary || dueMs >= deadlineMs || credit < REQUESTS_PER_RETRY) {
            return NEVER;
        }
        credit -= REQUESTS_PER_RETRY;
        return dueMs;
    }

    /** The random part keeps requests that were refused together from returning together. */
    private long later(long nowMs, int waitMs) {
        return nowMs + waitMs + random.nextInt(waitMs / 2 + 1);
    }
}
