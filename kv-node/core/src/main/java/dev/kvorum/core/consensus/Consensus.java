package dev.kvorum.core.consensus;

import dev.kvorum.core.consensus.ConsensusEffect.LogLost;
import dev.kvorum.core.consensus.ConsensusEffect.Refused;
import dev.kvorum.core.consensus.ConsensusEffect.Trace;
import dev.kvorum.core.consensus.ConsensusInput.Applied;
import dev.kvorum.core.consensus.ConsensusInput.ChunkFailed;
import dev.kvorum.core.consensus.ConsensusInput.ChunkLoaded;
import dev.kvorum.core.consensus.ConsensusInput.Received;
import dev.kvorum.core.consensus.ConsensusInput.Recovered;
import dev.kvorum.core.consensus.ConsensusInput.Request;
import dev.kvorum.core.consensus.ConsensusInput.Stored;
import dev.kvorum.core.consensus.ConsensusInput.Tick;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.Position;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Append;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Appended;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Ballot;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Cause;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Chunk;
import dev.kvorum.core.consensus.packet.ConsensusMessage.ChunkTaken;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Heartbeat;
import dev.kvorum.core.consensus.packet.ConsensusMessage.HeartbeatReply;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Mismatch;
import dev.kvorum.core.consensus.packet.ConsensusMessage.PreVote;
import dev.kvorum.core.consensus.packet.ConsensusMessage.PreVoteReply;
import dev.kvorum.core.consensus.packet.ConsensusMessage.StandNow;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Vote;
import dev.kvorum.core.consensus.packet.ConsensusMessage.VoteReply;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import dev.kvorum.core.step.Invariants;
import dev.kvorum.core.step.Machine;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One replica of a Raft group, as a state machine without I/O. A node has one instance per group, and only the thread
 * that owns the group calls it.
 *
 * <p>The shell first passes {@link Recovered}. Then it passes a {@link Tick} every {@link #TICK_MS} ms, each packet
 * that arrives, and a {@link Stored} when a requested disk write is durable. It must carry out the emitted effects in
 * order. There is no input for a failed write: the shell ends the process, and the next start recovers from the disk.
 */
public final class Consensus implements Machine<ConsensusInput, ConsensusEffect> {

    /** How often the caller must pass in a {@link Tick}, in milliseconds. Timeouts are checked only on a tick. */
    public static final int TICK_MS = 50;

    private final ReplicaState own;
    private final RaftElection election;
    private final Following following;
    private final Applying applying;

    private @Nullable RaftLeader leadership;
    private long lastTransferId;
    private boolean recovered;

    /**
     * Creates a Raft replica, whose first input must be {@link Recovered}.
     *
     * @param group the number of the Raft group, sent in every packet
     * @param random draws the election timeouts; must not be shared, so that a simulated run can be repeated
     */
    public Consensus(int group, ReplicaId id, ConsensusConfig config, RandomGenerator random) {
        own = new ReplicaState(group, id, config);
        election = new RaftElection(own, random);
        following = new Following(own);
        applying = new Applying(own);
    }

    // ---- the state of this replica, for the shell

    public Role role() {
        return own.role();
    }

    public long term() {
        return own.term();
    }

    /** The leader of the group, as far as this replica knows; null when it knows of none. */
    public @Nullable ReplicaId leader() {
        return own.leader();
    }

    /**
     * The latest configuration in this replica's log. A configuration is in force as soon as it is appended, even
     * before it is committed.
     */
    public Configuration configuration() {
        return own.configuration();
    }

    /** The position of the last entry in this replica's log. That entry may not be durable yet. */
    public Position last() {
        return own.log.last();
    }

    public long commitIndex() {
        return own.commit();
    }

    public ReplicaId id() {
        return own.id;
    }

    public long appliedIndex() {
        return applying.applied();
    }

    /** When this leader last heard the member. The largest long for itself, and if this replica does not lead. */
    public long heardMs(ReplicaId member) {
        return leadership == null ? Long.MAX_VALUE : leadership.heardMs(member);
    }

    /** This leader and the members that have answered the heartbeats of its latest read; empty if it does not lead. */
    public List<ReplicaId> confirmers() {
        return leadership == null ? List.of() : leadership.confirmers();
    }

    /**
     * Serialises all state that decides how this Raft replica reacts to input, except times: two replicas that write
     * the same bytes behave alike. The simulator's exhaustive search uses these bytes to recognise a state that it has
     * visited before.
     */
    public void describe(WireWriter out) {
        own.describe(out);
        election.describe(out);
        following.describe(out);
        applying.describe(out);
        if (leadership != null) {
            leadership.describe(out);
        }
    }

    @Override
    public void step(long nowMs, ConsensusInput input, Consumer<? super ConsensusEffect> out) {
        Invariants.check(recovered != input instanceof Recovered, "%s is out of turn at %s", input, own.id);
        if (own.role() == Role.LOST) {
            if (input instanceof Request request) {
                out.accept(new Refused(request.requestId(), new Refusal.Lost()));
            }
            return;
        }
        switch (input) {
            case Recovered found -> onRecovered(nowMs, found, out);
            case Tick() -> onTick(nowMs, out);
            case Received(ConsensusPacket packet) -> onReceived(nowMs, packet, out);
            case Stored(long opId) -> onStored(nowMs, opId, out);
            case Applied(long index) -> applying.onApplied(index, out);
            case Request request -> onRequest(nowMs, request, out);
            case ChunkLoaded loaded -> onChunkLoaded(nowMs, loaded, out);
            case ChunkFailed(long transferId) -> onChunkFailed(transferId, out);
        }
        makeProgress(nowMs, out);
        own.storeTerm(out);
    }

    // ---- start

    private void onRecovered(long nowMs, Recovered found, Consumer<? super ConsensusEffect> out) {
        recovered = true;
        String loss = Recovery.loss(found.saved(), found.damage());
        if (loss != null) {
            own.become(Role.LOST, null, out);
            out.accept(new LogLost(loss));
            return;
        }
        own.recover(found.saved());
        applying.restart(found.saved().applied().index());
        election.postpone(nowMs);
        out.accept(new ConsensusEffect.ConfigurationChanged(own.configuration()));
    }

    // ---- time

    private void onTick(long nowMs, Consumer<? super ConsensusEffect> out) {
        if (leadership == null) {
            if (election.isDue(nowMs)) {
                stand(nowMs, out);
            }
        } else if (leadership.isInTouch(nowMs)) {
            leadership.onTick(nowMs, out);
        } else {
            out.accept(new Trace(new ConsensusTrace.LostTouch(own.term())));
            becomeFollower(nowMs, null, out);
        }
    }

    private void stand(long nowMs, Consumer<? super ConsensusEffect> out) {
        if (!own.mayStand()) {
            // A learner that went on naming a silent leader would refuse a recovery by force.
            becomeFollower(nowMs, null, out);
            election.postpone(nowMs);
        } else if (election.standForPreVote(nowMs, out)) {
            election.stand(nowMs, Cause.SILENCE, out);
        }
    }

    // ---- packets

    private void onReceived(long nowMs, ConsensusPacket packet, Consumer<? super ConsensusEffect> out) {
        if (packet.group() != own.group || !packet.to().equals(own.id)) {
            out.accept(new Trace(new ConsensusTrace.Misdirected(packet)));
        } else if (packet.message() instanceof PreVote asked) {
            election.onPreVote(nowMs, packet, asked, out);
        } else if (packet.message() instanceof PreVoteReply(Ballot ballot) && ballot == Ballot.GRANTED) {
            onPreVoteGranted(nowMs, packet, out);
        } else if (!isDisturbance(nowMs, packet)) {
            onCurrent(nowMs, packet, out);
        }
    }

    /**
     * Whether to drop a vote request without looking at its term, because this replica has just heard from its leader
     * (Raft dissertation 4.2.3). A replica that was cut off or removed stands for election with ever higher terms;
     * without this check it would depose a healthy leader each time.
     */
    private boolean isDisturbance(long nowMs, ConsensusPacket packet) {
        return packet.message() instanceof Vote(Position _, Cause cause)
                && cause == Cause.SILENCE
                && election.isLeaseHeld(nowMs);
    }

    private void onPreVoteGranted(long nowMs, ConsensusPacket packet, Consumer<? super ConsensusEffect> out) {
        boolean isAwaited = own.role() == Role.PRE_CANDIDATE && packet.term() == own.term() + 1;
        if (isAwaited && election.isGranted(packet.from())) {
            election.stand(nowMs, Cause.SILENCE, out);
        }
    }

    private void onCurrent(long nowMs, ConsensusPacket packet, Consumer<? super ConsensusEffect> out) {
        if (packet.term() > own.term()) {
            own.raiseTerm(packet.term());
            following.onNewTerm();
            becomeFollower(nowMs, null, out);
        }
        if (packet.term() < own.term()) {
            following.answerOld(packet, out);
            return;
        }
        switch (packet.message()) {
            case Vote asked -> election.onVote(nowMs, packet.from(), asked, out);
            case VoteReply(Ballot ballot) -> onVoteReply(nowMs, packet.from(), ballot, out);
            case Append _, Heartbeat _, Chunk _ -> onLeader(nowMs, packet, out);
            case StandNow() -> onStandNow(nowMs, out);
            case Appended _, Mismatch _, HeartbeatReply _, ChunkTaken _ -> onAnswer(nowMs, packet, out);
            case PreVote _, PreVoteReply _ -> {}
        }
    }

    private void onLeader(long nowMs, ConsensusPacket packet, Consumer<? super ConsensusEffect> out) {
        ReplicaId leader = packet.from();
        Invariants.check(leadership == null, "%s and %s lead in term %d", own.id, leader, own.term());
        election.hearLeader(nowMs);
        own.become(Role.FOLLOWER, leader, out);
        switch (packet.message()) {
            case Append append -> following.onAppend(leader, append, out);
            case Heartbeat heartbeat -> following.onHeartbeat(leader, heartbeat, out);
            case Chunk chunk -> following.onChunk(leader, chunk, out);
            case PreVote _, PreVoteReply _, Vote _, VoteReply _, StandNow _ -> {}
            case Appended _, Mismatch _, HeartbeatReply _, ChunkTaken _ -> {}
        }
    }

    private void onVoteReply(long nowMs, ReplicaId from, Ballot ballot, Consumer<? super ConsensusEffect> out) {
        if (own.role() == Role.CANDIDATE && ballot == Ballot.GRANTED && election.isGranted(from)) {
            becomeLeader(nowMs, out);
        }
    }

    private void onStandNow(long nowMs, Consumer<? super ConsensusEffect> out) {
        if (own.role() == Role.FOLLOWER && own.isVoter()) {
            election.stand(nowMs, Cause.HANDOVER, out);
        }
    }

    private void onAnswer(long nowMs, ConsensusPacket packet, Consumer<? super ConsensusEffect> out) {
        Progress from = leadership == null ? null : leadership.progress(packet.from());
        if (leadership == null || from == null) {
            return;
        }
        from.heardMs = nowMs;
        switch (packet.message()) {
            case Appended(long matchIndex) -> leadership.onAppended(nowMs, from, matchIndex, out);
            case Mismatch mismatch -> leadership.onMismatch(nowMs, from, mismatch, out);
            case HeartbeatReply reply -> leadership.onHeartbeatReply(nowMs, from, reply, out);
            case ChunkTaken taken -> leadership.onChunkTaken(nowMs, from, taken, out);
            case PreVote _, PreVoteReply _, Vote _, VoteReply _, Append _, Heartbeat _, Chunk _, StandNow _ -> {}
        }
    }

    // ---- disk

    private void onStored(long nowMs, long opId, Consumer<? super ConsensusEffect> out) {
        if (own.onStored(opId, out)) {
            applying.restart(own.log.base().index());
        }
        if (own.role() == Role.CANDIDATE && own.outbox.isStored(own.termOp()) && election.isGranted(own.id)) {
            becomeLeader(nowMs, out);
        }
    }

    private void onChunkLoaded(long nowMs, ChunkLoaded loaded, Consumer<? super ConsensusEffect> out) {
        if (leadership != null) {
            leadership.onChunkLoaded(nowMs, loaded, out);
        }
    }

    private void onChunkFailed(long transferId, Consumer<? super ConsensusEffect> out) {
        if (leadership != null) {
            leadership.onChunkFailed(transferId, out);
        }
    }

    // ---- requests

    private void onRequest(long nowMs, Request request, Consumer<? super ConsensusEffect> out) {
        if (leadership == null) {
            out.accept(new Refused(request.requestId(), new Refusal.NotLeader(own.leader())));
        } else {
            leadership.requests.on(nowMs, request, out);
        }
    }

    // ---- roles

    private void becomeFollower(long nowMs, @Nullable ReplicaId leader, Consumer<? super ConsensusEffect> out) {
        RaftLeader former = leadership;
        leadership = null;
        own.become(Role.FOLLOWER, leader, out);
        if (former != null) {
            election.postpone(nowMs);
            lastTransferId = former.resign(out);
        }
    }

    private void becomeLeader(long nowMs, Consumer<? super ConsensusEffect> out) {
        own.become(Role.LEADER, own.id, out);
        leadership = new RaftLeader(nowMs, own, lastTransferId);
        leadership.append(nowMs, Entry.Kind.NO_OP, new byte[0], out);
        leadership.beat(out);
    }

    /**
     * Runs after each input and does the work that has become possible. A leader commits entries, answers reads,
     * continues a leadership transfer, or steps down if it was removed. Every replica passes committed entries on to be
     * applied.
     */
    private void makeProgress(long nowMs, Consumer<? super ConsensusEffect> out) {
        if (leadership != null) {
            leadership.advance();
            leadership.serveReads(applying.applied(), out);
            leadership.requests.goOnHandingOver(nowMs, out);
            if (!own.isVoter() && own.configurations.latestIndex() <= own.commit()) {
                leadership.beat(out); // this heartbeat announces that the leader's own removal is committed
                becomeFollower(nowMs, null, out);
            }
        }
        applying.handOut(out);
    }

    @Override
    public String toString() {
        return own.id + " " + own.role() + " in term " + own.term() + ", log to " + own.log.last() + ", committed "
                + own.commit() + ", applied " + applying.applied();
    }
}
