package dev.kvorum.core.leader.journal;

import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.Feature;
import org.jspecify.annotations.Nullable;

/**
 * Counts what the unpublished changes of one shard take, or those of all shards of a lane, and decides when writes must
 * wait. A patch takes few bytes in the journals, but its whole page in the leader's memory.
 */
final class JournalRoom {

    /** Writes wait beyond these sizes, to which the budget for patches is added. */
    private static final int SHARD_BYTES = 1 << 20;

    private static final int LANE_BYTES = 4 << 20;

    /** A new leader must load each page that has patches, so more of them would prolong a failover. */
    private static final int MAX_PATCH_BYTES = 2 << 20;

    private static final int MAX_REPEATED_BYTES = 256;

    /** No transaction prepares while a lane's intents and decisions are larger. */
    private static final int MAX_RECORD_BYTES = 6 << 20;

    /** An election carries a shard's journal in one frame of 40 MiB, which must also hold the last write. */
    private static final int MAX_RETAINABLE_BYTES = 24 << 20;

    private final LaneState here;
    private final @Nullable JournalRoom lane;
    private long heldBytes;
    private long journalBytes;
    private long recordBytes;
    private long replyBytes;

    /** @param lane null for the room of the lane itself */
    JournalRoom(LaneState here, @Nullable JournalRoom lane) {
        this.here = here;
        this.lane = lane;
    }

    /** The size of the newest unpublished object of each key. */
    long heldBytes() {
        return heldBytes;
    }

    long journalBytes() {
        return journalBytes;
    }

    void count(long moreHeld, long moreInJournal) {
        heldBytes += moreHeld;
        journalBytes += moreInJournal;
        if (lane != null) {
            lane.count(moreHeld, moreInJournal);
        }
    }

    /** The size of the intents and decisions, which the other counts include. */
    long recordBytes() {
        return recordBytes;
    }

    void countRecords(long moreBytes) {
        recordBytes += moreBytes;
        if (lane != null) {
            lane.countRecords(moreBytes);
        }
    }

    /** The room for all records together with the rounds that they retain. */
    long retainableBytes() {
        long bytes = recordBytes + replyBytes;
        return lane == null ? 2 * bytes : Math.max(bytes, Math.min(2 * bytes, MAX_RETAINABLE_BYTES));
    }

    /** The size of the {@link LargeReplies}, which have limits of their own. */
    long replyBytes() {
        return replyBytes;
    }

    void countReplies(long moreBytes) {
        replyBytes += moreBytes;
        if (lane != null) {
            lane.countReplies(moreBytes);
        }
    }

    boolean hasRoomForRecords() {
        return lane != null ? lane.hasRoomForRecords() : recordBytes <= MAX_RECORD_BYTES;
    }

    /** Otherwise changes are staged, so that one large transaction cannot use up the room for its own intents. */
    boolean hasFewRecords() {
        return lane != null ? lane.hasFewRecords() : recordBytes <= MAX_RECORD_BYTES / 4;
    }

    /** Records and the rounds that they retain come on top, because only a further write can end them. */
    boolean hasRoom() {
        long leastBytes = (lane == null ? LANE_BYTES : SHARD_BYTES) + retainableBytes();
        boolean fits = here.table().has(Feature.PARTIAL_ROUNDS)
                ? heldBytes <= leastBytes + pageBytes() && journalBytes <= leastBytes + patchBytes()
                : heldBytes <= leastBytes;
        return fits && (lane == null || lane.hasRoom());
    }

    /** Whether the oldest patched pages must be published before their time, so that their rounds leave the journal. */
    boolean hasTooManyPatches() {
        return lane != null ? lane.hasTooManyPatches() : journalBytes > patchBytes();
    }

    /** Whether some patched pages must be published before their time, to free memory. */
    boolean hasTooManyPages() {
        return lane != null ? lane.hasTooManyPages() : heldBytes > pageBytes();
    }

    /** A round repeats this many bytes of earlier rounds rather than cost each replica a further note. */
    long repeatedBytes() {
        return Math.min(MAX_REPEATED_BYTES, patchBytes());
    }

    private long pageBytes() {
        return here.charges.memory().pageBytes();
    }

    private long patchBytes() {
        return Math.min(MAX_PATCH_BYTES, pageBytes() / 4);
    }
}
