package dev.kvorum.core.consensus;

import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.HardState;
import dev.kvorum.core.consensus.log.Mark;
import dev.kvorum.core.consensus.log.Position;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The effects of a {@link Consensus} replica: I/O that the shell must perform, and events that it reports. Writes to
 * the log, applied states and compactions must reach the disk in the order in which they were emitted.
 */
public sealed interface ConsensusEffect {

    /**
     * Send the packet to another replica, encoded by {@code ConsensusCodec}. The network may lose, duplicate or delay
     * it, but must not alter it.
     */
    record Send(ConsensusPacket packet) implements ConsensusEffect {}

    /**
     * Write the Raft term, the vote and the log entries to the disk. When they are durable, answer with {@link
     * ConsensusInput.Stored}.
     *
     * @param opId the number of this write; each write has a higher one than the last
     * @param entries replace the log from the index of the first one on; an empty list leaves the log as it is
     */
    record Store(long opId, HardState hardState, List<Entry> entries) implements ConsensusEffect {
        public Store {
            entries = List.copyOf(entries);
        }
    }

    /**
     * Install the leader's snapshot, whose pieces earlier {@link StoreChunk} effects delivered. In one atomic write,
     * replace the applied state by the snapshot, store {@code mark} as its log position and configuration, and empty
     * the log. Then answer with {@link ConsensusInput.Stored}. Entries of an earlier {@link Apply} that are not applied
     * yet must be dropped.
     */
    record StoreSnapshot(long opId, HardState hardState, Mark mark) implements ConsensusEffect {}

    /**
     * Buffer a piece of a snapshot that arrives from the leader, without changing the applied state yet. Offset 0
     * begins a new snapshot. The piece need not be durable, and no answer is expected.
     */
    @SuppressWarnings("ArrayRecordComponent") // equals() would compare the array by identity, but is never called
    record StoreChunk(Mark mark, long offset, byte[] bytes) implements ConsensusEffect {}

    /**
     * Apply these committed log entries in order. Only those of kind {@link Entry.Kind#COMMAND} are for the state
     * machine. Store the new state and {@code mark} in one atomic batch, then answer with {@link
     * ConsensusInput.Applied}.
     *
     * @param mark the log position of the last of these entries, and the group's configuration at that position
     */
    record Apply(List<Entry> entries, Mark mark) implements ConsensusEffect {
        public Apply {
            entries = List.copyOf(entries);
        }
    }

    /**
     * The log entries up to this index are applied and may be deleted. The deletion need not be durable, and no answer
     * is expected.
     */
    record Compact(long throughIndex) implements ConsensusEffect {}

    /**
     * Read a piece of the applied state, to send it to a replica that is far behind. At offset 0 take a snapshot of the
     * present state, and keep it for the later pieces of this transfer. Answer {@link ConsensusInput.ChunkLoaded} or
     * {@link ConsensusInput.ChunkFailed}.
     */
    record LoadChunk(long transferId, long offset, int mostBytes) implements ConsensusEffect {}

    /** The transfer of a snapshot is over. Release the snapshot that was kept for it. */
    record CloseTransfer(long transferId) implements ConsensusEffect {}

    /**
     * The request was appended to the log; it is not committed yet. It takes effect when {@link Apply} brings an entry
     * with this index and this term. If the entry at this index has another term, the request never takes effect.
     */
    record Accepted(long requestId, Position position) implements ConsensusEffect {}

    /** The request was refused and has no effect. */
    record Refused(long requestId, Refusal refusal) implements ConsensusEffect {}

    /**
     * Answers a {@link ConsensusInput.Read}: the applied state now contains every write that was committed before the
     * read arrived.
     */
    record ReadReady(long requestId) implements ConsensusEffect {}

    /**
     * This replica has changed its role, or has learned of another leader.
     *
     * @param leader null when none is known; this replica itself when it leads
     */
    record LeaderChanged(Role role, long term, @Nullable ReplicaId leader) implements ConsensusEffect {}

    /**
     * The voters or learners of the Raft group have changed. This replica uses the new configuration at once, committed
     * or not, and exchanges packets with its members.
     */
    record ConfigurationChanged(Configuration configuration) implements ConsensusEffect {}

    /**
     * Data on this replica's disk is damaged or missing, so it may have forgotten a vote or an acknowledged entry. It
     * never votes or acknowledges again. The shell must begin a new volume, so that the node rejoins the group as a new
     * replica.
     */
    record LogLost(String what) implements ConsensusEffect {}

    /** Reports an event for logs, metrics and the simulator's checks. The receiver may ignore it. */
    record Trace(ConsensusTrace event) implements ConsensusEffect {}
}
