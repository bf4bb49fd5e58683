package dev.kvorum.sim.search;

import dev.kvorum.core.consensus.ConsensusInput;
import dev.kvorum.core.consensus.Role;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.HardState;
import dev.kvorum.core.consensus.log.Mark;
import dev.kvorum.core.consensus.log.Saved;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One state of one Raft node in the model checker, which explores all executions of a small Raft group. It is stored as
 * a way to reach it: the disk content at the start of the process, and the inputs since then. If several ways lead to
 * states that behave the same, only one is kept.
 */
final class Local {

    final int node;
    final Saved origin;
    final @Nullable Local before;
    final @Nullable ConsensusInput input;
    final long nowMs;

    /** Where each event leads from this state, as far as the search has tried it. */
    final Map<Integer, Transition> transitions = new HashMap<>();

    /**
     * The role, term and log of the Raft node in this state. A placeholder until the model checker has computed them by
     * replaying the node's inputs.
     */
    View view = View.NONE;

    /**
     * The parts of a Raft node's state that the model checker needs to choose the next events and to check safety.
     *
     * @param durable what a process would find on disk after a crash
     * @param pendingOp id of the oldest disk write that has not finished; 0 if there is none
     * @param terms the term of each log entry, from index 1 on
     */
    @SuppressWarnings("ArrayRecordComponent") // equals() would compare the array by identity, but is never called
    record View(Role role, long term, Saved durable, long pendingOp, long commit, long[] terms) {
        static final View NONE = new View(
                Role.FOLLOWER,
                0,
                new Saved(HardState.NEW, Mark.start(Configuration.NONE), List.of()),
                0,
                0,
                new long[0]);
    }

    /** The state of a Raft node that has just started with this content of its disk. */
    Local(int node, Saved origin) {
        this.node = node;
        this.origin = origin;
        before = null;
        input = null;
        nowMs = 0;
    }

    /**
     * The state that a Raft node in state {@code before} reaches by handling one input, such as a packet or a clock
     * tick.
     */
    Local(Local before, long nowMs, ConsensusInput input) {
        node = before.node;
        origin = before.origin;
        this.before = before;
        this.nowMs = nowMs;
        this.input = input;
    }

    /**
     * The states that this Raft node went through since it last started, oldest first. Each holds the input that led to
     * it, such as a packet or a clock tick, so replaying them rebuilds the node.
     */
    Deque<Local> chain() {
        Deque<Local> chain = new ArrayDeque<>();
        for (Local at = this; at != null && at.input != null; at = at.before) {
            chain.addFirst(at);
        }
        return chain;
    }
}
