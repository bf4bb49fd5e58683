package dev.kvorum.core.lane;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Everything that a replication machine may ask its shell to do. */
public sealed interface ReplicationEffect {

    /**
     * Send the message to the node, at most once and in order. If it cannot be sent it is dropped, and nobody is told.
     */
    record Send(NodeId to, ReplicationMessage message) implements ReplicationEffect {}

    /** Answer the client request that came with {@link ReplicationInput.Submit} and this id. */
    record Reply(long requestId, ClientReply reply) implements ReplicationEffect {}

    /**
     * Write this object to the disk under the key. Objects must be written in the order in which they are emitted, so
     * once a later one is durable, all earlier ones are too.
     *
     * @param object {@link KvObject#ABSENT} to remove the key from the disk
     * @param hashChange to apply to the key's slot in the store's {@link HashTree}, atomically with the object
     */
    record Store(long storeId, Key key, KvObject object, Durability durability, long hashChange)
            implements ReplicationEffect {}

    /**
     * Several writes to one key were applied together, and only the last result is stored. This reports an intermediate
     * result. The shell does nothing; the simulator's checkers need it to judge each write.
     */
    record Overwritten(Key key, KvObject object) implements ReplicationEffect {}

    /**
     * Read the object stored under the key. The result must reflect at least every store that was reported durable
     * before.
     */
    record Load(long loadId, Key key) implements ReplicationEffect {}

    /** Read the next page of the objects of these slots in store order, beginning behind the given key. */
    record Scan(long scanId, SlotRange slots, @Nullable Key after) implements ReplicationEffect {}

    /** Look up these ranges in the store's {@link HashTree}. Never fails. */
    record ReadHashes(long id, List<SlotRange> ranges) implements ReplicationEffect {}

    /**
     * Read all objects of these slots, and correct the store's {@link HashTree} where it does not match them. The
     * machine does not ask for the same slots again before it has the answer.
     */
    record Rehash(long id, SlotRange slots) implements ReplicationEffect {}

    /** Write or delete these notes, and sync them and all earlier writes. */
    record WriteNotes(long id, List<Note> notes) implements ReplicationEffect {}

    /**
     * Delete all objects of these slots and reset their hashes, in one synced write, even if the disk is full. It must
     * take effect before any later {@link Store}. Answered like {@link WriteNotes}.
     */
    record Drop(long id, SlotRange slots) implements ReplicationEffect {}

    /** Read a page of the notes in this range. */
    record ReadNotes(long id, Note.Range range) implements ReplicationEffect {}

    /**
     * Another node has a newer entry of this shard, so this node's ring is outdated. The shell may fetch the newer ring
     * at once; sooner or later the authority's log brings it anyway. The authority is the Raft group that decides
     * nodes, shards and buckets.
     */
    record RingBehind(NodeId ahead, int shard, long epoch) implements ReplicationEffect {}

    /**
     * This machine uses the ring of this epoch, and everything that it began under an earlier entry of a changed shard
     * has ended or was refused. From now on it acknowledges, returns and stores nothing on behalf of an earlier entry.
     * The shell reports this to the authority. Emitted once for each ring that the machine was given, in order.
     */
    record Settled(int lane, long epoch) implements ReplicationEffect {}

    /**
     * All shards of this machine were merged from enough other replicas. The node may vote in reads again once the
     * machines of all lanes (groups of shards) have reported this.
     */
    record Merged() implements ReplicationEffect {}

    /**
     * This node has copied all data of a shard of which it was an incomplete replica, or deleted those of a shard that
     * it has left. The shell reports this to the authority, which ignores it if the shard has changed since.
     *
     * @param epoch of the shard's entry
     */
    record Rebuilt(int shard, long epoch) implements ReplicationEffect {}

    /**
     * An event for the counters.
     *
     * @param shard the shard concerned; any shard of the lane if all are concerned, -1 if none is
     */
    record Trace(Event event, int shard) implements ReplicationEffect {}

    /** The events that are counted. */
    enum Event {
        FORWARDED,
        FORWARDED_AGAIN,
        TOOK_OVER,
        TAKE_OVER_READ,
        HEDGED,
        REPAIRED,
        REPAIR_REFUSED,
        EPOCH_REFUSED,
        EPOCH_AWAITED,
        APPLIED_UNDER_OLDER_EPOCH,
        EXPIRED,
        REFUSED_OVERLOAD,
        ACTOR_RENEWED,
        /**
         * This machine was paused for so long that another node may have acted as the home (write coordinator) in its
         * place.
         */
        STOOD_STILL,
        PAGE_MERGED,
        /** A replica was sent the present object of a key because it had not acknowledged the last write. */
        HINT_SENT,
        /** A hint was given up, for lack of space or because it was too old. */
        HINT_DROPPED,
        /** Anti-entropy found a write on another replica that this node lacked. */
        KEY_FETCHED,
        /** A deleted or expired key was removed from the disk. */
        KEY_REMOVED
    }
}
