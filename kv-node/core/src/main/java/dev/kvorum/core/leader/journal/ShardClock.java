package dev.kvorum.core.leader.journal;

import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.version.Hlc;

/**
 * The time of one shard, from which its leader draws the revisions (rule 9). Values expire by the same time, unless a
 * wrong clock has left it ahead: revisions must rise, while expiry goes back with the cluster's clock.
 */
public final class ShardClock {

    /** A shard that is further behind another goes on from that one's time. */
    private static final int MAX_BEHIND_MS = 100;

    private final LaneState here;
    private final int shard;
    private long time;
    /** The time without what {@link #follow} has added. */
    private long ownTime;

    private long timedMs;
    private long expiryTime;

    ShardClock(LaneState here, int shard) {
        this.here = here;
        this.shard = shard;
        this.timedMs = here.nowMs();
    }

    long time() {
        return time;
    }

    public void reach(long timestamp) {
        if (timestamp > time) {
            time = timestamp;
            ownTime = timestamp;
            timedMs = here.nowMs();
        }
    }

    /**
     * Rule T17: reaches another shard's expiry time. After a small step it waits there for its own. If it ran on at
     * once, two shards would drive each other ahead by the rounding of their clocks.
     */
    public void follow(long timestamp) {
        nextTime();
        expiryTime = Math.max(expiryTime, here.expiryTime(timestamp));
        if (timestamp > Hlc.plus(ownTime, MAX_BEHIND_MS)) {
            reach(timestamp);
        }
        time = Math.max(time, timestamp);
    }

    /**
     * Rule 9: advances the shard's time, and returns it. If a wrong clock has left it ahead, it runs on a little slower
     * than the clock. Were it to stand still, no horizon could pass its tombstones.
     */
    public long nextTime() {
        ownTime += Hlc.plus(0, here.nowMs() - timedMs) / 16 * 15;
        timedMs = here.nowMs();
        ownTime = Hlc.next(here.wallMs(), Math.max(ownTime, here.horizons.leastHlc(shard)));
        time = Math.max(ownTime, time + 1);
        expiryTime = Math.max(here.expiryTime(time), here.expiryTime(expiryTime));
        return time;
    }

    /** Advances the shard's time, and returns the timestamp by which values expire. */
    public long nextExpiryTime() {
        nextTime();
        return expiryTime;
    }

    /** The time by which values expire at the last revision drawn. */
    public long expiryMs() {
        return Hlc.millis(expiryTime);
    }
}
