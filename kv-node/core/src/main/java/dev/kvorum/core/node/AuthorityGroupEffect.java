package dev.kvorum.core.node;

import dev.kvorum.core.authority.AuthorityEffect;
import dev.kvorum.core.consensus.ConsensusTrace;
import dev.kvorum.core.consensus.Role;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import dev.kvorum.core.ring.NodeId;
import java.util.List;

/** The effects of {@link AuthorityGroup}: I/O that the shell must perform, and events. */
public sealed interface AuthorityGroupEffect {

    /**
     * Send a Raft packet to {@code packet.to().node()}. A failed send is not reported back, because Raft tolerates lost
     * packets.
     */
    record SendPacket(ConsensusPacket packet) implements AuthorityGroupEffect {}

    /** Write this Raft data to the disk. When it is durable, answer with {@link AuthorityGroupInput.Stored}. */
    record Store(long opId, AuthorityGroupWrite write) implements AuthorityGroupEffect {}

    /** The log entries up to this index are no longer needed and may be deleted at any time. */
    record Compact(long throughIndex) implements AuthorityGroupEffect {}

    /**
     * An effect of the authority that the rest of the node must handle. It can be a message to send, a ring change, the
     * result of this node's registration, the answer to a command, or a trace event.
     */
    record Decided(AuthorityEffect effect) implements AuthorityGroupEffect {}

    /** This node's Raft role has changed, or it has learned of another leader. Used for metrics and status. */
    record RoleChanged(Role role, long term) implements AuthorityGroupEffect {}

    /** This leader hands over, because it cannot reach these nodes although they are alive. Used for the log. */
    record HandsOver(ReplicaId successor, List<NodeId> unreachable) implements AuthorityGroupEffect {}

    /**
     * This node's copy of the Raft log is damaged or lost. The node must begin a new volume, and rejoin the group as a
     * new replica.
     */
    record LogLost(String what) implements AuthorityGroupEffect {}

    /** An event in the Raft log, for logs, counters and the simulator's checks. */
    record LogTrace(ConsensusTrace event) implements AuthorityGroupEffect {}
}
