package dev.kvorum.core.lane;

import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.lane.log.LogNews;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Renewal;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The effects of a lane, which the shell carries out. */
public sealed interface ReplicationEffect {

    /**
     * Send the message to the node, at most once and in order. If it cannot be sent it is dropped, and nobody is told.
     */
    record Send(NodeId to, ReplicationMessage message) implements ReplicationEffect {}

    /** Answer the client request that came with {@link ReplicationInput.Submit} and this id. */
    record Reply(long requestId, ClientReply reply) implements ReplicationEffect {}

    /**
     * Carry out a request of this lane like a client's, in whichever lane, and answer with {@link
     * ReplicationInput.Replied}. {@code LaneLoop} does that, so shells ignore this effect.
     */
    record Request(long id, ClientRequest request) implements ReplicationEffect {}

    /** The client request with this id may take so much longer. Only the event loop at which it arrived cares. */
    record Prolonged(long requestId, int moreMs) implements ReplicationEffect {}

    /** Answer the question that came with {@link ReplicationInput.AskLeader} and this id. */
    record LeaderAnswered(long requestId, WatchMessage.Answer answer) implements ReplicationEffect {}

    /**
     * Write this object to the disk under the key. Objects must be written in the order in which they are emitted, so
     * once a later one is durable, all earlier ones are too. If a write fails, so must each later one of its key that
     * was emitted before the lane heard of that, because its {@code hashChange} starts from the failed object.
     *
     * @param object {@link KvObject#ABSENT} to remove the key from the disk
     * @param hashChange to XOR into the key's leaf of the {@link HashTree}, atomically with the object
     * @param deletedBytes about how much space the write frees, if that is worth a compaction; otherwise 0. It is at
     *     least {@link Renewal#MIN_BYTES} if the write replaces a large object by a smaller one
     * @param keepsValue whether the key's stored object has the same large value, which need not be written again
     */
    record Store(
            long storeId,
            Key key,
            KvObject object,
            Durability durability,
            long hashChange,
            int deletedBytes,
            boolean keepsValue)
            implements ReplicationEffect {

        public Store(long storeId, Key key, KvObject object, Durability durability, long hashChange, int deletedBytes) {
            this(storeId, key, object, durability, hashChange, deletedBytes, false);
        }
    }

    /**
     * An intermediate result of several writes to one key that were applied together; only their last result is stored.
     * The server ignores this effect. The simulator needs it to check each write.
     */
    record Overwritten(Key key, KvObject object) implements ReplicationEffect {}

    /**
     * Read the object stored under the key. The result must reflect every {@link Store} that was already reported
     * durable.
     */
    record Load(long loadId, Key key) implements ReplicationEffect {}

    /**
     * Read one page of the objects whose keys hash to these slots, in the store's key order. The page begins behind the
     * key {@code after}, or at the first slot if that is null.
     *
     * @param deletedBuckets if not null, the objects of all other buckets may be skipped
     * @param onlyBucket if not null, the objects that it does not {@linkplain Key#covers cover} may be skipped
     * @param skipsTombstones whether those may be skipped too
     */
    record Scan(
            long scanId,
            SlotRange slots,
            @Nullable Key after,
            @Nullable BitSet deletedBuckets,
            @Nullable Integer onlyBucket,
            boolean skipsTombstones)
            implements ReplicationEffect {

        public Scan(long scanId, SlotRange slots, @Nullable Key after) {
            this(scanId, slots, after, null, null, false);
        }
    }

    /** Look up the hash of each of these slot ranges in the node's {@link HashTree}. Never fails. */
    record ReadHashes(long id, List<SlotRange> ranges) implements ReplicationEffect {}

    /**
     * Read all objects whose keys hash to these slots, and correct the node's hash tree where it does not match them.
     * The same slots are not requested again before the answer has arrived.
     */
    record Rehash(long id, SlotRange slots) implements ReplicationEffect {}

    /** An access to the notes, answered by a {@link ReplicationInput.OfNotes}. */
    sealed interface OfNotes extends ReplicationEffect {}

    /** Write or delete these notes, and sync them and all earlier writes to the disk. */
    record WriteNotes(long id, List<Note> notes) implements OfNotes {}

    /**
     * Like {@link WriteNotes}, for notes of the kind {@link Note#JOURNAL}. They are written in order,
     * and also on a nearly full disk, because without an election a shard could not even be read.
     */
    record WriteJournals(long id, List<Note> notes, Durability durability) implements OfNotes {
        public WriteJournals(long id, List<Note> notes) {
            this(id, notes, Durability.FSYNC);
        }
    }

    /** Stop holding back the {@link Durability#DEFERRED} writes that were emitted so far, because somebody waits. */
    record SyncDeferred() implements ReplicationEffect {}

    /** Answer with {@link ReplicationInput.Resumed} after the inputs that are waiting now. */
    record Resume(long id) implements ReplicationEffect {}

    /** Run the task off the event loop, and then answer with {@link ReplicationInput.Resumed}. */
    record RunOnWorker(long id, WorkerTask task) implements ReplicationEffect {}

    /**
     * Delete all objects whose keys hash to these slots and their staged writes ({@link Note.Range#staged}), and reset
     * their hashes. This is one synced write that must succeed even on a full disk, and take effect before any later
     * {@link Store}. Report success with {@link ReplicationInput.NotesWritten} and failure with {@link
     * ReplicationInput.NotesFailed}, under the same id.
     */
    record Drop(long id, SlotRange slots) implements ReplicationEffect {}

    /** A step of a stream, by which a shard is copied. */
    sealed interface OfStream extends ReplicationEffect permits StreamEffect {}

    /** A step of the cut that came with {@link ReplicationInput.CutAsked} and the same id. */
    sealed interface OfCut extends ReplicationEffect {}

    /**
     * Take a snapshot of these slots, and then answer with {@link ReplicationInput.Pinned}. It must reflect every
     * {@link Store} that was already reported durable, or that the hash tree has shown.
     */
    record Pin(long id, int shard, SlotRange slots) implements OfCut {}

    /** For the node's {@code LogRunner}. */
    record Logged(LogNews news) implements ReplicationEffect {}

    /** A part of a joint cut waits twice: when it has caught up, and when its shard is closed and without intents. */
    record CutWaits(long id) implements OfCut {}

    /** A refusal may come while the snapshot is still being taken. */
    record CutEnded(long id, CutResult result) implements OfCut {}

    /** Read from the disk one page of the notes whose names are in this range. */
    record ReadNotes(long id, Note.Range range) implements OfNotes {}

    /**
     * Another node knows a newer epoch of this shard, so this node's ring is outdated. The server may fetch the newer
     * ring at once, but need not: the authority's log brings it anyway.
     */
    record RingBehind(NodeId ahead, int shard, long epoch) implements ReplicationEffect {}

    /**
     * The lane has adopted this epoch. All requests and disk writes that it began earlier on shards whose replicas
     * changed have ended. From now on it acknowledges, returns and stores nothing for a request that was sent under
     * such a shard's old replica set. The shell reports this to the authority, which waits for it before new replicas
     * copy the shard. Emitted once for each ring, in order.
     */
    record Settled(int lane, long epoch) implements ReplicationEffect {}

    /**
     * After a kernel restart, this lane has merged its shards from enough other replicas. The node votes again once all
     * its lanes have reported this.
     */
    record Merged() implements ReplicationEffect {}

    /**
     * This node has finished copying a shard whose data it lacked, or deleting the data of a shard that it has left.
     * The shell reports this to the authority, which ignores it if the shard has changed since.
     *
     * @param epoch the shard's epoch under which the work was done
     */
    record Rebuilt(int shard, long epoch) implements ReplicationEffect {}

    /**
     * Count this event in the node's metrics.
     *
     * @param shard the shard concerned. If the event concerns all shards of the lane, any one of them; -1 if it
     *     concerns none
     */
    record Trace(Event event, int shard) implements ReplicationEffect {}

    /** The replication events that the node's metrics count. */
    enum Event {
        FORWARDED,
        FORWARDED_AGAIN,
        TOOK_OVER,
        TAKE_OVER_READ,
        /** A take-over read found the other replicas equal in the whole shard, so no key of it needs another. */
        SHARD_AGREED,
        /** A replica had the home's hash of the slot, and stored a write without a look-up. */
        WRITE_AGREED,
        /** A write came with the hash of its slot, but the replica had to take the long way. */
        WRITE_LOOKED_UP,
        /** A replica had the coordinator's hash of the slot, and answered a read without a look-up. */
        READ_AGREED,
        /** A read came with the hash of its slot, but the replica had to take the long way. */
        READ_LOOKED_UP,
        /** This node has won a term of a shard, and got the adopted journal decided. */
        TERM_STARTED,
        /** A leader asked other voters for a key, because it has not caught up with them in its slot. */
        FIRST_READ,
        /** A leader has handed a program to a worker thread. */
        LONG_RUN,
        HEDGED,
        REPAIRED,
        REPAIR_REFUSED,
        EPOCH_REFUSED,
        EPOCH_AWAITED,
        APPLIED_UNDER_OLDER_EPOCH,
        EXPIRED,
        REFUSED_OVERLOAD,
        ACTOR_RENEWED,
        /** This node paused for so long that another node may have replaced it as a home. */
        STOOD_STILL,
        PAGE_MERGED,
        /** A write of a shard that this node is still copying was kept as a note, to be replayed after the stream. */
        WRITE_STAGED,
        /** The table files of a stream were added to the store. */
        SHARD_INGESTED,
        /** Hinted handoff sent an object to a replica that had missed a write of its key. */
        HINT_SENT,
        /** A write kept for hinted handoff was given up, for example for lack of space or because it was too old. */
        HINT_DROPPED,
        /** Anti-entropy found a write on another replica that this node lacked. */
        KEY_FETCHED,
        /** A deleted or expired key was removed from the disk. */
        KEY_REMOVED,
        /** A leader or a sweep has deleted an expired value. One node counts it. */
        KEY_EXPIRED
    }
}
