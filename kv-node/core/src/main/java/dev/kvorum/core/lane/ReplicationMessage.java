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
 * The messages between the same lanes of two nodes. Requests to a replica carry the shard's epoch in the sender's ring,
 * so that an outdated ring is noticed. Reads and writes also say how long the sender still waits.
 */
public sealed interface ReplicationMessage {

    /**
     * Identifies the request at its sender, and does not repeat after a restart. Answers carry the id of the request.
     */
    long id();

    /** The interval of the change log that the receiver must open first (rule P11); 0 for none. */
    default long carriedInterval() {
        return 0;
    }

    /**
     * Returns this message with its remaining timeout reduced by {@code ageMs}, the time that it spent in transit. A
     * timeout of 0 means that the sender has given up.
     */
    default ReplicationMessage aged(long ageMs) {
        return switch (this) {
            case Forward it ->
                new Forward(
                        it.id,
                        it.session,
                        it.number,
                        it.detour,
                        it.request.withTimeoutMs(left(it.request.timeoutMs(), ageMs)),
                        it.ticket,
                        it.carriedInterval);
            case WriteReplica(long id, long epoch, Key key, KvObject object, Durability durability, int remainingMs) ->
                new WriteReplica(id, epoch, key, object, durability, left(remainingMs, ageMs));
            case ReadReplica(long id, long epoch, Key key, Detail detail, int remainingMs) ->
                new ReadReplica(id, epoch, key, detail, left(remainingMs, ageMs));
            case HashedWrite(WriteReplica write, long slotHash, long hashChange, int deletedBytes) ->
                new HashedWrite((WriteReplica) write.aged(ageMs), slotHash, hashChange, deletedBytes);
            case WriteByReference(HashedWrite hashed, long digest) ->
                new WriteByReference((HashedWrite) hashed.aged(ageMs), digest);
            case HashedRead(ReadReplica read, long slotHash, var shard) ->
                new HashedRead((ReadReplica) read.aged(ageMs), slotHash, shard);
            case PatchedWrite(long id, long epoch, Patch renewal, Durability durability, int remainingMs) ->
                new PatchedWrite(id, epoch, renewal, durability, left(remainingMs, ageMs));
            case Same _, Forwarded _, WriteAck _, ReadAnswer _, OfLeader _ -> this;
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

    /** About the heap for the values that the message carries for a client request; 0 for background work. */
    default long valueBytes() {
        return switch (this) {
            case WriteReplica write -> write.object().valueBytes();
            case HashedWrite hashed -> hashed.write().valueBytes();
            case ReadAnswer(long _, long _, long _, KvObject object) -> object == null ? 0 : object.valueBytes();
            case Forward forward -> forward.request().operation().sizeBytes();
            case Forwarded forwarded -> forwarded.reply().heapBytes();
            default -> 0;
        };
    }

    private static int left(int remainingMs, long ageMs) {
        return (int) Math.max(0, remainingMs - ageMs);
    }

    /**
     * Asks the receiver to coordinate a client request.
     *
     * @param session a random number of the sending process, which tells its requests from those of an earlier process
     * @param number counts the requests that this process has forwarded to the receiver, which recognises duplicates by
     *     it
     * @param detour whether the receiver may relay a write to the shard's home, because the sender cannot reach that
     *     node itself
     * @param ticket only for a write to a leader bucket that may not be relayed
     */
    record Forward(
            long id,
            long session,
            long number,
            Detour detour,
            ClientRequest request,
            LeaderMessage.@Nullable Ticket ticket,
            long carriedInterval)
            implements ReplicationMessage {
        public Forward(
                long id,
                long session,
                long number,
                Detour detour,
                ClientRequest request,
                LeaderMessage.@Nullable Ticket ticket) {
            this(id, session, number, detour, request, ticket, 0);
        }

        public Forward(long id, long session, long number, Detour detour, ClientRequest request) {
            this(id, session, number, detour, request, null);
        }
    }

    /** What the receiver of a forwarded write does if another node is the home. */
    enum Detour {
        /** No relaying. A node that is not the home only replies with the home's id. */
        NONE,
        /** Relaying is allowed. A node that is not the home passes the write on to the home. */
        ALLOWED
    }

    /**
     * Tells the receiver which node the sender considers the shard's home. It answers a {@link Forward}, for which
     * nothing was done, or a {@link Yield}. A replica also sends it unasked when it stops backing the receiver.
     */
    record NotHome(long id, NodeId home) implements ReplicationMessage {}

    /** The sender claims to be this shard's home, and asks the receiver to back it. */
    record Yield(long id, long epoch, int shard) implements ReplicationMessage {}

    /**
     * Either backs the receiver as a shard's home, or announces that the sender resigns as the home. The id tells the
     * two meanings apart. A backer sends the id of the receiver's {@link Yield}. A resignation carries the id with
     * which the sender once asked, and comes after all writes that the sender coordinated.
     */
    record Yielded(long id, int shard) implements ReplicationMessage {}

    /**
     * Answer to {@link Forward}: the reply for the client.
     *
     * @param hasRoom whether the request has named its {@link ClientRequest#replyBytes}
     */
    record Forwarded(long id, ClientReply reply, boolean hasRoom, long carriedInterval) implements ReplicationMessage {

        public Forwarded(long id, ClientReply reply, boolean hasRoom) {
            this(id, reply, hasRoom, 0);
        }

        public Forwarded(long id, ClientReply reply) {
            this(id, reply, false);
        }

        /** Whether it is a write's reply whose size was bounded before the write, so that no queue may drop it. */
        public boolean mustArrive() {
            return hasRoom || (reply instanceof ClientReply.Written it && it.before() == null && it.heapBytes() == 0);
        }
    }

    /** Asks a replica to merge this object into its own, and to acknowledge once the result is durable. */
    record WriteReplica(long id, long epoch, Key key, KvObject object, Durability durability, int remainingMs)
            implements ReplicationMessage {}

    /**
     * Answer to {@link WriteReplica}: the object is durable at the replica that sends this.
     *
     * @param epoch the shard's epoch at this replica when the write became durable. If it is newer than the
     *     coordinator's, the ring has changed meanwhile, and the coordinator counts acknowledgements anew under the
     *     newer replica set
     */
    record WriteAck(long id, long epoch) implements ReplicationMessage {}

    /** Asks a replica for the object of a key, or for its digest. */
    record ReadReplica(long id, long epoch, Key key, Detail detail, int remainingMs) implements ReplicationMessage {}

    /** Whether a node that reads a key from a replica asks for the whole stored object, or only for its digest. */
    enum Detail {
        /**
         * The replica answers a read with only the stored object's digest, unless the object is small enough to send
         * anyway.
         */
        DIGEST,
        /** The replica answers a read with the whole stored object, not only its digest. */
        OBJECT
    }

    /**
     * Answer to {@link ReadReplica}.
     *
     * @param object null if only the digest was requested and the object is not small
     */
    record ReadAnswer(
            long id, long epoch, long digest, @Nullable KvObject object) implements ReplicationMessage {}

    /** The messages that spare a look-up or a value where a replica holds the same as their sender. */
    sealed interface Agreeing extends ReplicationMessage {}

    /**
     * A write from the home. A replica with the same hash of the slot can store the object as it is.
     *
     * @param slotHash the home's hash of the key's slot just before the write
     * @param hashChange as in the home's {@link ReplicationEffect.Store}
     * @param deletedBytes as in the home's {@link ReplicationEffect.Store}
     */
    record HashedWrite(WriteReplica write, long slotHash, long hashChange, int deletedBytes) implements Agreeing {
        @Override
        public long id() {
            return write.id();
        }

        public HashedWrite with(KvObject object) {
            var other =
                    new WriteReplica(id(), write.epoch(), write.key(), object, write.durability(), write.remainingMs());
            return new HashedWrite(other, slotHash, hashChange, deletedBytes);
        }
    }

    /**
     * A leader's write of an object that the replica has in its journal. Needs feature level 21. A replica that does
     * not find the object there refuses with {@link Refused.Reason#NOT_COMPLETE}, and then gets it whole.
     *
     * @param hashed has {@link KvObject#ABSENT} in place of the object
     */
    record WriteByReference(HashedWrite hashed, long digest) implements Agreeing {
        public static WriteByReference of(HashedWrite whole) {
            return new WriteByReference(
                    whole.with(KvObject.ABSENT), whole.write().object().digest());
        }

        @Override
        public long id() {
            return hashed.id();
        }

        public Key key() {
            return hashed.write().key();
        }
    }

    /**
     * Publishes a renewal without its value. It is answered like a {@link WriteReplica}, and refused as {@code
     * NOT_COMPLETE} by a replica that needs the whole object. Needs {@link dev.kvorum.core.ring.Feature#RENEWALS}.
     */
    record PatchedWrite(long id, long epoch, Patch renewal, Durability durability, int remainingMs)
            implements Agreeing {}

    /**
     * A read that a replica with the same hash of the slot can answer with {@link Same}.
     *
     * @param shard the sender's hash of the whole shard, if it reads after a take-over
     */
    record HashedRead(
            ReadReplica read, long slotHash, @Nullable RangeHash shard) implements Agreeing {
        @Override
        public long id() {
            return read.id();
        }
    }

    /** The hash of all objects in these slots. */
    record RangeHash(SlotRange slots, long hash) {}

    /** Answer to {@link HashedRead}: the replica has the same objects as the reader, and that of the key is durable. */
    record Same(long id, long epoch, Scope scope) implements Agreeing {}

    /** What a replica's answer to a read tells about: the key alone, or all keys of its slot or its shard. */
    enum Scope {
        KEY,
        SLOT,
        SHARD
    }

    /**
     * The replica refused a request, which had no effect.
     *
     * @param newer the shard's entry as the replica knows it, if the asking node's is older; null otherwise
     */
    record Refused(long id, Reason reason, @Nullable ShardEntry newer) implements ReplicationMessage {

        /** Why a replica refuses. */
        public enum Reason {
            /** The asking node's epoch of this shard is older than the replica's. */
            EPOCH_BEHIND,
            /** The node is not a replica of this shard. */
            NOT_A_REPLICA,
            /** The node may not serve at present, for example while it starts, or it is incomplete in this shard. */
            NOT_COMPLETE,
            /** The replica's disk is full. */
            STORAGE_FULL,
            /** The replica's store could not be read or written. */
            STORE_FAILED,
            /** The request is refused because its timeout ran out before the replica could carry it out. */
            EXPIRED,
            /** This forwarded request is a duplicate of one that has already arrived. */
            REPEATED,
            /** The merged object would exceed its size limit. */
            TOO_LARGE,
            /**
             * The request is refused for lack of room. Its sender has a newer ring than the replica, which queues such
             * requests until it has that ring too, and this queue is full.
             */
            OVERLOADED,
            /**
             * The write is refused because it might bring back a deleted value, as a late hint or read repair can. It
             * contains a value that the replica does not know, from before its horizon.
             */
            BEFORE_HORIZON,
            /** The replica was asked to sweep up to a horizon that its own clock has not reached yet. */
            CLOCK_BEHIND
        }
    }

    /**
     * Checks that another node answers. Also tells it whether the sender may serve reads and writes, and whether it is
     * steady.
     *
     * @param wallMs the sender's own wall clock, from which all nodes work out a common one: see {@code Clocks}
     */
    record Probe(long id, Standing standing, Pace pace, long wallMs) implements ReplicationMessage {}

    /**
     * The answer to a {@link Probe}. Says whether the answering node may serve, whether it is steady, what its wall
     * clock shows and which time it goes by: see {@code Clocks}. Below feature level 23 the latter is 0.
     */
    record ProbeAnswer(long id, Standing standing, Pace pace, long wallMs, long usedMs) implements ReplicationMessage {
        public ProbeAnswer(long id, Standing standing, Pace pace, long wallMs) {
            this(id, standing, pace, wallMs, 0);
        }
    }

    /**
     * Asks for the next objects of a shard, to merge them into the sender's data. They begin behind the given key, or
     * at the start of the shard if it is null.
     */
    record PageRequest(
            long id, long epoch, int shard, @Nullable Key after) implements ReplicationMessage {}

    /** Answer to {@link PageRequest}: the next objects of the shard, in the store's key order. */
    record PageAnswer(long id, int shard, List<StoredObject> objects, End end) implements ReplicationMessage {}

    /**
     * The messages of hinted handoff, anti-entropy and sweeps. Older builds cannot decode them, so each is sent only
     * once all nodes support its {@link dev.kvorum.core.ring.Feature}.
     */
    sealed interface Upkeep extends ReplicationMessage {}

    /**
     * Says that a lane of the sender has had no tick for some time. Another lane sends it, so it is no sign of life.
     *
     * @param id the number of the stalled lane, which routes the message to the same lane of the receiver
     */
    record LaneStalled(long id, long forMs) implements Upkeep {}

    /** A message of pub/sub. It shares the link, but the shell hands it to the node's broker instead of a lane. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record ForBroker(byte[] encoded) implements Upkeep {
        @Override
        public long id() {
            return 0;
        }
    }

    /** The messages of leader mode. */
    sealed interface OfLeader extends ReplicationMessage permits LeaderMessage {}

    /** The messages of watches, and of scans of leader buckets. */
    sealed interface OfWatch extends Upkeep permits WatchMessage {}

    /** The messages of hinted handoff. */
    sealed interface Handing extends Upkeep {}

    /** Asks a fallback to keep this object for a replica that is unreachable. */
    record KeepHint(long id, NodeId replica, Key key, KvObject object) implements Handing {}

    /** Answer to {@link KeepHint}: the hint is on the disk. */
    record HintKept(long id, NodeId replica) implements Handing {}

    /**
     * Delivers a write that a fallback kept as a hint for the receiver. It may be hours old and contain a value deleted
     * since. So a replica that is still copying the shard, and may not know the horizon, refuses it.
     */
    record HandOver(WriteReplica write) implements Handing {
        @Override
        public long id() {
            return write.id();
        }
    }

    /** The receiver should run anti-entropy on this shard at once, usually because the sender has dropped hints. */
    record HintsDropped(long id, int shard) implements Handing {}

    /**
     * The sender's figures for the shards of a cache whose home it is. Sent only for buckets with {@code maxBytes}.
     *
     * @param usedKeys the {@link Key#hashCode} of keys that the sender has read, and whose home the receiver is
     */
    record CacheNews(long id, int bucket, long bytes, long evictedKeys, List<Integer> usedKeys) implements Upkeep {}

    /** The messages by which the replicas of a shard remove dead keys. */
    sealed interface Sweeping extends Upkeep {}

    /** Asks a replica to run one stage of a sweep, for keys that died before {@code horizonMs}. */
    record SweepStep(long id, long epoch, int shard, Stage stage, long horizonMs, List<DeadKey> keys)
            implements Sweeping {
        /** The stages of a sweep. All replicas finish one stage before any begins the next. */
        public enum Stage {
            CONFIRM,
            FENCE,
            REMOVE
        }
    }

    /**
     * A replica reports that it has finished the stage that a {@link SweepStep} asked for.
     *
     * @param held filled only in the first stage, which checks that every replica has the tombstones to be removed.
     *     Lists the requested keys for which this replica durably holds the same tombstone as the asking node
     */
    record SweepDone(long id, List<DeadKey> held) implements Sweeping {}

    /** A dead key, and the digest of its object. */
    record DeadKey(Key key, long digest) {}

    /** The messages of anti-entropy. */
    sealed interface Comparing extends Upkeep {}

    /** One hash of all shards of the lane that the sender shares with the receiver, which answers with its own. */
    record TreeDigest(long id, long digest, boolean isAnswer) implements Comparing {}

    /** Asks another replica for its hashes of these ranges of slots. */
    record HashRequest(long id, List<SlotRange> ranges) implements Comparing {}

    /** Answers a {@link HashRequest} with the hash of each range of slots, in the order of the request. */
    record HashAnswer(long id, List<Long> hashes) implements Comparing {}

    /**
     * Asks a source of a copy for the hash of each slot of the shard. Only a complete replica of this epoch answers.
     */
    record CopyHashRequest(long id, long epoch, SlotRange slots) implements Comparing {}

    /** Answers a {@link CopyHashRequest} with the hashes in the order of the slots, and the shard's horizon. */
    record CopyHashAnswer(long id, List<Long> hashes, long horizonMs) implements Comparing {
        /** Matches no hash. It stands for a slot that is empty, or whose hash has not been computed yet. */
        public static final long UNKNOWN = 0;
    }

    /**
     * Asks for the objects in a key range of a shard that the sender lacks or has in another state.
     *
     * @param slots the slots in which the range lies
     * @param after the range begins behind this key; null if it begins with the first of the slots
     * @param through the last key of the range; null if it ends with the last of the slots
     * @param held the hashes of the sender's objects in the range; the receiver sends only objects with other hashes
     */
    record FetchRequest(
            long id,
            long epoch,
            SlotRange slots,
            @Nullable Key after,
            @Nullable Key through,
            List<Long> held) implements Comparing {}

    /**
     * Answer to {@link FetchRequest}: the objects that the asking replica lacks or has in another state.
     *
     * @param through the last key that was compared. It is earlier than requested if the sender has more than a page of
     *     objects in the range; null if the comparison reached the end of the requested slots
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
