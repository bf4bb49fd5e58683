package dev.kvorum.core.lane;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages between the replication machines of two nodes. Requests to a replica carry the epoch of the sender's
 * shard entry; reads and writes also say how long the sender still waits.
 */
public sealed interface ReplicationMessage {

    /**
     * Identifies the request at its sender, and does not repeat after a restart. Answers carry the id of the request.
     */
    long id();

    /**
     * This message after {@code ageMs} milliseconds in transit: its sender waits that much less. If no time remains,
     * the sender has given up.
     */
    default ReplicationMessage aged(long ageMs) {
        return switch (this) {
            case Forward(long id, long session, long number, Detour detour, ClientRequest request) ->
                new Forward(id, session, number, detour, request.withTimeoutMs(left(request.timeoutMs(), ageMs)));
            case WriteReplica(long id, long epoch, Key key, KvObject object, Durability durability, int remainingMs) ->
                new WriteReplica(id, epoch, key, object, durability, left(remainingMs, ageMs));
            case ReadReplica(long id, long epoch, Key key, Detail detail, int remainingMs) ->
                new ReadReplica(id, epoch, key, detail, left(remainingMs, ageMs));
            case Forwarded ignored -> this;
            case WriteAck ignored -> this;
            case ReadAnswer ignored -> this;
            case Refused ignored -> this;
            case NotHome ignored -> this;
            case Yield ignored -> this;
            case Yielded ignored -> this;
            case Probe ignored -> this;
            case ProbeAnswer ignored -> this;
            case PageRequest ignored -> this;
            case PageAnswer ignored -> this;
            case Upkeep ignored -> this;
        };
    }

    private static int left(int remainingMs, long ageMs) {
        return (int) Math.max(0, remainingMs - ageMs);
    }

    /**
     * Asks the receiver to coordinate a client request.
     *
     * @param session a random number of the sending process, which tells its requests from those of an earlier process
     * @param number counts the requests that this session has forwarded to the receiver, which recognises copies by it
     * @param detour whether the receiver may pass a write on to the home (write coordinator), because the sender cannot
     *     reach the home itself
     */
    record Forward(long id, long session, long number, Detour detour, ClientRequest request)
            implements ReplicationMessage {}

    /** What the receiver of a forwarded write does if it is not the home. */
    enum Detour {
        /** The receiver tells the sender which node is the home. */
        NONE,
        /** The receiver passes the write on to the shard's home, the replica that coordinates its writes. */
        ALLOWED
    }

    /**
     * The given node is the shard's home. Answer to a {@link Forward}, for which nothing was done, or to a {@link
     * Yield}. Also sent when the sender backs the asking node no longer.
     */
    record NotHome(long id, NodeId home) implements ReplicationMessage {}

    /**
     * The sender is about to act as the home of this shard, and asks the receiver to back it: to accept it as the only
     * home.
     */
    record Yield(long id, long epoch, int shard) implements ReplicationMessage {}

    /**
     * The sender does not act as the home of this shard. If the id is that of the receiver's {@link Yield}, the sender
     * accepts the receiver as the home. If it is that of the sender's own, the sender has stopped being the home, and
     * has sent all its writes before this.
     */
    record Yielded(long id, int shard) implements ReplicationMessage {}

    /** Answer to {@link Forward}: the reply for the client. */
    record Forwarded(long id, ClientReply reply) implements ReplicationMessage {}

    /** Asks a replica to merge this object into its own, and to acknowledge once the result is durable. */
    record WriteReplica(long id, long epoch, Key key, KvObject object, Durability durability, int remainingMs)
            implements ReplicationMessage {}

    /**
     * Answer to {@link WriteReplica}: the object is durable at the replica that sends this.
     *
     * @param epoch the shard's epoch at this replica after the store. If it is newer than the coordinator's, the ring
     *     has changed meanwhile, and the coordinator counts anew under the newer replica set
     */
    record WriteAck(long id, long epoch) implements ReplicationMessage {}

    /** Asks a replica for the object of a key, or for its digest. */
    record ReadReplica(long id, long epoch, Key key, Detail detail, int remainingMs) implements ReplicationMessage {}

    /** How much of an object a reader wants to see. */
    enum Detail {
        /** The digest is enough, unless the object is small. */
        DIGEST,
        /** The object itself. */
        OBJECT
    }

    /**
     * Answer to {@link ReadReplica}.
     *
     * @param object null if only the digest was requested and the object is not small
     */
    record ReadAnswer(
            long id, long epoch, long digest, @Nullable KvObject object) implements ReplicationMessage {}

    /**
     * The replica refused a request, which had no effect.
     *
     * @param newer the replica's entry of the shard if that of the asking node is older; null otherwise
     */
    record Refused(long id, Reason reason, @Nullable ShardEntry newer) implements ReplicationMessage {

        /** Why a replica refuses. */
        public enum Reason {
            /** The asking node's epoch of this shard is older than the replica's. */
            EPOCH_BEHIND,
            /** The node is not a replica of this shard. */
            NOT_A_REPLICA,
            /** The node may not serve now, or it is not a complete replica of this shard. */
            NOT_COMPLETE,
            /** The replica's disk is full. */
            STORAGE_FULL,
            /** The replica's store could not be read or written. */
            STORE_FAILED,
            /** The asking node has stopped waiting. */
            EXPIRED,
            /** The same request was forwarded before. */
            REPEATED,
            /** The merged object would exceed its size limit. */
            TOO_LARGE,
            /** Too many messages already wait at the replica for a newer ring. */
            OVERLOADED,
            /**
             * The object has an unknown value so old that it may have been deleted, and its tombstone removed since.
             */
            BEFORE_HORIZON,
            /** The replica's clock has not reached the time before which keys are to be removed. */
            CLOCK_BEHIND
        }
    }

    /**
     * Checks that another node answers, and tells it what this node may do with its data and whether it runs steadily.
     *
     * @param wallMs the sender's own wall clock, from which all nodes work out a common one: see {@code Clocks}
     */
    record Probe(long id, Standing standing, Pace pace, long wallMs) implements ReplicationMessage {}

    /** The answer to a {@link Probe}. It tells the same of the node that answers. */
    record ProbeAnswer(long id, Standing standing, Pace pace, long wallMs) implements ReplicationMessage {}

    /**
     * Asks for the next objects of a shard, to merge them into the sender's data. They begin behind the given key, or
     * at the start of the shard if it is null.
     */
    record PageRequest(
            long id, long epoch, int shard, @Nullable Key after) implements ReplicationMessage {}

    /** Answer to {@link PageRequest}: objects in store order. */
    record PageAnswer(long id, int shard, List<StoredObject> objects, End end) implements ReplicationMessage {}

    /** Messages that are only sent when all nodes know their {@link dev.kvorum.core.ring.Feature}. */
    sealed interface Upkeep extends ReplicationMessage {}

    /** The messages of hinted handoff. */
    sealed interface Handing extends Upkeep {}

    /** Asks a node outside the replica set (a fallback) to keep this object for a replica that is unreachable. */
    record KeepHint(long id, NodeId replica, Key key, KvObject object) implements Handing {}

    /** Answer to {@link KeepHint}: the hint is on the disk. */
    record HintKept(long id, NodeId replica) implements Handing {}

    /**
     * Delivers a write that a node outside the replica set kept for the receiver. It may be hours old, so a replica
     * that is still being rebuilt refuses it.
     */
    record HandOver(WriteReplica write) implements Handing {
        @Override
        public long id() {
            return write.id();
        }
    }

    /**
     * The sender has dropped writes that it kept for the receiver, which should run anti-entropy on this shard at once.
     */
    record HintsDropped(long id, int shard) implements Handing {}

    /** The messages by which the replicas of a shard remove deleted and expired keys. */
    sealed interface Sweeping extends Upkeep {}

    /** Asks a replica to run one stage of removing keys that were deleted or expired before {@code horizonMs}. */
    record SweepStep(long id, long epoch, int shard, Stage stage, long horizonMs, List<DeadKey> keys)
            implements Sweeping {
        /** The stages of removing tombstones. All replicas finish one stage before any begins the next. */
        public enum Stage {
            CONFIRM,
            FENCE,
            REMOVE
        }
    }

    /** Answer to {@link SweepStep}, with those of its objects that the replica held in exactly that state. */
    record SweepDone(long id, List<DeadKey> held) implements Sweeping {}

    /** A deleted or expired key, and the digest of its object. */
    record DeadKey(Key key, long digest) {}

    /** The messages of anti-entropy. */
    sealed interface Comparing extends Upkeep {}

    /** Asks for the hashes of these ranges in the receiver's {@link HashTree}. */
    record HashRequest(long id, List<SlotRange> ranges) implements Comparing {}

    /** Answer to {@link HashRequest}: one hash for each range, in the same order. */
    record HashAnswer(long id, List<Long> hashes) implements Comparing {}

    /**
     * Asks for those objects in a part of a shard that the sender does not have in the same state.
     *
     * @param after the part begins behind this key; null if it begins with the first of the slots
     * @param through the last key of the part; null if it ends with the last of the slots
     * @param held the hashes of the sender's objects in that part
     */
    record FetchRequest(
            long id,
            long epoch,
            SlotRange slots,
            @Nullable Key after,
            @Nullable Key through,
            List<Long> held) implements Comparing {}

    /**
     * Answer to {@link FetchRequest}.
     *
     * @param through the last key that was compared, which is earlier than asked if the part is longer than a page
     *     here; null if the comparison reached the end of the slots
     * @param horizonMs the sender may have removed keys of the shard that were deleted or expired before this time; 0
     *     if it has not
     */
    record FetchAnswer(
            long id, List<StoredObject> objects, @Nullable Key through, long horizonMs) implements Comparing {}

    /** Whether further pages of the shard follow. */
    enum End {
        MORE,
        LAST
    }

    /** A key and the object stored under it. */
    record StoredObject(Key key, KvObject object) {

        public long hash() {
            return HashTree.hashOf(key, object);
        }

        public static long sizeBytes(List<StoredObject> page) {
            return page.stream()
                    .mapToLong(stored -> stored.key.bytes().length + stored.object.sizeBytes())
                    .sum();
        }
    }
}
