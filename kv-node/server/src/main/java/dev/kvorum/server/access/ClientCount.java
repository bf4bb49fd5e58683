package dev.kvorum.server.access;

import java.util.TreeMap;

/**
 * Counts the connections of one kind that are open, or were closed in the last ten seconds. Without the latter, a
 * client that connects for each request would go unseen. Written by one loop, and read by any thread.
 */
final class ClientCount {

    static final long RECENT_MS = 10_000;

    private final TreeMap<Long, Integer> closedBySecond = new TreeMap<>();
    private volatile int count;

    void onClosed(long nowMs) {
        closedBySecond.merge(Math.floorDiv(nowMs, 1_000), 1, Integer::sum);
    }

    void publish(int open, long nowMs) {
        closedBySecond.headMap(Math.floorDiv(nowMs - RECENT_MS, 1_000)).clear();
        count = open
                + closedBySecond.values().stream().mapToInt(Integer::intValue).sum();
    }

    int count() {
        return count;
    }
}
