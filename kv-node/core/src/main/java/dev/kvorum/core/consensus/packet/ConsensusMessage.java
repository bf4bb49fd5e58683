package dev.kvorum.core.consensus.packet;

import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.Mark;
import dev.kvorum.core.consensus.log.Position;
import java.util.Arrays;
import java.util.List;

/** The messages between the replicas of a Raft group. The term of a message is in its {@link ConsensusPacket}. */
public sealed interface ConsensusMessage {

    /** A voter's decision. The ordinal is the code on the wire, so constants may only be appended. */
    enum Ballot {
        GRANTED,
        REFUSED
    }

    /** Why a replica stands for election. The ordinal is the code on the wire, so constants may only be appended. */
    enum Cause {
        /** The replica has not heard from a leader for an election timeout. */
        SILENCE,
        /**
         * The leader asked the replica to take over (Raft dissertation 3.10). So voters may grant the vote although
         * they have just heard from that leader.
         */
        HANDOVER
    }

    /** Asks whether the receiver would vote for the sender (Raft dissertation 9.6). Changes nothing at the receiver. */
    record PreVote(Position last) implements ConsensusMessage {}

    /** Answers a {@link PreVote}. */
    record PreVoteReply(Ballot ballot) implements ConsensusMessage {}

    /**
     * Asks for a vote (Raft dissertation 3.4).
     *
     * @param last where the candidate's log ends
     */
    record Vote(Position last, Cause cause) implements ConsensusMessage {}

    /** Answers a {@link Vote}. A granted vote is durable before the reply is sent. */
    record VoteReply(Ballot ballot) implements ConsensusMessage {}

    /**
     * Brings entries of the leader's log to a follower (Raft dissertation 3.5). Without entries it only asks whether
     * the two logs agree.
     *
     * @param previous the position of the entry before the first of {@code entries}
     * @param commit the leader's commit index
     */
    record Append(Position previous, long commit, List<Entry> entries) implements ConsensusMessage {
        public Append {
            entries = List.copyOf(entries);
        }
    }

    /**
     * Answers an {@link Append} or the last {@link Chunk}: the sender holds the leader's log durably up to
     * {@code matchIndex}.
     */
    record Appended(long matchIndex) implements ConsensusMessage {}

    /**
     * A follower's rejection of an {@link Append}: its log lacks the entry that precedes the new ones, so it cannot
     * append them.
     *
     * @param previousIndex the index of the entry that the follower lacks
     * @param agreed the last position in the follower's log at which both logs may still match; the leader continues
     *     its search there (Raft dissertation, end of 3.5)
     */
    record Mismatch(long previousIndex, Position agreed) implements ConsensusMessage {}

    /**
     * Tells followers that the leader is alive (Raft dissertation 3.4).
     *
     * @param round numbers the batch of linearizable reads that the leader is confirming. The reply repeats it, so the
     *     leader knows which reads the reply counts for (dissertation 6.4)
     * @param commit the leader's commit index, but not beyond the last entry that the receiver has acknowledged
     */
    record Heartbeat(long round, long commit) implements ConsensusMessage {}

    /**
     * A follower's answer to a {@link Heartbeat}.
     *
     * @param agreed the index up to which the follower knows that its log matches the leader's. Only append messages of
     *     this term that arrived since the follower started count. If this is below the index that the follower
     *     acknowledged earlier, it may have restarted, so the leader compares the logs again
     */
    record HeartbeatReply(long round, long agreed) implements ConsensusMessage {}

    /**
     * A piece of a snapshot, for a replica that needs entries which the leader's log no longer has (Raft dissertation,
     * chapter 5).
     *
     * @param mark the last log position that the snapshot includes, and the group's configuration there
     * @param offset of the piece, in bytes
     * @param totalBytes of the whole snapshot
     */
    @SuppressWarnings("ArrayRecordComponent") // equals() below compares the content
    record Chunk(Mark mark, long offset, long totalBytes, byte[] bytes) implements ConsensusMessage {
        public boolean isLast() {
            return offset + bytes.length == totalBytes;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Chunk that
                    && mark.equals(that.mark)
                    && offset == that.offset
                    && totalBytes == that.totalBytes
                    && Arrays.equals(bytes, that.bytes);
        }

        @Override
        public int hashCode() {
            return mark.hashCode() * 31 + Arrays.hashCode(bytes);
        }

        @Override
        public String toString() {
            return "Chunk[" + mark.position() + ", " + offset + "+" + bytes.length + " of " + totalBytes + "]";
        }
    }

    /**
     * Answers a {@link Chunk}: the follower has received the snapshot of log index {@code markIndex} up to the byte
     * {@code nextOffset}, where the leader should continue.
     */
    record ChunkTaken(long markIndex, long nextOffset) implements ConsensusMessage {}

    /** Sent by a leader that hands over: the receiver should stand for election at once (Raft dissertation 3.10). */
    record StandNow() implements ConsensusMessage {}
}
