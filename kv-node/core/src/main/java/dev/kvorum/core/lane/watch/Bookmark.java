package dev.kvorum.core.lane.watch;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Hlc;
import org.jspecify.annotations.Nullable;

/**
 * How far a watch has come in one shard. The leader keeps nothing for a single watch, so a poll can be repeated.
 *
 * @param after the watch has each key that was last changed at or before this revision; 0 if it has no keys
 * @param cursor at most {@code after}, and before the expiry of each value whose deletion is still to come. A sweep may
 *     remove such a value without a tombstone, which then shows as a horizon above the cursor
 * @param feedId the leader's feed with which the watch goes on; 0 for none
 * @param scan null unless the watch is in the middle of a scan
 */
public record Bookmark(
        long after, long cursor, long feedId, @Nullable Scanning scan) {
    /**
     * A scan that has begun.
     *
     * @param flushed the time of the flush before it
     * @param cursor what the cursor will be after it, by the expiries seen so far
     * @param reached the last key that was read; null at the start
     */
    public record Scanning(
            long flushed, long cursor, @Nullable Key reached) {}

    public static Bookmark at(long cursor) {
        return new Bookmark(cursor, cursor, 0, null);
    }

    public Bookmark scanningAfter(long flushed, long nextFeedId) {
        return new Bookmark(after, cursor, nextFeedId, new Scanning(flushed, flushed, null));
    }

    /** Whether a sweep up to this horizon may have removed a key that the watch still takes for present. */
    public boolean isBehind(long horizonMs) {
        return after > 0 && horizonMs > Hlc.millis(cursor);
    }
}
