package dev.kvorum.core.node.link;

/**
 * Estimates how long the frames on a connection between two nodes were in transit, although the nodes' clocks do not
 * agree. The smallest recent difference between receiving and sending time counts as no delay; a frame's age is the
 * amount by which its own difference exceeds that. The clocks only have to run at about the same speed. The smallest
 * difference is forgotten after one to two minutes, so that drift does not add up.
 */
final class LinkAge {

    private static final long WINDOW_MS = 60_000;

    private long windowFromMs;
    private long least = Long.MAX_VALUE;
    private long leastBefore = Long.MAX_VALUE;

    /**
     * Estimates how many milliseconds longer this frame was in transit than the fastest recent one.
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
