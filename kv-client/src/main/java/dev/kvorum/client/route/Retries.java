package dev.kvorum.client.route;

import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.error.Outcome;
import java.util.SplittableRandom;

/**
 * Decides whether and when a failed attempt is repeated. A budget limits retries to a tenth of the requests, beyond a
 * burst of 100. Without it, clients would multiply the load on a cluster that is overloaded already.
 */
final class Retries {

    static final long NEVER = Long.MAX_VALUE;
    static final int RESERVE = 100;

    private static final int REQUESTS_PER_RETRY = 10;

    private final SplittableRandom random = new SplittableRandom();
    private int credit = RESERVE * REQUESTS_PER_RETRY;

    void onRequest() {
        credit = Math.min(credit + 1, RESERVE * REQUESTS_PER_RETRY);
    }

    /** The time of the next attempt, or {@link #NEVER}. */
    long dueMs(KvorumException failure, long nowMs, long deadlineMs) {
        if (failure.outcome() == Outcome.UNKNOWN) {
            return NEVER;
        }
        ErrorCode code = failure.code();
        if (code == ErrorCode.UNREACHABLE || code == ErrorCode.CONNECTION_LOST || code.shutsOut()) {
            // Not charged to the retry budget: one broken connection fails many requests, and they retry elsewhere.
            return nowMs;
        }
        int waitMs = Math.max(0, failure.retryAfterMs());
        // The random part keeps requests that were refused together from returning together.
        long dueMs = nowMs + waitMs + random.nextInt(waitMs / 2 + 1);
        boolean temporary = waitMs > 0 || code == ErrorCode.TIMEOUT;
        if (!temporary || dueMs >= deadlineMs || credit < REQUESTS_PER_RETRY) {
            return NEVER;
        }
        credit -= REQUESTS_PER_RETRY;
        return dueMs;
    }
}
