package dev.kvorum.sim.search;

import static dev.kvorum.sim.course.RaftLaws.require;

import dev.kvorum.core.consensus.Consensus;
import dev.kvorum.core.consensus.ConsensusConfig;
import dev.kvorum.core.consensus.ConsensusEffect;
import dev.kvorum.core.consensus.ConsensusInput;
import dev.kvorum.core.consensus.Role;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.Damage;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.HardState;
import dev.kvorum.core.consensus.log.Mark;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.consensus.log.Saved;
import dev.kvorum.core.consensus.packet.ConsensusMessage;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Appended;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Ballot;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Heartbeat;
import dev.kvorum.core.consensus.packet.ConsensusMessage.PreVote;
import dev.kvorum.core.consensus.packet.ConsensusMessage.PreVoteReply;
import dev.kvorum.core.consensus.packet.ConsensusMessage.VoteReply;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A Raft node in one state that the model checker has reached, rebuilt by replaying the inputs that led there. It runs
 * the real Raft state machine. Its disk writes finish only when the model checker says so.
 */
final class Revived {

    static final int GROUP = 1;

    /** A write to the disk that has not finished. */
    private record Pending(long opId, HardState hardState, List<Entry> entries) {}

    final List<ConsensusPacket> sent = new ArrayList<>();
    boolean becameLeader;

    private final Consensus machine;
    private final ArrayDeque<Pending> pending = new ArrayDeque<>();
    private final List<Entry> durable;
    private final List<Entry> visible;
    private HardState hardState;
    private Mark mark;

    Revived(Local local, ConsensusConfig config) {
        // Raft needs random numbers only for timeouts, and the model checker itself tries those in every order.
        machine = new Consensus(GROUP, id(local.node), config, () -> 0);
        hardState = local.origin.hardState();
        mark = local.origin.applied();
        durable = new ArrayList<>(local.origin.entries());
        visible = new ArrayList<>(durable);
        take(0, new ConsensusInput.Recovered(local.origin, new Damage.None()));
        local.chain().forEach(step -> take(step.nowMs, Objects.requireNonNull(step.input)));
    }

    static ReplicaId id(int node) {
        return new ReplicaId(new NodeId((node + 1L) << 60, 0, node), 0, 0);
    }

    static Configuration all() {
        List<ReplicaId> ids = new ArrayList<>();
        for (int node = 0; node < Bounds.NODES; node++) {
            ids.add(id(node));
        }
        return Configuration.ofVoters(ids);
    }

    /**
     * Handles an input. Afterwards {@link #sent} holds the packets that the node sent, and {@link #becameLeader} says
     * whether it won an election.
     */
    void take(long atMs, ConsensusInput input) {
        sent.clear();
        becameLeader = false;
        if (input instanceof ConsensusInput.Stored(long opId)) {
            end(opId);
        }
        List<ConsensusInput> more = new ArrayList<>();
        machine.step(atMs, input, effect -> carryOut(effect, more));
        // applied entries count as durable at once, because the log from which they come is durable
        for (int i = 0; i < more.size(); i++) {
            machine.step(atMs, more.get(i), effect -> carryOut(effect, more));
        }
    }

    private void end(long opId) {
        Pending first = pending.removeFirst();
        if (first.opId != opId) {
            throw new IllegalStateException("store " + opId + " ends before " + first.opId);
        }
        hardState = first.hardState;
        replace(durable, first.entries);
    }

    private static void replace(List<Entry> log, List<Entry> entries) {
        if (!entries.isEmpty()) {
            int from = (int) entries.getFirst().index() - 1;
            log.subList(Math.min(from, log.size()), log.size()).clear();
            log.addAll(entries);
        }
    }

    private void carryOut(ConsensusEffect effect, List<ConsensusInput> more) {
        switch (effect) {
            case ConsensusEffect.Send(ConsensusPacket packet) -> send(packet);
            case ConsensusEffect.Store store -> {
                pending.add(new Pending(store.opId(), store.hardState(), store.entries()));
                replace(visible, store.entries());
            }
            case ConsensusEffect.Apply apply -> {
                mark = apply.mark();
                more.add(new ConsensusInput.Applied(mark.index()));
            }
            case ConsensusEffect.LeaderChanged changed -> becameLeader |= changed.role() == Role.LEADER;
            case ConsensusEffect.Accepted _, ConsensusEffect.Refused _, ConsensusEffect.ReadReady _ -> {}
            case ConsensusEffect.ConfigurationChanged _, ConsensusEffect.Trace _, ConsensusEffect.Compact _ -> {}
            case ConsensusEffect.StoreSnapshot _, ConsensusEffect.StoreChunk _, ConsensusEffect.LoadChunk _ -> {}
            case ConsensusEffect.CloseTransfer _, ConsensusEffect.LogLost _ -> {}
        }
    }

    /**
     * Sends a packet, and checks that a vote or an acknowledgement in it is durable by then. Pre-votes are dropped,
     * because the model checker hands every candidate a granted pre-vote without asking its peers. Heartbeats are
     * dropped, because packets with entries carry the commit index too.
     */
    private void send(ConsensusPacket packet) {
        ConsensusMessage message = packet.message();
        if (message instanceof VoteReply(Ballot ballot) && ballot == Ballot.GRANTED) {
            boolean isKept = hardState.term() > packet.term()
                    || (hardState.term() == packet.term() && packet.to().equals(hardState.vote()));
            require(isKept, "a vote that is not durable: %s", packet);
        }
        if (message instanceof Appended(long matchIndex)) {
            require(
                    hardState.term() >= packet.term() && durable.size() >= matchIndex,
                    "an acknowledgement of what is not durable: %s",
                    packet);
        }
        boolean isLeftOut =
                message instanceof PreVote || message instanceof PreVoteReply || message instanceof Heartbeat;
        if (!isLeftOut) {
            sent.add(packet);
        }
    }

    Local.View view() {
        long[] terms = visible.stream().mapToLong(Entry::term).toArray();
        long pendingOp = pending.isEmpty() ? 0 : pending.getFirst().opId;
        Saved crashed = new Saved(hardState, mark, durable);
        return new Local.View(machine.role(), machine.term(), crashed, pendingOp, machine.commitIndex(), terms);
    }

    /**
     * Serializes everything that determines how this Raft node behaves from now on. The model checker treats two states
     * with equal bytes as one, and explores it only once.
     */
    byte[] fingerprint() {
        WireWriter out = new WireWriter();
        machine.describe(out);
        describe(hardState, durable, out);
        out.putVar(mark.index()).putVar(pending.size());
        pending.forEach(store -> describe(store.hardState, store.entries, out));
        return out.toBytes();
    }

    private static void describe(HardState hardState, List<Entry> entries, WireWriter out) {
        out.putVar(hardState.term());
        ReplicaId vote = hardState.vote();
        out.putVar(vote == null ? 0 : vote.node().low() + 1L).putVar(entries.size());
        entries.forEach(entry -> out.putVar(entry.index()).putInt(entry.checksum()));
    }
}
