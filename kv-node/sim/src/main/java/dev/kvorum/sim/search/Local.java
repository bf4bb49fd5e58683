package dev.kvorum.sim.search;

import dev.kvorum.core.consensus.Configuration;
import dev.kvorum.core.consensus.ConsensusInput;
import dev.kvorum.core.consensus.HardState;
import dev.kvorum.core.consensus.Mark;
import dev.kvorum.core.consensus.Role;
import dev.kvorum.core.consensus.Saved;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One state of one Raft node in the exhaustive search. It is stored as a way to reach it: the disk content at the start
 * of the process, and the inputs since then. If several ways lead to states that behave the same, only one is kept.
 */
final class Local {

    final int node;
    final Saved origin;
    final @Nullable Local before;
    final @Nullable ConsensusInput input;
    final long nowMs;

    /** The role, term and log of the node in this state. A placeholder until the search first reaches the state. */
    View view = View.NONE;

    /**
     * The parts of a node's state that the search looks at.
     *
     * @param durable what a process would find on disk after a crash
     * @param pendingOp id of the first store that has not finished; 0 if there is none
     * @param terms the term of each log entry, from index 1 on
     */
    @SuppressWarnings("ArrayRecordComponent") // these records are never compared
    record View(Role role, long term, Saved durable, long pendingOp, long commit, long[] terms) {
        static final View NONE = new View(
                Role.FOLLOWER,
                0,
                new Saved(HardState.NEW, Mark.start(Configuration.NONE), List.of()),
                0,
                0,
                new long[0]);
    }

    /** The state of a process that has just started with this content of its disk. */
    Local(int node, Saved origin) {
        this.node = node;
        this.origin = origin;
        before = null;
        input = null;
        nowMs = 0;
    }

    /** The state that follows when the process gets this input. */
    Local(Local before, long nowMs, ConsensusInput input) {
        node = before.node;
        origin = before.origin;
        this.before = before;
        this.nowMs = nowMs;
        this.input = input;
    }

    /** All states since the start of the process, in order. Each holds one input and its time. */
    Deque<Local> chain() {
        Deque<Local> chain = new ArrayDeque<>();
        for (Local at = this; at != null && at.input != null; at = at.before) {
            chain.addFirst(at);
        }
        return chain;
    }
}
