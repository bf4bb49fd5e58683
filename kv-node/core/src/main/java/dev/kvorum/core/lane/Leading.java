package dev.kvorum.core.lane;

import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What the other protocols of a lane need of leader mode. All calls, in both directions, happen within a step. */
public interface Leading {
    /** A client request for a leader bucket. Its coordinator answers it at the deadline, if the leader has not. */
    interface Call {
        ClientRequest request();

        /** Identifies the request within the lane, also after it was routed anew. */
        default Object origin() {
            return this;
        }

        boolean isAnswered();

        /** When the request is refused if it still waits for a turn of the event loop. */
        default long givesUpAtMs() {
            return Long.MAX_VALUE;
        }

        default long deadlineMs() {
            return Long.MAX_VALUE;
        }

        /** Moves the deadline if it is nearer than this, here and at the nodes that have forwarded the request. */
        default void prolong(int leastMs) {}

        /** By how much the deadline has moved in all. */
        default int prolongedMs() {
            return 0;
        }

        /** Gives up what {@link #hold} has charged. */
        default void releaseMemory() {}

        /** What the request has last asked {@link #hold} for, also in an earlier attempt. */
        default long wantedBytes() {
            return 0;
        }

        /** From now on the request may take effect, so a timeout is {@code unknown}. */
        void onJournaled();

        /** Does nothing if the request has its answer. */
        void answer(ClientReply reply);

        /** Lets a request that has had no effect, and will have none, begin again at the present home. */
        void routeAnew();

        /**
         * Charges what the request keeps in memory. If this returns false, it must be answered with {@code
         * Effort.CROWDED}. The node's own calls are few at a time, and are not charged.
         *
         * @param expectedBytes what the request will probably need in the end
         */
        default boolean hold(long bytes, long expectedBytes) {
            return true;
        }
    }

    /** A call that may have come from another node. */
    interface Forwardable extends Call {
        /** The node that waits for the reply, and may confirm it; null if there is none. */
        @Nullable
        NodeId forwarder();

        /** Sends that node the reply as {@link LeaderMessage.Unconfirmed}. */
        void answerUnconfirmed(Term term, ClientReply reply);

        LeaderMessage.@Nullable Ticket ticket();

        /** Tells the sender that the ticket is not valid in this term, and that the write has had no effect. */
        void turnAway(Term term);
    }

    /** Hears what this node decides as a leader. It may call {@link #flush}. */
    interface Listener {
        /**
         * The newest object of each key that has changed since the last call, hidden keys included, in no order. The
         * first call of a term has the adopted objects. All later changes have revisions above {@code time}.
         */
        void onDecided(int shard, long time, List<StoredObject> objects);

        void onTermEnded(int shard);

        /** Whether a client may be waiting to hear of the shard's changes, so that none is deferred. */
        default boolean awaitsChanges(int shard) {
            return false;
        }

        /**
         * A new mark for this bucket number is decided, and nothing after it is published yet. The listener must not
         * call the leader now, except for its {@link #ownStore}.
         */
        default void onCleared(int shard, int bucket) {}

        /** The term begins with a mark of an earlier one. The same limit applies. */
        default void onMarkAdopted(int shard, int bucket) {}
    }

    /** What a cut needs of one term: a store that holds whole rounds for a moment. Clients are served meanwhile. */
    interface Publisher {
        /** Keeps the objects of all further rounds in the journal, until {@link #resume}. */
        void pause();

        /** Whether all rounds from before the pause are published, and so are in this node's store. */
        boolean isIdle();

        /** Does nothing without a pause, or after the end of the term. */
        void resume();

        /** Keeps transactions across slots from changing the shard, for at most so long (rule T14). */
        Closing close(int maxMs);

        /** Lets the further writes of clients at such keys wait, until {@link #releaseWrites}. */
        void holdWrites(Predicate<Key> which);

        /** Does nothing unless writes are held. */
        void releaseWrites();
    }

    /** The time for which a shard is closed to transactions across slots. */
    interface Closing {

        /** False from its end on, which comes with its time, its term, or {@link #reopen}. */
        boolean holds();

        /** Whether it holds, and the decided rounds have the shard's part of every transaction that can commit. */
        boolean isDrained();

        void reopen();
    }

    /** What counts and listings need to know of a leader, to go by its own store. */
    interface OwnStore {

        /** Whether rule 7 has ended for these slots. The store may still be writing some of their objects. */
        boolean isCaughtUp(SlotRange slots);

        /** Whether it has ended, and the store can show all objects that the compared hashes have included. */
        boolean isComplete(SlotRange slots);

        /** Compares the hashes of these slots with those of the other voters, unless that is done or under way. */
        void catchUp(int bucket, SlotRange slots);

        /** Whether the journal holds nothing, so that a flush would store nothing. */
        boolean isFlushed();

        /** The decided marks, which include all whose values may still be stored. */
        ClearMarks marks();

        /**
         * Takes a mark out of the journal, once a majority has deleted all that it hides. Returns false, and keeps
         * the mark, if it is later than this time.
         */
        boolean dropMark(int bucket, long upTo);

        /** The time by which the shard's values expire. It falls only after most clocks were ahead. */
        long timeMs();

        /** The time of the shard's next revision. */
        long revisionMs();
    }

    /** Knows how many keys the objects have that the lane has handed to its store. */
    interface Counter {

        /** Empty unless the database was counted in this term. Values that have expired since then may count. */
        OptionalLong keys(int shard, int database);
    }

    /** Null unless this node leads the shard, and has got a round decided. */
    @Nullable
    OwnStore ownStore(int shard);

    /** The same object throughout a term; null unless this node leads the shard, and has got a round decided. */
    @Nullable
    Publisher publisher(int shard);

    /** Whether this node leads the shard, or stands for election. Another node may have won a later term. */
    boolean leads(int shard);

    /** Carries out a request for a shard that this node {@link #leads}, or reads a spilled answer that it holds. */
    void take(int shard, Call call);

    /**
     * Gets a round decided and its objects published, and then tells that round's time. Each write up to that revision,
     * or a newer one of its key, is then in the stores of a majority. Writes of earlier terms need not be in this
     * node's. The result is empty if this node does not lead the shard, stops leading it, or needs over five seconds.
     */
    void flush(int shard, Consumer<OptionalLong> done);

    /** The same after the shard's present intents have ended, whose transactions may be acknowledged (rule T16). */
    void flushAfterIntents(int shard, Consumer<OptionalLong> done);

    /**
     * A test that holds once the listeners have heard of all writes that this term has taken so far, also of those in
     * intents (rule T16). Unlike a flush, it causes no round. It means nothing after the end of the term.
     */
    BooleanSupplier decidesPresentWrites(int shard);

    /** Answers a {@link WatchMessage.Clear} exactly once, for a shard that this node {@link #leads}. */
    void clear(int shard, WatchMessage.Clear question, Consumer<WatchMessage.Answer> door);

    void countBy(Counter counter);

    /** Answers exactly once, whoever leads the shard by now. */
    void read(WatchMessage.ReadView question, Consumer<WatchMessage.Answer> door);

    /** Whether this replica's store may have values that a mark hides. */
    boolean hasMarks(int shard);

    /** The decided marks of a shard that this node serves as its leader; otherwise those in its journal. */
    ClearMarks marks(int shard);

    void listen(Listener listener);

    /** The highest term that this node has promised as a replica of the shard. */
    Term promised(int shard);

    /** The shard's time in this replica's journal; 0 if it has none. */
    long journalTime(int shard);

    /** What has become of a forwarded write; null unless this node leads its shard, and can tell already. */
    LeaderMessage.@Nullable Verdict verdict(LeaderMessage.Inquiry inquiry);

    void release(LeaderMessage.Release release);

    /** Whether this replica must still get a journal of the shard's present epoch before it may become complete. */
    boolean lacksJournal(int shard);
}
