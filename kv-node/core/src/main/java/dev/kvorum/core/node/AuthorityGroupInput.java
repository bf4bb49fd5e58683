package dev.kvorum.core.node;

import dev.kvorum.core.authority.AuthorityInput;
import dev.kvorum.core.authority.AuthorityMessage;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import dev.kvorum.core.ring.NodeId;
import java.util.SortedSet;

/** The inputs of {@link AuthorityGroup}. */
public sealed interface AuthorityGroupInput {

    /** Lets Raft and the authority check their timers; comes about every {@link AuthorityGroup#TICK_MS} ms. */
    record Tick() implements AuthorityGroupInput {}

    /** A Raft packet from another node arrived. */
    record PacketReceived(ConsensusPacket packet) implements AuthorityGroupInput {}

    /** A message for the authority arrived from another node, such as a command that is forwarded to the leader. */
    record MessageReceived(NodeId from, AuthorityMessage message) implements AuthorityGroupInput {}

    /** The {@link AuthorityGroupEffect.Store} with this id and all before it are durable. */
    record Stored(long opId) implements AuthorityGroupInput {}

    /** A command for the authority was submitted at this node, usually through its admin API. */
    record Submit(AuthorityInput.Submit command) implements AuthorityGroupInput {}

    /** All lanes of this node have adopted this epoch and finished all earlier work. */
    record Settled(long epoch) implements AuthorityGroupInput {}

    /**
     * This node has finished copying a shard's missing data from other replicas.
     *
     * @param epoch the shard's epoch in the ring while the copy was made
     */
    record Rebuilt(int shard, long epoch) implements AuthorityGroupInput {}

    /** The share of the CPU that clients leave to background work, which paces ring changes. */
    record BackgroundShare(int perMille) implements AuthorityGroupInput {}

    /** The set of nodes that membership considers alive has changed. */
    record MembersChanged(AuthorityInput.MembersChanged members) implements AuthorityGroupInput {}

    /**
     * This node has learned of further nodes of its cluster. It may ask them for the Raft leader, even if its own,
     * possibly outdated state does not list them.
     */
    record Introduced(AuthorityInput.Introduced nodes) implements AuthorityGroupInput {}

    /** These other nodes have recently told this one that they have stepped back. */
    record SlowPeers(SortedSet<NodeId> nodes) implements AuthorityGroupInput {}

    /** This node has stepped back. If it leads, it hands over to a voter among these nodes. */
    record HandOver(SortedSet<NodeId> successors) implements AuthorityGroupInput {}
}
