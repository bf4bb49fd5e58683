package dev.kvorum.core.consensus.packet;

import dev.kvorum.core.consensus.log.ReplicaId;

/**
 * A message from one replica to another, as it travels over the network.
 *
 * @param group the number of the Raft group, since two nodes may share several groups
 * @param term of the sender; in a pre-vote and in its granted reply, the term that the election would begin
 */
public record ConsensusPacket(int group, ReplicaId from, ReplicaId to, long term, ConsensusMessage message) {}
