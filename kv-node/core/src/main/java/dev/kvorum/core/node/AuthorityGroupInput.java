package dev.kvorum.core.node;

import dev.kvorum.core.authority.AuthorityInput;
import dev.kvorum.core.authority.AuthorityMessage;
import dev.kvorum.core.consensus.ConsensusPacket;
import dev.kvorum.core.ring.NodeId;

/** What the shell (the server or the simulator) passes to a node's part of the authority. */
public sealed interface AuthorityGroupInput {

    /** Time has passed; the shell sends this input about every {@link AuthorityGroup#TICK_MS} ms. */
    record Tick() implements AuthorityGroupInput {}

    /** A packet of the authority's Raft log arrived. */
    record PacketReceived(ConsensusPacket packet) implements AuthorityGroupInput {}

    /** A message from another node's authority arrived, such as a command for the leader. */
    record MessageReceived(NodeId from, AuthorityMessage message) implements AuthorityGroupInput {}

    /** The {@link AuthorityGroupEffect.Store} with this id and all before it are durable. */
    record Stored(long opId) implements AuthorityGroupInput {}

    /** A command was submitted at this node, usually through its admin API. */
    record Submit(AuthorityInput.Submit command) implements AuthorityGroupInput {}

    /** All replication machines of this node use the ring of this epoch and have ended what they began before. */
    record Settled(long epoch) implements AuthorityGroupInput {}

    /** This node has copied all data of a shard that it lacked, while the shard's entry was of this epoch. */
    record Rebuilt(int shard, long epoch) implements AuthorityGroupInput {}

    /** The set of nodes that membership considers alive has changed. */
    record MembersChanged(AuthorityInput.MembersChanged members) implements AuthorityGroupInput {}

    /** This node has heard of other nodes of its cluster. */
    record Introduced(AuthorityInput.Introduced nodes) implements AuthorityGroupInput {}
}
