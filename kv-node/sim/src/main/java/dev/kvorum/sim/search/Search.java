package dev.kvorum.sim.search;

import dev.kvorum.core.consensus.Role;
import dev.kvorum.sim.engine.Violation;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A model checker for Raft. It explores, depth first, all states of a group of three voters that can be reached within
 * the limits, and checks Raft's safety properties at each step. It starts when node 0 has won the first term. By
 * symmetry, another first leader would give the same result.
 */
public final class Search {

    /**
     * The result of model-checking a Raft group of three voters.
     *
     * @param states number of different states of the whole group that were reached
     * @param steps number of transitions between them that were tried
     * @param nodeStates number of different states that single nodes had
     * @param violation the Raft safety property that was broken, after the steps that led there; null if none was
     */
    public record Result(
            long states,
            long steps,
            int nodeStates,
            End end,
            @Nullable String violation) {}

    /** How a search ended: all states were explored, a limit was reached, or an invariant was broken. */
    public enum End {
        COMPLETE,
        TOO_MANY_STATES,
        VIOLATION
    }

    /** One event at one node; {@code packet} is −1 unless the event is a delivery. */
    private record Step(int node, int event, int packet) {
        @Override
        public String toString() {
            return switch (event) {
                case Locals.TIMEOUT -> "node " + node + " stands";
                case Locals.STORED -> "node " + node + " has stored";
                case Locals.CRASH -> "node " + node + " crashes";
                case Locals.RESEND -> "node " + node + " sends again";
                case Locals.PROPOSE -> "node " + node + " proposes";
                default -> "node " + node + " receives packet " + packet;
            };
        }
    }

    /**
     * Where the number of crashes so far is kept in the int array that encodes a state of the Raft group. The array
     * holds the states of the three nodes, then this field and those of the next constants, then the packets in flight
     * in ascending order.
     */
    private static final int CRASHES = Bounds.NODES;

    private static final int PROPOSALS = CRASHES + 1;
    private static final int RESENDS = PROPOSALS + 1;
    private static final int LEADERS = RESENDS + 1;
    private static final int COMMITTED = LEADERS + 1;
    private static final int PACKETS = COMMITTED + 1;

    private static final long STATES_BETWEEN_NEWS = 5_000_000;

    private static final int BITS = 4;
    private static final int MASK = (1 << BITS) - 1;
    private static final int TERM_BITS = 2;
    private static final int TERM_MASK = (1 << TERM_BITS) - 1;

    private final Bounds bounds;
    private final Locals locals;
    private final Visited visited = new Visited();
    private final ArrayDeque<Step> path = new ArrayDeque<>();
    private final LongConsumer progress;
    private long steps;
    private boolean isCut;

    /** @param progress is called now and then with the number of states that were reached so far */
    public Search(Bounds bounds, LongConsumer progress) {
        this.bounds = bounds;
        this.progress = progress;
        locals = new Locals(Bounds.config());
    }

    public Result run() {
        try {
            int[] first = firstLeader();
            visited.add(first);
            visit(first);
        } catch (Violation violation) {
            String how = path.stream().map(step -> step + "\n").collect(Collectors.joining()) + violation.getMessage();
            return new Result(visited.size(), steps, locals.size(), End.VIOLATION, how);
        }
        return new Result(visited.size(), steps, locals.size(), isCut ? End.TOO_MANY_STATES : End.COMPLETE, null);
    }

    /**
     * The state at which model checking begins: node 0 has won the first election with the vote of node 1. Only the
     * request for that vote and its reply were delivered; all other packets sent so far are still in flight.
     */
    private int[] firstLeader() {
        int[] state = new int[PACKETS];
        for (int node = 0; node < Bounds.NODES; node++) {
            state[node] = locals.start(node);
        }
        state = after(state, 0, Locals.TIMEOUT, -1);
        state = after(state, 0, Locals.STORED, -1);
        state = deliverFirst(state, 1);
        state = after(state, 1, Locals.STORED, -1);
        while (locals.view(state[1]).pendingOp() != 0) {
            state = after(state, 1, Locals.STORED, -1);
        }
        return deliverFirst(state, 0);
    }

    private int[] deliverFirst(int[] state, int node) {
        for (int place = PACKETS; place < state.length; place++) {
            if (Locals.receiver(locals.packet(state[place])) == node) {
                return after(state, node, Locals.delivery(state[place]), place);
            }
        }
        throw new IllegalStateException("nothing is on its way to node " + node);
    }

    private void visit(int[] state) {
        for (int node = 0; node < Bounds.NODES; node++) {
            Local.View view = locals.view(state[node]);
            if (view.pendingOp() != 0) {
                go(state, node, Locals.STORED, -1);
            }
            if (view.role() != Role.LEADER && view.term() < bounds.mostTerm()) {
                go(state, node, Locals.TIMEOUT, -1);
            }
            boolean canLose = view.pendingOp() != 0 || view.role() != Role.FOLLOWER;
            if (state[CRASHES] < bounds.crashes() && canLose) {
                go(state, node, Locals.CRASH, -1);
            }
            if (view.role() == Role.LEADER && state[PROPOSALS] < bounds.proposals()) {
                go(state, node, Locals.PROPOSE, -1);
            }
            if (view.role() == Role.LEADER && state[RESENDS] < bounds.resends()) {
                go(state, node, Locals.RESEND, -1);
            }
        }
        for (int place = PACKETS; place < state.length; place++) {
            int node = Locals.receiver(locals.packet(state[place]));
            go(state, node, Locals.delivery(state[place]), place);
        }
    }

    private void go(int[] state, int node, int event, int place) {
        if (visited.size() >= bounds.mostStates()) {
            isCut = true;
            return;
        }
        steps++;
        path.addLast(new Step(node, event, place < 0 ? -1 : state[place]));
        int[] next = stored(after(state, node, event, place));
        if (visited.add(next)) {
            if (visited.size() % STATES_BETWEEN_NEWS == 0) {
                progress.accept(visited.size());
            }
            visit(next);
        }
        path.removeLast();
    }

    /**
     * Finishes all pending disk writes at once if no process may crash any more, so that the model checker has fewer
     * states to explore. Without crashes, a slow write only delays the packets that wait for it, and every delay of a
     * packet is explored anyway.
     */
    private int[] stored(int[] state) {
        int[] now = state;
        if (state[CRASHES] == bounds.crashes()) {
            for (int other = 0; other < Bounds.NODES; other++) {
                while (locals.view(now[other]).pendingOp() != 0) {
                    now = after(now, other, Locals.STORED, -1);
                }
            }
        }
        return now;
    }

    // ---- one step

    private int[] after(int[] state, int node, int event, int place) {
        Transition step = locals.on(state[node], event);
        if (step.violation() != null) {
            throw new Violation(step.violation());
        }
        int[] head = Arrays.copyOf(state, PACKETS);
        head[node] = step.to();
        head[CRASHES] += event == Locals.CRASH ? 1 : 0;
        head[PROPOSALS] += event == Locals.PROPOSE ? 1 : 0;
        head[RESENDS] += event == Locals.RESEND ? 1 : 0;
        Local.View view = locals.view(step.to());
        if (step.leads() > 0) {
            head[LEADERS] = lead(head, node, step.leads(), view);
        }
        head[COMMITTED] = commit(head[COMMITTED], node, view);
        return withPackets(head, state, place, step.sent());
    }

    /**
     * Records the leader of a term. It must be the only one in this term, and must have every entry that was committed
     * in earlier terms.
     */
    private static int lead(int[] head, int node, long term, Local.View view) {
        int shift = BITS * (int) term;
        int other = (head[LEADERS] >> shift) & MASK;
        if (other != 0 && other != node + 1) {
            throw violation("nodes " + (other - 1) + " and " + node + " lead in term " + term);
        }
        for (int index = 1; index * BITS <= Integer.SIZE; index++) {
            int committed = (head[COMMITTED] >>> (BITS * (index - 1))) & MASK;
            boolean isBefore = committed != 0 && committed >> TERM_BITS < term;
            boolean isThere = index <= view.terms().length && view.terms()[index - 1] == (committed & TERM_MASK);
            if (isBefore && !isThere) {
                throw violation("node " + node + " leads in term " + term + " without the committed entry " + index);
            }
        }
        return head[LEADERS] | ((node + 1) << shift);
    }

    /**
     * Returns {@code committed} plus the log entries that {@code node} knows to be committed. Fails if another node has
     * committed a different entry at the same index.
     *
     * @param committed four bits for each log index, 0 if no node has committed it. The lower two hold the entry's
     *     term. The upper two hold the term in which it was committed: that of the first node to commit it, always the
     *     leader
     */
    private static int commit(int committed, int node, Local.View view) {
        int all = committed;
        for (int index = 1; index <= view.commit(); index++) {
            int shift = BITS * (index - 1);
            int term = (int) view.terms()[index - 1];
            int other = (all >>> shift) & MASK;
            if (other != 0 && (other & TERM_MASK) != term) {
                throw violation("node " + node + " commits another entry " + index);
            }
            if (other == 0) {
                all |= (((int) view.term() << TERM_BITS) | term) << shift;
            }
        }
        return all;
    }

    /**
     * Builds the next state of the group, without the delivered packet and with the newly sent ones. Packets that can
     * have no effect any more are left out. Otherwise states that differ only in such packets would be explored twice.
     */
    private int[] withPackets(int[] head, int[] state, int delivered, int[] sent) {
        BitSet packets = new BitSet();
        for (int place = PACKETS; place < state.length; place++) {
            packets.set(state[place], place != delivered);
        }
        for (int packet : sent) {
            packets.set(packet);
        }
        int[] next = Arrays.copyOf(head, PACKETS + packets.cardinality());
        int length = PACKETS;
        for (int packet = packets.nextSetBit(0); packet >= 0; packet = packets.nextSetBit(packet + 1)) {
            if (!locals.isIdle(head, packet)) {
                next[length++] = packet;
            }
        }
        return Arrays.copyOf(next, length);
    }

    private static Violation violation(String message) {
        return new Violation("I11: " + message);
    }
}
