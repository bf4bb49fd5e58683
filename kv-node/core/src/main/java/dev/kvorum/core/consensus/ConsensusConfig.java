package dev.kvorum.core.consensus;

import dev.kvorum.core.consensus.packet.ConsensusCodec;

/**
 * The timeouts and size limits of one Raft group. All replicas of the group must use the same {@link Timing}; the size
 * limits may differ.
 */
public record ConsensusConfig(Timing timing, Flow flow, Compaction compaction) {

    /**
     * Timeouts and intervals, in milliseconds.
     *
     * @param electionMs the election timeout: a follower that hears no leader for one to two times as long stands for
     *     election, and a leader that hears no majority for as long steps down
     * @param heartbeatMs a leader sends heartbeats at each whole multiple of this time, so all groups of a node send
     *     theirs together
     * @param resendMs entries and pieces of snapshots are sent again when they were not answered for so long
     */
    public record Timing(int electionMs, int heartbeatMs, int resendMs) {
        public Timing {
            require(electionMs, 10, 60_000, "election timeout (ms)");
            require(heartbeatMs, 1, electionMs / 2, "heartbeat interval (ms)");
            require(resendMs, 1, 60_000, "resend timeout (ms)");
        }
    }

    /**
     * Flow control at the Raft leader: limits on message sizes and on unfinished work.
     *
     * @param commandBytes the longest command
     * @param appendBytes the most payload in one append message; a single entry may be longer
     * @param inFlight how many append messages to one replica may be unanswered
     * @param uncommittedEntries how many entries may wait for a majority before further proposals are refused
     * @param uncommittedBytes how many bytes of payload may wait for a majority before further proposals are refused
     * @param reads how many reads may wait at the leader before further ones are refused
     */
    public record Flow(
            int commandBytes, int appendBytes, int inFlight, int uncommittedEntries, int uncommittedBytes, int reads) {
        public Flow {
            require(commandBytes, 1, ConsensusCodec.MAX_PAYLOAD_BYTES, "longest command (bytes)");
            require(appendBytes, 1, ConsensusCodec.MAX_PAYLOAD_BYTES, "append (bytes)");
            require(inFlight, 1, 4_096, "messages in flight");
            require(uncommittedEntries, 1, 1 << 20, "uncommitted entries");
            require(uncommittedBytes, 1, 1 << 30, "uncommitted bytes");
            require(reads, 1, 1 << 20, "waiting reads");
        }
    }

    /**
     * How log entries are applied, and how many applied ones the log keeps.
     *
     * @param applyEntries how many entries the state machine may be given before it has applied them
     * @param compactEntries the log is shortened once it has this many applied entries
     * @param keepEntries how many applied entries stay in the log then, so that a replica that is a little behind needs
     *     no snapshot
     * @param chunkBytes the size of a piece of a snapshot
     */
    public record Compaction(int applyEntries, int compactEntries, int keepEntries, int chunkBytes) {
        public Compaction {
            require(applyEntries, 1, 1 << 20, "entries applied at a time");
            require(compactEntries, 1, 1 << 30, "entries before a compaction");
            require(keepEntries, 0, compactEntries, "entries kept");
            require(chunkBytes, 1, ConsensusCodec.MAX_PAYLOAD_BYTES, "snapshot chunk (bytes)");
        }
    }

    /**
     * The values for production. They suit groups whose replicas are in one region: there is a new leader within 3 s
     * after the old one fails.
     */
    public static ConsensusConfig standard() {
        return new ConsensusConfig(
                new Timing(750, 150, 300),
                new Flow(1 << 20, 256 << 10, 64, 1_024, 4 << 20, 16_384),
                new Compaction(1_024, 8_192, 1_024, 256 << 10));
    }

    private static void require(int value, int least, int most, String what) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(what + " lies between " + least + " and " + most + ", not " + value);
        }
    }
}
