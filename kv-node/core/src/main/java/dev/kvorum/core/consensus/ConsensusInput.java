package dev.kvorum.core.consensus;

import dev.kvorum.core.consensus.log.ConfigurationChange;
import dev.kvorum.core.consensus.log.Damage;
import dev.kvorum.core.consensus.log.Mark;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.consensus.log.Saved;
import dev.kvorum.core.consensus.packet.ConsensusPacket;

/** The inputs of a {@link Consensus} replica: packets, time, answers from the disk, and requests. */
public sealed interface ConsensusInput {

    /**
     * The Raft data that the process found on the disk when it started, and any damage to it. This is the first input,
     * and comes only once.
     */
    record Recovered(Saved saved, Damage damage) implements ConsensusInput {}

    /**
     * Lets the replica check its timeouts. Each Raft group gets this input about every {@link Consensus#TICK_MS} ms.
     */
    record Tick() implements ConsensusInput {}

    /**
     * A packet arrived. If it is addressed to another replica or group, {@link Consensus} drops it and reports a trace
     * event.
     */
    record Received(ConsensusPacket packet) implements ConsensusInput {}

    /**
     * The {@link ConsensusEffect.Store} or {@link ConsensusEffect.StoreSnapshot} with this number and all before it are
     * durable. There is no input for a failed write, because the process exits in that case.
     */
    record Stored(long opId) implements ConsensusInput {}

    /**
     * The state machine has applied all log entries up to this index. The new state is durable, together with the
     * {@link Mark} that records its log position.
     */
    record Applied(long index) implements ConsensusInput {}

    /** A request to the Raft group. The effects that answer it carry the same request id. */
    sealed interface Request extends ConsensusInput {
        long requestId();
    }

    /**
     * Proposes a command for the log. Answered by {@link ConsensusEffect.Accepted} or {@link ConsensusEffect.Refused}.
     *
     * @param payload opaque; not copied, so the caller must not change it
     */
    @SuppressWarnings("ArrayRecordComponent") // this record is never compared with equals()
    record Propose(long requestId, byte[] payload) implements Request {}

    /** Proposes to add, promote or remove a replica. Answered like {@link Propose}. */
    record Change(long requestId, ConfigurationChange change) implements Request {}

    /**
     * Asks when the applied state is fresh enough for a linearizable read (Raft dissertation 6.4). Answered by {@link
     * ConsensusEffect.ReadReady} or {@link ConsensusEffect.Refused}.
     */
    record Read(long requestId) implements Request {}

    /**
     * Asks the leader to hand leadership over to another voter. Answered by {@link ConsensusEffect.Refused}, or by a
     * {@link ConsensusEffect.LeaderChanged} once it has happened. If the other voter does not take over within an
     * election timeout, this leader goes on, and no answer comes.
     */
    record HandOver(long requestId, ReplicaId to) implements Request {}

    /**
     * A piece of a snapshot, read from the leader's applied state as {@link ConsensusEffect.LoadChunk} asked.
     *
     * @param mark the last log position that the snapshot includes, and the group's configuration there; the same for
     *     all pieces of a transfer
     */
    @SuppressWarnings("ArrayRecordComponent") // this record is never compared with equals()
    record ChunkLoaded(long transferId, Mark mark, long offset, long totalBytes, byte[] bytes)
            implements ConsensusInput {}

    /**
     * The piece of the applied state that {@link ConsensusEffect.LoadChunk} asked for could not be read. The leader
     * begins a new transfer later.
     */
    record ChunkFailed(long transferId) implements ConsensusInput {}
}
