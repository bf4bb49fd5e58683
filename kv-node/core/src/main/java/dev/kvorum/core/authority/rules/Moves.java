package dev.kvorum.core.authority.rules;

import dev.kvorum.core.authority.command.MovePace;
import dev.kvorum.core.authority.command.NodeState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.ShardState;
import dev.kvorum.core.authority.state.StateDraft;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.ring.change.Move;
import dev.kvorum.core.ring.change.RingChange;
import dev.kvorum.core.ring.change.RingTarget;
import dev.kvorum.core.ring.change.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * Drives the running ring change. After each applied command, every shard takes the next step towards its planned
 * replicas if it can. The steps depend only on the replicated state, so the change goes on after any crash, under any
 * leader.
 *
 * <p>A replica moves in three stages: the target copies the shard, reads switch to the target, and the source deletes
 * its copy. Each stage gives the shard a new epoch. The next stage waits at a barrier until the source and the target
 * have settled in that epoch. No move begins with a silent source or target, and one that is copying is cancelled.
 */
final class Moves {

    private final StateDraft draft;
    private final RingTarget target;
    private final MoveLimits limits;
    private final long mostCopying;
    private final long mostIfUnknown;
    /** For each node, how many of its moves are in the stage {@code copying}. */
    private final TreeMap<NodeId, Integer> busy = new TreeMap<>();

    private Moves(StateDraft draft) {
        this.draft = draft;
        this.target = draft.history.target();
        this.limits = MoveLimits.of(draft.featureLevel, draft::setting);
        MovePace slowest = draft.history.paces().values().stream()
                .min(Comparator.naturalOrder())
                .orElse(MovePace.FULL);
        int doneByEach = doneByEach();
        this.mostCopying = limits.mostCopying(slowest, draft.shards.size(), doneByEach);
        this.mostIfUnknown = limits.mostCopying(MovePace.SIXTH, draft.shards.size(), doneByEach);
    }

    /** How many moves each source has finished, or each target if they are fewer. Exact only while that matters. */
    private int doneByEach() {
        int done = draft.history.changes().getLast().moves();
        for (ShardState shard : draft.shards) {
            done -= target.movesFrom(shard.row());
        }
        int atLeast = Math.max(0, done) / draft.nodes.size();
        // Of the paces that ramp up, HALF allows the most.
        if (done <= 0 || atLeast >= limits.mostCopying(MovePace.HALF, draft.shards.size(), Integer.MAX_VALUE)) {
            return atLeast;
        }
        List<Row> rows = draft.shards.stream().map(ShardState::row).toList();
        return done / Math.max(1, target.parallelNodes(rows));
    }

    static void advance(StateDraft draft) {
        if (draft.history.running() != null) {
            new Moves(draft).advance();
        }
    }

    private void advance() {
        for (ShardState shard : List.copyOf(draft.shards)) {
            Move move = shard.row().move();
            if (move != null) {
                goOn(shard, move);
            }
        }
        boolean isDone = true;
        List<Row> due = new ArrayList<>();
        for (ShardState shard : List.copyOf(draft.shards)) {
            boolean rests = shard.row().move() == null && shard.isSettled();
            boolean isThere = shard.row().replicas().equals(wanted(shard.row()));
            isDone &= rests && isThere;
            if (rests && !isThere && (needsNoCopy(shard.row()) || mayMove(shard.row()))) {
                due.add(shard.row());
            }
        }
        inOrder(due).forEach(this::begin);
        activateRelievedNodes();
        if (isDone) {
            draft.history = draft.history.ended(RingChange.State.DONE);
        }
    }

    /**
     * Shards that lack a replica come first, and then the busiest, which relieve their sources most. Of the rest, those
     * with the most moves come first, because the moves of a shard follow each other. Otherwise a few such shards would
     * be left at the end, while the nodes idle. Older builds go by the moves or by the shards' numbers alone.
     */
    private List<Row> inOrder(List<Row> rows) {
        if (draft.featureLevel < Feature.STREAMS.level()) {
            return rows;
        }
        int[] ranks = new int[draft.shards.size()];
        Arrays.fill(ranks, Integer.MAX_VALUE);
        for (int rank = 0; rank < target.busiest().size(); rank++) {
            ranks[target.busiest().get(rank)] = rank;
        }
        boolean repairsFirst = draft.featureLevel >= Feature.BUSIEST_FIRST.level();
        record Due(Row row, boolean canWait, int rank, int moves) {}
        return rows.stream()
                .map(row -> new Due(row, !repairsFirst || row.isWhole(), ranks[row.shard()], target.movesFrom(row)))
                .sorted(Comparator.comparing(Due::canWait)
                        .thenComparingInt(Due::rank)
                        .thenComparingInt(due -> -due.moves()))
                .map(Due::row)
                .toList();
    }

    private List<NodeId> wanted(Row row) {
        return target.table().get(row.shard());
    }

    private void goOn(ShardState shard, Move move) {
        NodeId leaver = move.leaver();
        if (move.stage() == Move.Stage.COPYING) {
            goOnCopying(shard, move);
        } else if (move.stage() == Move.Stage.SWITCHING && shard.isSettled()) {
            draft.announce(shard.row().advancedTo(Move.Stage.CLEANING));
        } else if (leaver != null && !draft.node(leaver).isCurrent()) {
            draft.put(shard.with(shard.row().withMove(null)));
        }
    }

    /**
     * Handles a move whose target is copying the shard: switches reads when the copy is done, or cancels a move that is
     * no longer wanted. Cancelling does not wait for the target to confirm anything. The target serves no reads yet,
     * and the move may be cancelled precisely because the target is unreachable.
     */
    private void goOnCopying(ShardState shard, Move move) {
        Row row = shard.row();
        if (row.isComplete(move.target())) {
            draft.announce(row.advancedTo(Move.Stage.SWITCHING).orderedBy(wanted(row)));
        } else if (!isWanted(row, move) && mayCancel(shard, move)) {
            draft.announce(row.advancedTo(Move.Stage.CANCELLING));
        } else if (!hasSilentNode(move)) {
            occupy(move);
            if (move.bytesPerSecond() != limits.bytesPerSecond()) {
                draft.put(shard.with(row.withMove(move.withRate(limits.bytesPerSecond()))));
            }
        }
    }

    /** After a loss, a replica that has not passed the barrier may still read from the target's former volume. */
    private static boolean mayCancel(ShardState shard, Move move) {
        return shard.isOfMove() || shard.awaited().stream().allMatch(move.target()::equals);
    }

    private boolean isWanted(Row row, Move move) {
        return wanted(row).contains(move.target())
                && !wanted(row).contains(move.source())
                && draft.node(move.target()).isCurrent()
                && !hasSilentNode(move);
    }

    /** A source that was declared lost does not count, because the target copies from the other replicas. */
    private boolean hasSilentNode(Move move) {
        return isSilent(move.source()) || isSilent(move.target());
    }

    private boolean isSilent(NodeId node) {
        return draft.history.silent().contains(node) && draft.node(node).isCurrent();
    }

    private boolean needsNoCopy(Row row) {
        return wanted(row).containsAll(row.replicas());
    }

    private void begin(Row row) {
        if (needsNoCopy(row)) {
            draft.announce(row.orderedBy(wanted(row)));
        } else if (mayMove(row)) {
            target.nextMoves(row, node -> draft.node(node).node().zone(), limits.bytesPerSecond()).stream()
                    .filter(move -> isFree(move.source(), row) && isFree(move.target(), row) && isWanted(row, move))
                    .findFirst()
                    .ifPresent(move -> {
                        occupy(move);
                        draft.announce(row.announcing(move));
                    });
        }
    }

    /**
     * Whether the shard may begin to move a replica: a target has capacity, and no possible loss awaits a person's
     * decision. The move also waits while a node that will keep the shard is still rebuilding it. Each stage of the
     * move would restart that rebuild.
     */
    private boolean mayMove(Row row) {
        boolean hasFreeTarget = false;
        for (NodeId node : wanted(row)) {
            if (!row.entry().isReplica(node)) {
                hasFreeTarget |= isFree(node, row);
            } else if (!row.isComplete(node)) {
                return false;
            }
        }
        return hasFreeTarget && row.loss() != Loss.POSSIBLE;
    }

    /** The pace does not hold for a shard that lacks a replica. Its source may be lost, and would never report one. */
    private boolean isFree(NodeId node, Row row) {
        if (!row.isWhole()) {
            return busy.getOrDefault(node, 0) < limits.mostCopying();
        }
        // Until a node has reported, it may be saturated.
        boolean isUnknown = draft.featureLevel >= Feature.MOVE_PACE.level()
                && !draft.history.paces().containsKey(node);
        return busy.getOrDefault(node, 0) < (isUnknown ? mostIfUnknown : mostCopying);
    }

    private void occupy(Move move) {
        busy.merge(move.source(), 1, Integer::sum);
        busy.merge(move.target(), 1, Integer::sum);
    }

    /**
     * Marks pending nodes as active once they lack no shard. That can happen without any copying, when the shards that
     * they lacked have moved to other nodes.
     */
    private void activateRelievedNodes() {
        for (NodeEntry node : List.copyOf(draft.nodes.values())) {
            if (node.state() == NodeState.PENDING
                    && draft.shards.stream().noneMatch(shard -> shard.isLackedBy(node.id()))) {
                draft.put(node.with(NodeState.ACTIVE));
            }
        }
    }
}
