package dev.kvorum.core.shard;

import dev.kvorum.core.ring.NodeId;
import java.util.TreeMap;

/**
 * The cluster's clock as this node sees it. The node compares its own wall clock with those that other nodes report,
 * and follows the one that is furthest ahead.
 *
 * <p>Of two concurrent values, a plain read returns the one with the later timestamp. Suppose each node stamped writes
 * with its own clock. A shard's write coordinator dies and leaves a write on its disk. Its successor, whose clock is
 * behind, acknowledges a newer write. When the first node returns, clients would be shown its older write. A value
 * could also expire at once on a node whose clock is ahead. So all nodes follow the same clock, and keep following the
 * last report of a node that is gone.
 */
public final class Clocks {

    /**
     * A peer whose wall clock is more than this ahead of the own one is ignored, because its clock is probably broken.
     * If the other nodes followed it, all values with an expiry time would expire too early.
     */
    public static final int MOST_AHEAD_MS = 60_000;

    /** For each peer: its wall clock minus this node's monotonic clock, taken when the peer's last report arrived. */
    private final TreeMap<NodeId, Long> told = new TreeMap<>();

    private long ownMs;
    private long aheadMs;

    /** Records this node's wall clock, {@code wallMs}, as an offset from its monotonic clock, {@code nowMs}. */
    public void own(long nowMs, long wallMs) {
        ownMs = wallMs - nowMs;
        findAhead();
    }

    /**
     * Records the wall clock that a peer reported. The report's time in transit is ignored, so the peer's clock is
     * slightly underestimated.
     */
    void told(NodeId peer, long nowMs, long wallMs) {
        Long former = told.put(peer, wallMs - nowMs);
        if (former == null || former != wallMs - nowMs) {
            findAhead();
        }
    }

    private void findAhead() {
        aheadMs = 0;
        for (long offsetMs : told.values()) {
            long apartMs = offsetMs - ownMs;
            aheadMs = apartMs <= MOST_AHEAD_MS ? Math.max(aheadMs, apartMs) : aheadMs;
        }
    }

    /** What this node's own wall clock shows, in milliseconds since 1970. */
    long ownMs(long nowMs) {
        return nowMs + ownMs;
    }

    /**
     * The cluster's time in milliseconds since 1970: the furthest ahead of this node's and its peers' plausible wall
     * clocks.
     */
    long clusterMs(long nowMs) {
        return nowMs + ownMs + aheadMs;
    }
}
