package dev.kvorum.core.lane;

import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.view.ViewRead;
import dev.kvorum.core.lane.watch.Bookmark;
import dev.kvorum.core.lane.watch.Selection;
import dev.kvorum.core.request.AttemptId;
import dev.kvorum.core.request.View;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages by which watches, scans and {@code WAIT} reach a shard's home, and by which it asks the replicas. */
public sealed interface WatchMessage extends ReplicationMessage.OfWatch {
    /** What a door asks of the leader of a shard. Asking twice does no harm. */
    sealed interface Question {
        /** They must lie within one shard. */
        SlotRange slots();
    }

    /** Asks that every acknowledged write of the slots be in the stores of a majority. */
    record Flush(SlotRange slots) implements Question {}

    /** A {@link Flush} for a listing of this bucket, whose answer may be {@link Complete}. Needs feature level 20. */
    record FlushToList(SlotRange slots, int bucket) implements Question {}

    /**
     * Asks for the changes that follow a bookmark.
     *
     * @param pageBytes the size at which the answer ends. One transaction or one object may exceed it
     * @param lag as in the previous answer. Only without lag may the leader wait for a change
     */
    record Poll(Selection selection, Bookmark bookmark, int pageBytes, Lag lag) implements Question {
        @Override
        public SlotRange slots() {
            return selection.slots();
        }
    }

    /**
     * Asks how many replicas hold the writes to these slots that were acknowledged before. Needs feature level 15.
     *
     * @param wanted the home answers as soon as it has counted so many, itself included
     * @param durability with {@code FSYNC}, only replicas that have synced the writes count
     * @param weakAgeMs 0 if a majority has synced each write; otherwise at least the age of the oldest other one
     */
    record CountReplicas(SlotRange slots, int wanted, Durability durability, long weakAgeMs) implements Question {}

    /**
     * Asks for the number of live keys. Needs feature level 20.
     *
     * @param slots all in which the bucket has keys in one shard
     * @param bucket as in {@link Key#bucket}, or the number that covers all databases
     * @param sinceMs when the question is repeated, the time in {@link StillCounting}; otherwise 0
     */
    record CountKeys(SlotRange slots, int bucket, Accuracy accuracy, long sinceMs) implements Question {}

    /**
     * Asks to hide all values of a database in one shard. Needs feature level 20.
     *
     * @param slots all in which the bucket has keys in one shard
     * @param bucket as in {@link Key#bucket}, or the number that covers all databases
     * @param since as in the previous answer; at first {@link ClearSince#NONE}
     */
    record Clear(SlotRange slots, int bucket, ClearSince since) implements Question {}

    /** Goes to the holder of a part of a {@link View}, and renews its lease. Needs feature level 23. */
    record ReadView(AttemptId view, View.Part part, ViewRead read) implements Question {

        @Override
        public SlotRange slots() {
            return part.slots();
        }
    }

    /** How good a count of keys must be. */
    enum Accuracy {
        /** It includes each write that was acknowledged before, and no value that had expired by then. */
        EXACT,
        /** The leader soon answers with what it has. That may be a part of the keys, or include expired values. */
        ESTIMATE
    }

    /**
     * Asks for a {@link LogPosition} behind all writes that were acknowledged before, and opens the log if need be. The
     * answer also proves that the leader has still led after this was sent. Needs feature level 20.
     *
     * @param bucket the key number of all its databases
     * @param logsExpiries whether the leader must delete the bucket's values when they expire, which logs them
     */
    record FindLogEnd(int bucket, SlotRange slots, boolean logsExpiries) implements Question {}

    /**
     * A {@link FindLogEnd} for the log that buckets share. Nobody changes the sets. Needs feature level 23.
     *
     * @param bucket the key number of any of them
     * @param logged the base numbers of the buckets whose changes the log must have from its present end on
     * @param expiring those whose values the leader must delete when they expire
     */
    record FindSharedLogEnd(int bucket, SlotRange slots, BitSet logged, BitSet expiring) implements Question {}

    /**
     * Asks for the changes that follow a position. Needs feature level 20.
     *
     * @param lag only without lag may the leader wait for a change
     */
    record ReadLog(int bucket, SlotRange slots, LogPosition after, Lag lag) implements Question {}

    /** Whether the leader may have further changes already. */
    enum Lag {
        NONE,
        SOME
    }

    /** The answer to a {@link Question}. */
    sealed interface Answer {}

    /** All writes up to the revision {@code time} are published. */
    record Flushed(long time) implements Answer {}

    /** The flush is done, and within this epoch the leader's store alone has every write that it covers. */
    record Complete(NodeId leader, long epoch) implements Answer {}

    /**
     * The answer to a {@link FlushToList} in a database that was cleared.
     *
     * @param mark the listing must leave out the values up to this revision
     * @param complete null if the listing needs a quorum
     */
    record Marked(long mark, @Nullable Complete complete) implements Answer {}

    /**
     * The door must repeat its {@link Clear} with this. That works only in this term, and is satisfied by any mark
     * after this time, so a delayed copy cannot hide later writes.
     */
    record ClearSince(Term term, long time) implements Answer {
        public static final ClearSince NONE = new ClearSince(Term.NONE, 0);
    }

    /**
     * A page of a view's live keys.
     *
     * @param next the first key of the next page; null after the last
     */
    record Names(List<Key> keys, @Nullable Key next) implements Answer {}

    /** The objects of a view in the order of the wanted keys. There are fewer if the others did not fit. */
    record Shown(List<StoredObject> objects) implements Answer {}

    /** The mark of a {@link Clear} is decided. */
    record Cleared() implements Answer {}

    /** The newest objects of some changed keys, tombstones included. */
    record Changes(List<StoredObject> objects, Bookmark next, Lag lag) implements Answer {}

    /** So many replicas hold the writes, and the home is one of them; 0 if that is not known. */
    record Counted(int replicas) implements Answer {}

    /** The counts of the wanted databases. An estimate leaves out those that the leader has not begun to count. */
    record KeysCounted(List<KeyCount> databases) implements Answer {}

    /**
     * The keys of one database in one shard.
     *
     * @param slots how many slots have been counted, the last perhaps in part
     * @param expiring how many of the keys have an expiry
     * @param meanTtlMs the time that those have left
     */
    record KeyCount(int database, int slots, long keys, long expiring, long meanTtlMs) {}

    /** The leader is still scanning for an exact count. The door should ask again, with this time of the shard. */
    record StillCounting(long sinceMs) implements Answer {}

    /**
     * A place in a log of changed keys in one shard and term.
     *
     * @param session of the leader's lane. With {@code logId}, it names the log in the cluster
     * @param offset how many changes were logged before
     */
    record LogPosition(long session, long logId, long offset) implements Answer {

        public boolean isInLogOf(LogPosition other) {
            return session == other.session && logId == other.logId;
        }

        public LogPosition plus(long changes) {
            return new LogPosition(session, logId, offset + changes);
        }
    }

    /** The changes that follow the position of a {@link ReadLog}, without a gap. */
    record Logged(List<KeyChange> changes) implements Answer {}

    /** A key has got a new value, or was deleted. From feature level 23 on, a negative revision is about its bucket. */
    record KeyChange(Key key, long revision) {

        /** A database of the bucket was flushed in this shard. */
        public static final long FLUSHED = -1;

        /** The shared log has no further changes of the bucket, until a {@link FindSharedLogEnd} names it again. */
        public static final long UNLOGGED = -2;

        /** About what it takes on the heap. */
        public int weightBytes() {
            return 128 + key.bytes().length;
        }
    }

    /** Why a question has no result. */
    enum Unanswered implements Answer {
        /** No leader has answered. The door may ask again. */
        UNAVAILABLE,
        /** A lane has no room for further watches. */
        OVERLOADED,
        /** The changes since the bookmark are not known, the home may lack the counted writes, or the view is gone. */
        FORGOTTEN
    }

    record ToLeader(long id, Question question) implements WatchMessage {}

    record FromLeader(long id, Answer answer) implements WatchMessage {}

    /** Asks a replica for the next page of the poll's scan. */
    record ReadStates(long id, long epoch, Poll poll) implements WatchMessage {}

    /**
     * The selected keys of one page.
     *
     * @param reached the last key that was read; null at the end of the slots
     * @param horizonMs the replica's horizon after the read
     */
    record States(long id, List<KeyState> keys, @Nullable Key reached, long horizonMs) implements WatchMessage {}

    /** Asks a replica whether it has this hash of the slots, and so the same objects as the home. */
    record Compare(long id, long epoch, SlotRange slots, long hash, Durability durability) implements WatchMessage {}

    record Compared(long id, boolean isSame) implements WatchMessage {}

    /** The replica cannot answer a {@link ReadStates}. */
    record NoStates(long id) implements WatchMessage {}

    /**
     * What a replica has of one key.
     *
     * @param expiresAtMs see {@link Sibling#dueMs}; 0 for a tombstone
     * @param object null if the watch has it already
     */
    record KeyState(
            Key key,
            long revision,
            long expiresAtMs,
            @Nullable KvObject object) {
        /** The state for a watch that has all revisions up to {@code after}. */
        public static KeyState of(StoredObject stored, long after) {
            Sibling value = stored.object().newest(0);
            long revision = stored.object().highestHlc();
            return new KeyState(
                    stored.key(),
                    revision,
                    value == null ? 0 : value.dueMs(),
                    revision > after ? stored.object() : null);
        }

        public int sizeBytes() {
            return key.bytes().length + (object == null ? 0 : object.sizeBytes());
        }
    }
}
