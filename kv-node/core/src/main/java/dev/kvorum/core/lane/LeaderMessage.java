package dev.kvorum.core.lane;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of leader mode. They are sent only in a cluster that has a leader bucket. */
public sealed interface LeaderMessage extends ReplicationMessage.OfLeader {
    /** Asks a replica to refuse all lower terms from now on. */
    record Prepare(long id, int shard, Term term) implements LeaderMessage {}

    /**
     * Answer to {@link Prepare}: the promise is synced.
     *
     * @param leastTime the lowest timestamp that the replica's horizon lets pass
     */
    record Promised(long id, int shard, Term term, Journal journal, long leastTime) implements LeaderMessage {}

    /** Asks a replica to keep this journal in place of an earlier one. */
    record Propose(long id, int shard, Journal journal, Durability durability) implements LeaderMessage {
        public Propose(long id, int shard, Journal journal) {
            this(id, shard, journal, Durability.FSYNC);
        }

        @Override
        public long valueBytes() {
            return journal.sizeBytes();
        }
    }

    /** Asks a replica to add a round to its journal. Needs feature level 13. */
    record ProposePart(long id, int shard, PartialRound part, Durability durability) implements LeaderMessage {
        public ProposePart(long id, int shard, PartialRound part) {
            this(id, shard, part, Durability.FSYNC);
        }

        @Override
        public long valueBytes() {
            return part.changes().length;
        }
    }

    /**
     * A {@link ProposePart} whose round lacks objects that the replica has in the intents which the round deletes.
     * Needs feature level 21.
     */
    record ProposeByReference(ProposePart rest, List<Committed> objects) implements LeaderMessage {
        @Override
        public long id() {
            return rest.id();
        }

        @Override
        public long valueBytes() {
            long bytes = rest.valueBytes();
            for (Committed named : objects) {
                bytes += named.key().bytes().length + 2L * Long.BYTES;
            }
            return bytes;
        }
    }

    /** The key's object in an intent gets this revision, and then has this digest. */
    record Committed(Key key, long revision, long digest) {}

    /** Tells a replica that a request now waits for the sender's deferred writes. Needs feature level 21. */
    record SyncDeferred(long id) implements LeaderMessage {}

    /** Answer to {@link ProposePart}: the replica lacks the round before it, and needs the whole journal. */
    record Lagging(long id, int shard, Term term) implements LeaderMessage {}

    /** Answer to either proposal: this round, or a later one of its term, is synced. */
    record Accepted(long id, int shard, Term term, long round) implements LeaderMessage {}

    /** Refuses a message, because the replica has promised this higher term. */
    record Outbid(long id, int shard, Term promised) implements LeaderMessage {}

    /** Asks a replica which of these terms it would still accept. A later question has a higher id. */
    record Confirm(long id, List<ShardTerm> terms) implements LeaderMessage {}

    /** Answer to {@link Confirm}. */
    record Confirmed(long id, List<ShardTerm> terms) implements LeaderMessage {}

    /**
     * Answers a forwarded request that wrote nothing, and is its {@link Confirm} too. The receiver and the leader are a
     * majority, so the receiver passes the reply on if it would still accept the term, and else routes it anew.
     */
    record Unconfirmed(long id, int shard, Term term, ClientReply reply) implements LeaderMessage {
        @Override
        public long valueBytes() {
            return reply.heapBytes();
        }
    }

    /**
     * The leader of {@code term} has got the journal decided that it adopted. In these slots, the rounds of the term
     * {@code adopted} up to {@code round} have taken effect, and later ones never will.
     *
     * @param replicas how many hold that journal
     * @param zones in how many zones they are
     */
    record Started(long id, SlotRange slots, Term term, Term adopted, long round, int replicas, int zones)
            implements LeaderMessage {}

    /**
     * Asks what has become of a forwarded write. A replica that does not lead the slot's shard passes the question on
     * to its home, which the asker may be unable to reach.
     *
     * @param id the number of the write's {@link Ticket}
     * @param term the term of that ticket
     */
    record Inquiry(long id, NodeId asker, long session, int slot, Term term) implements LeaderMessage {}

    /**
     * Answers an {@link Inquiry}, or turns away a write whose ticket is not valid.
     *
     * @param term the leader's term
     * @param reply null if the write has had no effect, and will have none
     */
    record Verdict(
            long id, NodeId asker, Term term, @Nullable ClientReply reply, long carriedInterval)
            implements LeaderMessage {
        public Verdict(long id, NodeId asker, Term term, @Nullable ClientReply reply) {
            this(id, asker, term, reply, 0);
        }

        @Override
        public long valueBytes() {
            return reply == null ? 0 : reply.heapBytes();
        }
    }

    /**
     * Tells the sender of a request that runs long, or waits for one that does, to wait longer. Needs feature level 13.
     *
     * @param id that of the {@link ReplicationMessage.Forward}
     * @param totalMs counts from the first deadline, so a delayed message cannot outlast the completion record
     */
    record Prolonged(long id, int totalMs) implements LeaderMessage {}

    /**
     * The sender will not ask about its writes to these slots that have ticket numbers below {@code id}.
     *
     * @param open the exceptions, in rising order. They need feature level 18
     */
    record Release(long id, long session, SlotRange slots, List<Long> open) implements LeaderMessage {

        public Release(long id, long session, SlotRange slots) {
            this(id, session, slots, List.of());
        }
    }

    /**
     * Goes with a write that is forwarded to a leader, so that its sender can learn the outcome from a later one.
     *
     * @param number the id of the {@link ReplicationMessage.Forward}, which rises within the sender's session
     * @param term the only term in which the write may run
     * @param waitMs for how long the sender may ask about it
     * @param release spares the sender a message of its own
     */
    record Ticket(long number, Term term, int waitMs, Release release) {
        public long session() {
            return release.session();
        }

        /** Sessions and actors are random, so two series are equal only by a negligible chance. */
        public Notice.Cause cause() {
            return new Notice.Cause(31 * session() + term.actor() + (term.epoch() << 32) + term.number(), number);
        }
    }

    /** A term of one shard. */
    record ShardTerm(int shard, Term term) {}
}
