package dev.kvorum.core.shard;

import dev.kvorum.core.ring.NodeId;
import java.util.TreeMap;

/**
 * The cluster's clock as this node sees it. The node compares its own wall clock with those that other nodes report,
 * and follows the one that is furthest ahead.
 *
 * <p>Clients that use no contexts are shown the write with the latest timestamp. Suppose each home (write coordinator)
 * used only its own clock. One home dies and leaves a write on its disk. The next home, whose clock is behind,
 * acknowledges a newer write. When the first node returns, clients would be shown its older write. A value could also
 * expire at once on a node whose clock is ahead. So all nodes follow the same clock, and keep following the last report
 * of a node that is gone.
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

    /** Takes note of this node's own wall clock. */
    public void own(long nowMs, long wallMs) {
        ownMs = wallMs - nowMs;
        findAhead();
    }

    /**
     * Takes note of a peer's wall clock. The report took some time to arrive, so the peer's clock shows slightly more
     * by now.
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

    /** What the cluster's clock shows, in milliseconds since 1970. */
    long clusterMs(long nowMs) {
        return nowMs + ownMs + aheadMs;
    }
}
