package dev.kvorum.sim.authority;

import static dev.kvorum.sim.authority.AuthorityChecker.law;

import dev.kvorum.core.consensus.log.Damage;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.HardState;
import dev.kvorum.core.consensus.log.Position;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.consensus.packet.ConsensusMessage;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Appended;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Ballot;
import dev.kvorum.core.consensus.packet.ConsensusMessage.VoteReply;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import dev.kvorum.core.node.AuthorityGroupWrite;
import dev.kvorum.core.node.AuthorityGroupWrite.LogWrite;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the authority's Raft log. Each term has at most one leader, logs match, and all nodes commit the same entries.
 * Votes and acknowledgements are durable when they are sent.
 */
final class LogLaws {

    /** The checksum of an entry as its leader wrote it, and the term of the entry before it. */
    private record Made(int checksum, long termBefore) {}

    private final TreeMap<Long, ReplicaId> leaders = new TreeMap<>();
    private final TreeMap<Position, Made> made = new TreeMap<>();
    private final TreeMap<Long, Entry> committed = new TreeMap<>();
    private final TreeMap<Integer, Long> judged = new TreeMap<>();

    /**
     * For each node's address and each term, the index up to which the node's log was durable in that term. It is kept
     * by term because a later leader may replace entries that the node has rightly acknowledged.
     */
    private final TreeMap<Integer, TreeMap<Long, Long>> reached = new TreeMap<>();

    /**
     * Called after a recovery by force. Forgets leaders and their entries, because the new generation may reuse terms
     * of the old one.
     */
    void onRecovery() {
        leaders.clear();
        made.clear();
    }

    void onStart(int address, Volume volume) {
        judged.put(address, volume.mark.index());
        reached.put(address, new TreeMap<>());
        noteReached(address, volume);
    }

    private void noteReached(int address, Volume volume) {
        reached.computeIfAbsent(address, any -> new TreeMap<>()).put(volume.hardState.term(), volume.lastIndex());
    }

    void onLeader(ReplicaId id, long term) {
        ReplicaId other = leaders.putIfAbsent(term, id);
        law(other == null || other.equals(id), "I11: %s leads in term %s, and %s did", id, term, other);
    }

    /**
     * Called when a write to a log is durable. If two nodes have an entry with the same index and term, the entries
     * must be equal, and so must the terms of the entries before them.
     */
    void onDurable(int address, Volume volume, AuthorityGroupWrite write) {
        requireCommitted(address, volume);
        noteReached(address, volume);
        if (!(write instanceof LogWrite(HardState ignored, List<Entry> entries))) {
            return;
        }
        for (Entry entry : entries) {
            Long before = termAt(volume, entry.index() - 1);
            if (before != null) {
                Made now = new Made(entry.checksum(), before);
                Made then = made.putIfAbsent(entry.position(), now);
                law(then == null || then.equals(now), "I11: %s holds another entry %s than others", volume, entry);
            }
        }
    }

    private static @Nullable Long termAt(Volume volume, long index) {
        Entry entry = volume.log.get(index);
        if (entry != null) {
            return entry.term();
        }
        Position mark = volume.mark.position();
        return mark.index() == index ? Long.valueOf(mark.term()) : null;
    }

    /**
     * Checks the entries that a node has applied since the last check. All nodes must have applied the same entry at an
     * index.
     */
    private void requireCommitted(int address, Volume volume) {
        long from = judged.getOrDefault(address, 0L);
        for (long index = from + 1; index <= volume.mark.index(); index++) {
            Entry entry = volume.log.get(index);
            Entry other = entry == null ? null : committed.putIfAbsent(index, entry);
            law(other == null || other.equals(entry), "I11: %s applied %s, others %s", volume, entry, other);
        }
        judged.put(address, Math.max(from, volume.mark.index()));
    }

    void onSend(int address, Volume volume, ConsensusPacket packet) {
        law(!(volume.damage instanceof Damage.SyncedLost), "I11: %s speaks though it lost what was synced", volume);
        HardState hard = volume.hardState;
        ConsensusMessage message = packet.message();
        if (message instanceof VoteReply(Ballot ballot) && ballot == Ballot.GRANTED) {
            boolean isKept = hard.term() > packet.term()
                    || (hard.term() == packet.term() && packet.to().equals(hard.vote()));
            law(isKept, "I11: %s tells a vote that is not durable: %s", volume, packet);
        } else if (message instanceof Appended(long matchIndex)) {
            // The follower must have synced its log up to matchIndex in the packet's term. Its present log is not
            // checked, because a later leader may have replaced those entries.
            boolean isKept = hard.term() >= packet.term() && reached(address, packet.term()) >= matchIndex;
            law(isKept, "I11: %s acknowledges what is not durable: %s", volume, packet);
        }
    }

    private long reached(int address, long term) {
        return reached.getOrDefault(address, new TreeMap<>()).getOrDefault(term, 0L);
    }
}
