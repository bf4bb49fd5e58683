package dev.kvorum.core.consensus;

import dev.kvorum.core.consensus.log.Mark;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.consensus.packet.ConsensusPacket;

/** Events in a replica of a Raft group, for logs, counters and the simulator's checks. */
public sealed interface ConsensusTrace {

    /** A packet was dropped because it was meant for another replica or another group. */
    record Misdirected(ConsensusPacket packet) implements ConsensusTrace {}

    /** This replica has become a candidate, or asks for pre-votes. */
    record Stood(Role role, long term) implements ConsensusTrace {}

    /** This replica was the leader, heard no majority for an election timeout, and steps down. */
    record LostTouch(long term) implements ConsensusTrace {}

    /** Uncommitted entries in this replica's log were replaced by those of the leader. */
    record Cut(long fromIndex, long lastIndex) implements ConsensusTrace {}

    /** This leader begins to send a snapshot to a replica that needs entries which the leader's log no longer has. */
    record TransferBegan(ReplicaId to, long transferId) implements ConsensusTrace {}

    /** This replica has replaced its state by a snapshot from the leader. */
    record Installed(Mark mark) implements ConsensusTrace {}

    /** A packet was dropped because it carried an entry whose checksum is wrong. */
    record DamagedEntry(ReplicaId from, long index) implements ConsensusTrace {}
}
