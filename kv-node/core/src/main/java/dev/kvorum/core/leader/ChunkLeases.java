package dev.kvorum.core.leader;

import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.ring.Key;
import java.util.Collection;
import java.util.LinkedHashMap;

/**
 * The chunks that one leader must not delete yet, because a write has returned their string to a client that is still
 * reading. That client's node renews one lease for all chunks of a revision.
 */
final class ChunkLeases {
    static final int LEASE_MS = 30_000;
    static final Failed LEASED = Failed.notApplied(ErrorCode.OVERLOADED, "a client may still be reading the chunks");

    private final LaneState here;

    /** By revision, in the order in which they expire. */
    private final LinkedHashMap<Long, Long> untilMs = new LinkedHashMap<>(0);

    private long allUntilMs;

    ChunkLeases(LaneState here) {
        this.here = here;
    }

    void renew(long revision) {
        untilMs.putLast(revision, here.nowMs() + LEASE_MS);
    }

    /** Gives the clients' nodes time to ask for leases that this leader cannot know of. */
    void leaseAll() {
        allUntilMs = here.nowMs() + LEASE_MS;
    }

    /** Whether the request for this key deletes an orphan list too early. */
    boolean forbid(Key requested, Collection<Key> changed) {
        return Orphans.pageOf(requested) != null && changed.stream().anyMatch(this::isLeased);
    }

    private boolean isLeased(Key key) {
        PageId id = Orphans.pageOf(key);
        return id != null && id.isChunk() && (here.nowMs() < allUntilMs || untilMs.containsKey(id.revision()));
    }

    void onTick() {
        while (!untilMs.isEmpty() && untilMs.firstEntry().getValue() <= here.nowMs()) {
            untilMs.pollFirstEntry();
        }
    }
}
