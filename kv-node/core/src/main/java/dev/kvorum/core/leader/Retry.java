package dev.kvorum.core.leader;

/** When an unanswered message is sent again. The waits grow, so that a slow replica does not get ever more work. */
final class Retry {
    private static final int FIRST_MS = 100;
    private static final int LONGEST_MS = 800;

    private long sentMs;
    private int waitMs = FIRST_MS;

    void begin(long nowMs) {
        sentMs = nowMs;
        waitMs = FIRST_MS;
    }

    /** Whether the wait is over. If so, the next one begins. */
    boolean fires(long nowMs) {
        if (nowMs - sentMs < waitMs) {
            return false;
        }
        sentMs = nowMs;
        waitMs = Math.min(LONGEST_MS, 2 * waitMs);
        return true;
    }
}
