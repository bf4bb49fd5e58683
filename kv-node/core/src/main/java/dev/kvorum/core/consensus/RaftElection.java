package dev.kvorum.core.consensus;

import dev.kvorum.core.consensus.ConsensusEffect.Trace;
import dev.kvorum.core.consensus.log.Position;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Ballot;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Cause;
import dev.kvorum.core.consensus.packet.ConsensusMessage.PreVote;
import dev.kvorum.core.consensus.packet.ConsensusMessage.PreVoteReply;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Vote;
import dev.kvorum.core.consensus.packet.ConsensusMessage.VoteReply;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import dev.kvorum.core.wire.WireWriter;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Decides which replica leads next, by randomised timeouts (Raft dissertation 3.4) and pre-votes (9.6). A replica votes
 * only for a candidate whose log is up to date (3.6.1), and for none at all while it still hears its leader (4.2.3).
 */
final class RaftElection {

    private final ReplicaState own;
    private final RandomGenerator random;
    private final TreeSet<ReplicaId> granted = new TreeSet<>();
    private long deadlineMs;
    private long leaderHeardMs;

    RaftElection(ReplicaState own, RandomGenerator random) {
        this.own = own;
        this.random = random;
    }

    /** Starts the election timeout again, with a new random length. */
    void postpone(long nowMs) {
        int electionMs = own.config.timing().electionMs();
        deadlineMs = nowMs + electionMs + random.nextInt(electionMs);
    }

    void hearLeader(long nowMs) {
        leaderHeardMs = nowMs;
        postpone(nowMs);
    }

    boolean isDue(long nowMs) {
        return nowMs >= deadlineMs;
    }

    /**
     * Whether this replica leads, or has heard from its leader within the election timeout. Then it votes for no other
     * candidate.
     */
    boolean isLeaseHeld(long nowMs) {
        return own.role() == Role.LEADER
                || (own.leader() != null
                        && nowMs - leaderHeardMs < own.config.timing().electionMs());
    }

    // ---- standing for election

    /**
     * Asks the other voters whether they would vote for this replica (Raft dissertation 9.6). The term stays as it is,
     * so a replica that was cut off does not disturb the group when it returns. Returns true when the replica's own
     * vote is a majority already.
     */
    boolean standForPreVote(long nowMs, Consumer<? super ConsensusEffect> out) {
        own.become(Role.PRE_CANDIDATE, null, out);
        out.accept(new Trace(new ConsensusTrace.Stood(Role.PRE_CANDIDATE, own.term() + 1)));
        begin(nowMs);
        for (ReplicaId voter : own.configuration().voters()) {
            if (!voter.equals(own.id)) {
                out.accept(new ConsensusEffect.Send(own.packet(voter, own.term() + 1, new PreVote(own.log.last()))));
            }
        }
        return isGranted(own.id);
    }

    /**
     * Begins a new term, votes for itself and asks the other voters for their votes. The requests leave once the term
     * and the vote are durable: after a crash the replica could otherwise vote for another candidate in the same term.
     */
    void stand(long nowMs, Cause cause, Consumer<? super ConsensusEffect> out) {
        own.stand();
        own.become(Role.CANDIDATE, null, out);
        out.accept(new Trace(new ConsensusTrace.Stood(Role.CANDIDATE, own.term())));
        begin(nowMs);
        for (ReplicaId voter : own.configuration().voters()) {
            if (!voter.equals(own.id)) {
                own.sendOnce(own.termOp(), voter, new Vote(own.log.last(), cause), out);
            }
        }
    }

    private void begin(long nowMs) {
        granted.clear();
        postpone(nowMs);
    }

    /**
     * Counts a vote or pre-vote that was granted to this replica. Returns whether a majority of the voters has granted
     * by now.
     */
    boolean isGranted(ReplicaId voter) {
        granted.add(voter);
        return own.configuration().isMajority(granted);
    }

    // ---- voting

    void onPreVote(long nowMs, ConsensusPacket packet, PreVote asked, Consumer<? super ConsensusEffect> out) {
        boolean grant = packet.term() > own.term() && !isLeaseHeld(nowMs) && isUpToDate(asked.last());
        PreVoteReply reply = new PreVoteReply(grant ? Ballot.GRANTED : Ballot.REFUSED);
        long term = grant ? packet.term() : own.term();
        out.accept(new ConsensusEffect.Send(own.packet(packet.from(), term, reply)));
    }

    /**
     * Answers a vote request of the current term. If the request carried a later term, the caller has already raised
     * this replica's term to it.
     */
    void onVote(long nowMs, ReplicaId candidate, Vote asked, Consumer<? super ConsensusEffect> out) {
        boolean grant = own.leader() == null && own.mayVoteFor(candidate) && isUpToDate(asked.last());
        if (grant) {
            own.vote(candidate);
            postpone(nowMs);
        }
        VoteReply reply = new VoteReply(grant ? Ballot.GRANTED : Ballot.REFUSED);
        own.sendOnce(own.termOp(), candidate, reply, out);
    }

    private boolean isUpToDate(Position last) {
        return last.compareTo(own.log.last()) >= 0;
    }

    void describe(WireWriter out) {
        if (own.role() == Role.PRE_CANDIDATE || own.role() == Role.CANDIDATE) {
            out.putList(granted, voter -> voter.write(out));
        }
    }
}
