package dev.kvorum.core.node;

/**
 * Estimates how long the frames of one link (connection between nodes) were in transit, although the clocks of the two
 * nodes do not agree. The smallest recent difference between receiving and sending time counts as no delay; what a
 * frame took beyond that is its age. The clocks only have to run at about the same speed. The smallest difference is
 * forgotten after one to two minutes, so that drift does not add up.
 */
final class LinkAge {

    private static final long WINDOW_MS = 60_000;

    private long windowFromMs;
    private long least = Long.MAX_VALUE;
    private long leastBefore = Long.MAX_VALUE;

    /**
     * How many milliseconds a frame was in transit, by this estimate.
     *
     * @param sentMs the sender's monotonic clock
     * @param nowMs the receiver's monotonic clock
     */
    long ageMs(long sentMs, long nowMs) {
        if (least == Long.MAX_VALUE || nowMs - windowFromMs >= WINDOW_MS) {
            leastBefore = least;
            least = Long.MAX_VALUE;
            windowFromMs = nowMs;
        }
        long apart = nowMs - sentMs;
        least = Math.min(least, apart);
        return apart - Math.min(least, leastBefore);
    }
}
