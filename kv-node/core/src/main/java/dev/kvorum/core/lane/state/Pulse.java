package dev.kvorum.core.lane.state;

import dev.kvorum.core.ring.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the lanes of one node share: their open intervals of the change log, when each last ticked, and when any of them
 * last heard each peer. By those times they take turns to probe. May be used from any thread. A race can lose a report
 * of a peer, which only causes further probes.
 */
public final class Pulse {

    static final long NEVER = Long.MIN_VALUE / 2;

    private static final class Moment {
        volatile long ms = NEVER;
    }

    private static final class Interval {
        volatile long open;
    }

    private final Moment[] ticks;

    /** Of the change log. Only its own lane raises each. */
    private final Interval[] intervals;

    private volatile boolean hasIntervals;

    /** Replaced for each new peer, and never changed. */
    private volatile Map<NodeId, Moment> heard = new HashMap<>();

    public Pulse(int lanes) {
        ticks = Stream.generate(Moment::new).limit(lanes).toArray(Moment[]::new);
        intervals = Stream.generate(Interval::new).limit(lanes).toArray(Interval[]::new);
    }

    void onOpened(int lane, long interval) {
        intervals[lane].open = interval;
        hasIntervals = true;
    }

    /** The latest interval that any lane has opened. Unlike a report, it is never lost. */
    long openInterval() {
        long latest = 0;
        for (int lane = 0; hasIntervals && lane < intervals.length; lane++) {
            latest = Math.max(latest, intervals[lane].open);
        }
        return latest;
    }

    void onTick(int lane, long nowMs) {
        ticks[lane].ms = nowMs;
    }

    /** The time since the lane's last tick; 0 before its first. */
    long sinceTickMs(int lane, long nowMs) {
        long tickedMs = ticks[lane].ms;
        return tickedMs == NEVER ? 0 : nowMs - tickedMs;
    }

    void onHeard(NodeId node, long nowMs) {
        Moment last = heard.get(node);
        if (last == null) {
            last = new Moment();
            Map<NodeId, Moment> more = new HashMap<>(heard);
            more.put(node, last);
            heard = more;
        }
        last.ms = nowMs;
    }

    long heardMs(NodeId node) {
        Moment last = heard.get(node);
        return last == null ? NEVER : last.ms;
    }
}
