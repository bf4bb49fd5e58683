package dev.kvorum.core.request;

/**
 * When an event loop has last stalled, as the gaps between its ticks show. Only the loop's thread ticks; any may ask.
 * Before the first tick there are no stalls.
 */
public final class LoopStalls {

    /** After a stall of this length, a node also gives up its homes. */
    public static final int MIN_MS = 400;

    /** For so long after a stall, the loop still learns of closes that happened during it, and its requests wait. */
    static final int AFTERMATH_MS = 2_000;

    /** The first tick after a stall may come before the loop has read any socket. */
    private static final int TICKS_BEHIND = 2;

    /** A socket that has been silent for so long has no backlog left at the client's host either. */
    private static final int SILENCE_MS = 50;

    static final long NEVER = Long.MIN_VALUE / 2;

    private volatile long tickedMs = NEVER;
    private volatile long tickedBeforeMs = NEVER;
    private volatile long fromMs = NEVER;
    private volatile long toMs = NEVER;
    private volatile int ticksBehind;

    public void onTick(long nowMs) {
        boolean hasStalled = isStalled(nowMs);
        if (hasStalled) {
            fromMs = tickedMs - toMs < AFTERMATH_MS ? fromMs : tickedMs;
            toMs = nowMs;
        }
        // A further stall does not begin the count again, or a loop that is always late would never write.
        ticksBehind = ticksBehind > 0 ? ticksBehind - 1 : hasStalled ? TICKS_BEHIND : 0;
        tickedBeforeMs = tickedMs;
        tickedMs = nowMs;
    }

    /** Whether the loop's sockets may hold what has arrived during a stall. */
    boolean isBehind(long nowMs) {
        return isStalled(nowMs) || ticksBehind > 0;
    }

    /** Whether a socket that was last read at this time has no backlog. Only a turn between two ticks shows that. */
    boolean isSilenceSince(long readMs) {
        return tickedBeforeMs - readMs >= SILENCE_MS;
    }

    /** Whether a connection with these times has waited for the loop, and has closed meanwhile or soon after. */
    boolean hasOutlasted(long openedMs, long closedMs, long nowMs) {
        long lastMs = tickedMs;
        if (lastMs != NEVER && nowMs - lastMs >= MIN_MS && closedMs >= lastMs) {
            return true;
        }
        return openedMs <= toMs && closedMs >= fromMs && closedMs - toMs < AFTERMATH_MS;
    }

    boolean hasStalledSince(long sinceMs, long nowMs) {
        return isStalled(nowMs) || (toMs != NEVER && sinceMs <= toMs);
    }

    private boolean isStalled(long nowMs) {
        long lastMs = tickedMs;
        return lastMs != NEVER && nowMs - lastMs >= MIN_MS;
    }
}
