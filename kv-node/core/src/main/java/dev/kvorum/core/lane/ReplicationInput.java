package dev.kvorum.core.lane;

import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.lane.log.LogOrder;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Explanation;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.version.KvObject;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The inputs of a lane: time, client requests, messages, and answers from the disk. */
public sealed interface ReplicationInput {

    /**
     * A timer tick, which the lane gets every 10 to 40 ms.
     *
     * @param wallMs the wall clock, which may jump, in milliseconds since 1970
     */
    record Tick(long wallMs) implements ReplicationInput {}

    /** The answer to {@link ReplicationEffect.Resume} or {@code Scheduler.resumeLater}. */
    record Resumed(long id) implements ReplicationInput {}

    /** A client request. Answered by exactly one {@link ReplicationEffect.Reply} with the same id. */
    record Submit(long requestId, ClientRequest request) implements ReplicationInput {}

    /** The answer to {@link ReplicationEffect.Request}. */
    record Replied(long id, ClientReply reply) implements ReplicationInput {}

    /**
     * A door's question for the leader of a shard of this lane. Answered by exactly one {@link
     * ReplicationEffect.LeaderAnswered} with the same id, on the lane's own event loop.
     */
    record AskLeader(long requestId, int lane, WatchMessage.Question question) implements ReplicationInput {}

    /** A message from the same lane on another node. */
    record Received(NodeId from, ReplicationMessage message) implements ReplicationInput {}

    /** The object that {@link ReplicationEffect.Store} wrote under this id is as durable as asked. */
    record Stored(long storeId) implements ReplicationInput {}

    /**
     * The {@link ReplicationEffect.Store} with this id failed or was refused. The object may or may not be on disk
     * after a restart.
     */
    record StoreFailed(long storeId) implements ReplicationInput {}

    /** The object that {@link ReplicationEffect.Load} asked for; {@link KvObject#ABSENT} if the key has none. */
    record Loaded(long loadId, KvObject object, Explanation.Source source) implements ReplicationInput {

        /** The answer of a store without a cache. */
        public Loaded(long loadId, KvObject object) {
            this(loadId, object, Explanation.Source.DISK);
        }
    }

    /**
     * The key that {@link ReplicationEffect.Load} asked for could not be read, so it is not known whether it exists.
     */
    record LoadFailed(long loadId) implements ReplicationInput {}

    /** One page of objects that {@link ReplicationEffect.Scan} asked for, in the store's key order. */
    record Scanned(long scanId, List<ReplicationMessage.StoredObject> objects, ReplicationMessage.End end)
            implements ReplicationInput {

        /** The key behind which the next page begins; null if this is the last one. */
        public @Nullable Key cursor() {
            return end == ReplicationMessage.End.LAST || objects.isEmpty()
                    ? null
                    : objects.getLast().key();
        }
    }

    /** The {@link ReplicationEffect.Scan} or {@link ReplicationEffect.Rehash} with this id failed. */
    record ScanFailed(long scanId) implements ReplicationInput {}

    /** The hashes that {@link ReplicationEffect.ReadHashes} asked for, in the order of the ranges. */
    record HashesRead(long id, List<Long> hashes) implements ReplicationInput {}

    /** The {@link ReplicationEffect.Rehash} with this id is done. */
    record Rehashed(long id, long readBytes) implements ReplicationInput {}

    /** News of a stream, by which a shard is copied. */
    sealed interface OfStream extends ReplicationInput permits StreamInput {}

    /** The node's order about the change log. The shell gives each to all lanes, in their order. */
    record LogOrdered(LogOrder order) implements ReplicationInput {}

    /** Work that the rest of the node asks of a lane's repair. */
    sealed interface ForRepair extends ReplicationInput {}

    /** What the shell tells the lane of a shard about a cut. The shell chooses the id. */
    sealed interface OfCut extends ForRepair {
        int shard();
    }

    /** Answered by exactly one {@link ReplicationEffect.CutEnded}. Interrupts an earlier cut of the same shard. */
    record CutAsked(long id, CutOrder order) implements OfCut {
        @Override
        public int shard() {
            return order.shard();
        }
    }

    /** The answer to {@link ReplicationEffect.CutWaits}: all other shards have come as far. */
    record CutResumed(long id, int shard) implements OfCut {}

    /** Interrupts the cut, unless it has ended. */
    record CutDropped(long id, int shard) implements OfCut {}

    /** The answer to {@link ReplicationEffect.Pin}. */
    record Pinned(long id, int shard) implements OfCut {}

    /** The store's answer to {@link ReplicationEffect.ReadNotes} or {@link ReplicationEffect.WriteNotes}. */
    sealed interface OfNotes extends ReplicationInput {
        long id();
    }

    record NotesWritten(long id) implements OfNotes {}

    /**
     * The answer to {@link ReplicationEffect.ReadNotes}. Holds the first notes of the range, sorted by name; empty only
     * if the range has none.
     */
    record NotesRead(long id, List<Note> notes) implements OfNotes {}

    /**
     * The {@link ReplicationEffect.ReadNotes} or {@link ReplicationEffect.WriteNotes} with this id failed. After a
     * failed write, the notes may or may not be on the disk.
     */
    record NotesFailed(long id) implements OfNotes {}

    /**
     * Asks for the node's hash tree to be recomputed from all objects on the disk, because the tree is missing or an
     * administrator requested a check.
     */
    record CheckAsked() implements ForRepair {}

    /**
     * The node uses a new ring: the first one, one with a higher epoch, or the present one with other buckets or states
     * of replicas. A ring with an older epoch is ignored. {@link ReplicationEffect.Settled} follows once all work begun
     * under the previous ring has ended.
     *
     * @param buckets the settings of all buckets, at the index that {@link dev.kvorum.core.ring.Key#bucket()} refers
     *     to; the list never shrinks
     * @param rows by shard number: the shard's replicas, which of them are complete, and whether writes may be lost
     * @param unsettled shards of which some replica may still be working under an earlier epoch
     * @param features the protocol features that all nodes understand
     * @param busiest the shards that the running ring change shall copy first, in this order
     */
    record RingChanged(
            Ring ring,
            List<BucketSettings> buckets,
            List<Row> rows,
            SortedSet<Integer> unsettled,
            EnumSet<Feature> features,
            List<Integer> busiest)
            implements ReplicationInput {
        public RingChanged {
            buckets = List.copyOf(buckets);
            rows = List.copyOf(rows);
            busiest = List.copyOf(busiest);
            unsettled = Collections.unmodifiableSortedSet(new TreeSet<>(unsettled));
        }

        /** Without shards that a ring change shall copy before others. */
        public RingChanged(
                Ring ring,
                List<BucketSettings> buckets,
                List<Row> rows,
                SortedSet<Integer> unsettled,
                EnumSet<Feature> features) {
            this(ring, buckets, rows, unsettled, features, List.of());
        }

        /** A ring in which every replica is complete, no change is in progress, and all features are enabled. */
        public RingChanged(Ring ring, List<BucketSettings> buckets) {
            this(
                    ring,
                    buckets,
                    ring.entries().stream().map(Row::whole).toList(),
                    new TreeSet<>(),
                    EnumSet.allOf(Feature.class));
        }
    }

    /** A change in which other nodes can be reached. */
    sealed interface OfPeers extends ReplicationInput {}

    /** The other nodes that membership considers alive; replaces the previous set. */
    record MembersChanged(SortedSet<NodeId> alive) implements OfPeers {}

    /** The connection to the given node is open: messages pass in both directions from now on. */
    record LinkOpened(NodeId node) implements OfPeers {}

    /**
     * The connection to the given node has closed. Messages are lost from now on, and some sent before may be lost too.
     */
    record LinkClosed(NodeId node) implements OfPeers {}

    /** This node has changed to another {@link Standing}. */
    record StandingChanged(Standing standing) implements ReplicationInput {}

    /**
     * Other nodes may have considered this one dead: it had to refute a suspicion, or its event loop paused for longer
     * than a probe interval. Another replica may have been the home of its shards meanwhile.
     */
    record WasAway() implements ReplicationInput {}

    /** How this node compares with its peers. */
    enum Speed {
        NORMAL,
        /** It has stepped back, and leaves homes and reads to other replicas. */
        SLOW,
        /** Besides, its disk does not answer. It refuses reads and writes, which would pile up in its memory. */
        STALLED
    }

    /** This node has stepped back, or returns. */
    record SpeedChanged(Speed speed) implements ReplicationInput {}

    /** How much space a node's disk has left. With all but {@link #AMPLE} the disk counts as full. */
    enum Room {
        AMPLE,
        /** Only the reserve is free. Clients may delete, and the node may fetch the writes that it has missed. */
        RESERVE,
        /** The rest of the reserve is needed for deletions and the compactions that follow them. */
        LOW,
        /** No object can be stored. */
        NONE
    }

    /** A change in whether the disk has room. */
    sealed interface OfRoom extends ReplicationInput {}

    /** The disk ran full, or what is left of its reserve has changed. */
    record DiskFull(Room room) implements OfRoom {
        public DiskFull() {
            this(Room.RESERVE);
        }
    }

    /** The disk has room again. */
    record DiskFreed() implements OfRoom {}
}
