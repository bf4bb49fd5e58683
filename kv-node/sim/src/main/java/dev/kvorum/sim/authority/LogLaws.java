package dev.kvorum.sim.authority;

import static dev.kvorum.sim.course.RaftLaws.require;

import dev.kvorum.core.consensus.log.Damage;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.HardState;
import dev.kvorum.core.consensus.log.Position;
import dev.kvorum.core.consensus.packet.ConsensusMessage;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Appended;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Ballot;
import dev.kvorum.core.consensus.packet.ConsensusMessage.VoteReply;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import dev.kvorum.core.node.AuthorityGroupWrite;
import dev.kvorum.core.node.AuthorityGroupWrite.LogWrite;
import dev.kvorum.sim.course.RaftLaws;
import java.util.List;
import java.util.TreeMap;

/** Checks the authority's Raft log: {@link RaftLaws}, and that votes and acknowledgements are durable when sent. */
final class LogLaws {

    final RaftLaws raft = new RaftLaws();
    private final TreeMap<Integer, Long> judged = new TreeMap<>();

    /**
     * For each node's address and each term, the index up to which the node's log was durable in that term. It is kept
     * by term because a later leader may replace entries that the node has rightly acknowledged.
     */
    private final TreeMap<Integer, TreeMap<Long, Long>> reached = new TreeMap<>();

    void onStart(int address, Volume volume) {
        judged.put(address, volume.mark.index());
        reached.put(address, new TreeMap<>());
        noteReached(address, volume);
    }

    private void noteReached(int address, Volume volume) {
        reached.computeIfAbsent(address, any -> new TreeMap<>()).put(volume.hardState.term(), volume.lastIndex());
    }

    /** Called when a write to a log is durable. */
    void onDurable(int address, Volume volume, AuthorityGroupWrite write) {
        requireCommitted(address, volume);
        noteReached(address, volume);
        if (!(write instanceof LogWrite(HardState ignored, List<Entry> entries))) {
            return;
        }
        for (Entry entry : entries) {
            Position before = volume.positionAt(entry.index() - 1);
            if (before != null) {
                raft.onStored(volume, entry, before);
            }
        }
    }

    /**
     * Checks the entries that a node has applied since the last check. All nodes must have applied the same entry at an
     * index.
     */
    private void requireCommitted(int address, Volume volume) {
        long from = judged.getOrDefault(address, 0L);
        for (long index = from + 1; index <= volume.mark.index(); index++) {
            Entry entry = volume.log.get(index);
            if (entry != null) {
                raft.onCommitted(volume, entry);
            }
        }
        judged.put(address, Math.max(from, volume.mark.index()));
    }

    void onSend(int address, Volume volume, ConsensusPacket packet) {
        require(!(volume.damage instanceof Damage.SyncedLost), "%s speaks though it lost what was synced", volume);
        HardState hard = volume.hardState;
        ConsensusMessage message = packet.message();
        if (message instanceof VoteReply(Ballot ballot) && ballot == Ballot.GRANTED) {
            boolean isKept = hard.term() > packet.term()
                    || (hard.term() == packet.term() && packet.to().equals(hard.vote()));
            require(isKept, "%s tells a vote that is not durable: %s", volume, packet);
        } else if (message instanceof Appended(long matchIndex)) {
            // The follower must have synced its log up to matchIndex in the packet's term. Its present log is not
            // checked, because a later leader may have replaced those entries.
            boolean isKept = hard.term() >= packet.term() && reached(address, packet.term()) >= matchIndex;
            require(isKept, "%s acknowledges what is not durable: %s", volume, packet);
        }
    }

    private long reached(int address, long term) {
        return reached.getOrDefault(address, new TreeMap<>()).getOrDefault(term, 0L);
    }
}
