package dev.kvorum.sim.search;

import dev.kvorum.core.consensus.ConsensusConfig;
import dev.kvorum.core.consensus.ConsensusConfig.Compaction;
import dev.kvorum.core.consensus.ConsensusConfig.Flow;
import dev.kvorum.core.consensus.ConsensusConfig.Timing;
import java.util.List;

/**
 * The limits of an exhaustive search through the executions of a Raft group.
 *
 * @param mostTerm highest Raft term; no election begins a later one
 * @param crashes number of processes that crash; each loses what it had not synced
 * @param proposals number of commands that clients propose
 * @param resends how often a leader resends unanswered messages; lost packets need no limit, because they are simply
 *     never delivered
 * @param mostStates number of states after which the search gives up
 */
public record Bounds(int mostTerm, int crashes, int proposals, int resends, long mostStates) {

    /**
     * The limits of the two searches that {@code ./kvorum sim --exhaustive} runs. One allows two crashes and Raft terms
     * up to 2, the other no crash and terms up to 3. Together they take a minute.
     */
    public static final List<Bounds> STANDARD =
            List.of(new Bounds(2, 2, 1, 0, 60_000_000), new Bounds(3, 0, 1, 0, 60_000_000));

    static final int NODES = 3;

    /**
     * The election timeout of the simulated voters. It is far longer than all other times, so that an election begins
     * only when the model checker advances a node's clock on purpose.
     */
    static final int ELECTION_MS = 60_000;

    static final int RESEND_MS = 10;

    static ConsensusConfig config() {
        return new ConsensusConfig(
                new Timing(ELECTION_MS, RESEND_MS, RESEND_MS),
                new Flow(1 << 10, 1 << 10, 4, 16, 1 << 10, 4),
                new Compaction(16, 1_000, 10, 1_000));
    }
}
