package dev.kvorum.core.authority.rules;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.ShardState;
import dev.kvorum.core.authority.state.StateDraft;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.ring.ShardLayout;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.ring.change.RingChange;
import dev.kvorum.core.ring.change.RingTarget;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.ring.change.Weights;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The rules for the commands that reshape the ring: moving the shards to other nodes, splitting each shard in two, and
 * giving one shard another home.
 */
final class RingChanges {

    private RingChanges() {}

    /**
     * Starts a ring change by recording the placement of shards that the command asks for. {@link Moves} then moves the
     * replicas there step by step.
     */
    static CommandResult change(StateDraft draft, Command.ChangeRing asked) {
        RingChange running = draft.history.running();
        Weights to = asked.target().nodes();
        if (running != null && running.to().equals(to)) {
            return draft.done();
        }
        if (running != null && !running.id().equals(asked.supersedes())) {
            return busy(running, "name it in supersedes");
        }
        CommandResult unfit = unfit(draft, asked.target());
        if (unfit != null) {
            return unfit;
        }
        Weights from = running == null ? draft.toState().owners() : running.from();
        if (running != null) {
            draft.history =
                    draft.history.ended(from.equals(to) ? RingChange.State.CANCELLED : RingChange.State.SUPERSEDED);
        }
        return begin(draft, asked, from);
    }

    private static CommandResult begin(StateDraft draft, Command.ChangeRing asked, Weights from) {
        Weights to = asked.target().nodes();
        int moves = asked.target().movesFrom(draft.toState().rows());
        var change = new RingChange(asked.id(), asked.askedAtMs(), from, to, moves, RingChange.State.RUNNING);
        draft.history = draft.history.begun(change, asked.target());
        to.byNode()
                .forEach((id, weight) ->
                        draft.put(draft.node(id).at(draft.node(id).node().withWeight(weight))));
        draft.nextEpoch();
        return draft.done();
    }

    private static @Nullable CommandResult unfit(StateDraft draft, RingTarget target) {
        for (NodeId id : target.nodes().byNode().keySet()) {
            NodeEntry node = draft.nodes.get(id);
            if (node == null || !node.isCurrent()) {
                return new CommandResult.Refused(RefusalCode.BAD_REQUEST, unusable(id, node));
            }
        }
        boolean fits = target.table().size() == draft.shards.size()
                && target.table().stream().allMatch(replicas -> replicas.size() == draft.charter.factor());
        return fits
                ? null
                : new CommandResult.Refused(
                        RefusalCode.STALE, "the plan is for other shards than the ring has; ask again");
    }

    static String unusable(NodeId id, @Nullable NodeEntry node) {
        return node == null
                ? "node " + id + " is unknown; let it join first"
                : "node " + node.node().name() + " is " + node.state().word() + "; leave it out";
    }

    static CommandResult noteSilent(StateDraft draft, List<NodeId> nodes) {
        draft.history = draft.history.withSilent(nodes);
        return draft.done();
    }

    /** Splits each shard into two with the same replicas, so no data move. */
    static CommandResult split(StateDraft draft, int wanted) {
        int shards = draft.shards.size();
        RingChange running = draft.history.running();
        if (wanted == shards) {
            return draft.done();
        }
        if (wanted != 2 * shards || wanted > Slots.COUNT || shards < ShardLayout.LEAST_TO_SPLIT) {
            return new CommandResult.Refused(
                    RefusalCode.BAD_REQUEST,
                    "shards is " + wanted + " and the ring has " + shards
                            + "; their number can only double, from at least 8 to at most 16384");
        }
        if (running != null) {
            return busy(running, "cancel it");
        }
        for (Row row : draft.toState().rows()) {
            ShardEntry half = new ShardEntry(row.shard() + shards, row.epoch(), row.replicas());
            draft.shards.add(new ShardState(new Row(half, row.complete(), row.loss()), new TreeSet<>()));
        }
        draft.toState().rows().forEach(draft::announce);
        // A request in progress keeps its shard's former number, and would count by the wrong row if the halves moved
        // apart. So no move begins until every replica has settled.
        draft.shards.replaceAll(shard -> shard.awaiting(draft.members(shard)));
        draft.history = draft.history.split();
        return draft.done();
    }

    /** Refused during a ring change, which would put the replicas back into the order that it has planned. */
    static CommandResult moveHome(StateDraft draft, Command.MoveHome move) {
        RingChange running = draft.history.running();
        if (running != null) {
            return busy(running, "cancel it");
        }
        ShardState shard = move.shard() < draft.shards.size() ? draft.shards.get(move.shard()) : null;
        if (shard == null || !shard.row().isComplete(move.home())) {
            return new CommandResult.Refused(
                    RefusalCode.BAD_REQUEST,
                    "node " + move.home() + " is no complete replica of shard " + move.shard());
        }
        if (shard.row().replicas().getFirst().equals(move.home())) {
            return draft.done();
        }
        // A new epoch would restart a rebuild.
        if (shard.epoch() > move.epoch() || !shard.isSettled() || !shard.row().isWhole()) {
            return new CommandResult.Refused(
                    RefusalCode.STALE, "shard " + move.shard() + " has changed or is being rebuilt; look again");
        }
        draft.announce(shard.row().orderedBy(List.of(move.home())));
        return draft.done();
    }

    private static CommandResult busy(RingChange running, String remedy) {
        return new CommandResult.Refused(
                RefusalCode.CHANGE_RUNNING,
                "ring change " + running.id() + " is running; wait for its end, or " + remedy);
    }

    /** A report about an earlier change is ignored. One that comes out of order is corrected by its node. */
    static CommandResult pace(StateDraft draft, Command.PaceMoves report) {
        RingChange running = draft.history.running();
        boolean isCurrent = draft.nodes.containsKey(report.node())
                && draft.node(report.node()).isCurrent();
        if (running != null && running.id().equals(report.change()) && isCurrent) {
            draft.history = draft.history.paced(report.node(), report.pace());
        }
        return draft.done();
    }
}
