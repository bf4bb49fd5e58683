package dev.kvorum.core.authority.rules;

import dev.kvorum.core.authority.command.Command.BarrierPassed;
import dev.kvorum.core.authority.command.Command.Rebuilt;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.CommandResult.LossAccepted;
import dev.kvorum.core.authority.command.CommandResult.Refused;
import dev.kvorum.core.authority.command.NodeState;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.ShardEpoch;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.ShardState;
import dev.kvorum.core.authority.state.StateDraft;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Loss;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Updates the rows of shards when a node loses its volume, reports progress or leaves the cluster, and when a person
 * accepts a loss of data.
 *
 * <p>A node that has lost its volume becomes incomplete in each of its shards, which get a new epoch. Before the node
 * rebuilds a shard, every replica that is not lost must pass the barrier of that epoch. A silent node holds up only its
 * own shards, until it answers or is declared lost.
 */
final class Shards {

    /** Records that the node has come back on a new volume, and so is incomplete in all its shards. */
    void rebuild(StateDraft draft, NodeId node) {
        for (ShardState shard : draft.shardsOf(node)) {
            ShardState without = withIncomplete(draft, shard, node);
            draft.put(renewed(draft, without, draft.nextEpoch()));
        }
    }

    /**
     * Records that a node has finished copying these shards, so that it serves them again, or deleting them after they
     * moved away. The report is ignored for a shard that has changed since the node began; the node repeats its work.
     */
    CommandResult rebuilt(StateDraft draft, Rebuilt rebuilt) {
        NodeEntry node = draft.nodes.get(rebuilt.node());
        if (node == null) {
            return unknown(rebuilt.node());
        }
        if (!node.isOn(rebuilt.volume()) || !node.isCurrent()) {
            return otherVolume(node, rebuilt.volume());
        }
        for (ShardEpoch reported : rebuilt.shards()) {
            ShardState shard = reported.shard() < draft.shards.size() ? draft.shards.get(reported.shard()) : null;
            if (shard != null) {
                onReported(draft, shard, reported.epoch(), node.id());
            }
        }
        if (node.state() != NodeState.ACTIVE && draft.shards.stream().noneMatch(shard -> shard.isLackedBy(node.id()))) {
            draft.put(node.with(NodeState.ACTIVE));
        }
        return draft.done();
    }

    private void onReported(StateDraft draft, ShardState shard, long epoch, NodeId node) {
        if (isCopied(shard, epoch, node)) {
            draft.announce(shard.row().rebuilt(node));
        } else if (shard.epoch() == epoch && shard.row().isLeftBy(node)) {
            draft.put(shard.with(shard.row().withMove(null)));
        }
    }

    private boolean isCopied(ShardState shard, long epoch, NodeId node) {
        boolean isNow = shard.epoch() == epoch;
        return isNow && shard.isSettled() && shard.incomplete().contains(node) && shard.loss() != Loss.POSSIBLE;
    }

    CommandResult lose(StateDraft draft, NodeId id, VolumeId volume) {
        NodeEntry node = draft.nodes.get(id);
        if (node == null) {
            return unknown(id);
        }
        if (node.former().contains(volume) || (node.state() == NodeState.LOST && node.isOn(volume))) {
            return draft.done();
        }
        if (!node.isOn(volume) || node.state() == NodeState.RETIRED) {
            return otherVolume(node, volume);
        }
        draft.put(node.with(NodeState.LOST));
        draft.history = draft.history.withoutPaces(List.of(id));
        draft.removeVoter(id);
        for (ShardState shard : draft.shardsOf(id)) {
            ShardState without = withIncomplete(draft, shard, id);
            draft.put(renewed(draft, without, draft.nextEpoch()));
        }
        return draft.done();
    }

    /**
     * Gives every shard a new epoch, whose barrier each replica must pass. This is needed after a recovery by force:
     * nodes may still act on entries that the new generation does not know.
     */
    void renewAll(StateDraft draft) {
        for (ShardState shard : List.copyOf(draft.shards)) {
            draft.put(renewed(draft, shard, draft.nextEpoch()));
        }
    }

    CommandResult passed(StateDraft draft, BarrierPassed passed) {
        NodeEntry node = draft.nodes.get(passed.node());
        if (node == null) {
            return unknown(passed.node());
        }
        boolean counts = node.isOn(passed.volume()) && node.isCurrent();
        if (!counts) {
            return otherVolume(node, passed.volume());
        }
        for (ShardEpoch reported : passed.shards()) {
            if (reported.shard() >= draft.shards.size()
                    || reported.epoch() > draft.shards.get(reported.shard()).epoch()) {
                return new Refused(
                        RefusalCode.BAD_REQUEST,
                        "shard " + reported.shard() + " has no entry of epoch " + reported.epoch()
                                + "; report what was applied");
            }
        }
        for (ShardEpoch reported : passed.shards()) {
            pass(draft, draft.shards.get(reported.shard()), reported.epoch(), passed.node());
        }
        return draft.done();
    }

    private void pass(StateDraft draft, ShardState shard, long epoch, NodeId member) {
        if (epoch != shard.epoch()) {
            return;
        }
        TreeSet<NodeId> awaited = new TreeSet<>(shard.awaited());
        awaited.remove(member);
        draft.put(new ShardState(shard.row(), awaited, shard.isOfMove()));
    }

    CommandResult accept(StateDraft draft, int number, long epoch) {
        if (number >= draft.shards.size()) {
            return new Refused(
                    RefusalCode.BAD_REQUEST,
                    "there is no shard " + number + "; they end at " + (draft.shards.size() - 1));
        }
        ShardState shard = draft.shards.get(number);
        boolean seen = shard.epoch() == epoch;
        if (!seen || shard.loss() == Loss.NONE) {
            return new Refused(
                    RefusalCode.STALE,
                    "shard " + number + " is at epoch " + shard.epoch() + " with loss "
                            + shard.loss().name().toLowerCase(Locale.ROOT) + ", not at " + epoch
                            + " with a possible one; look again");
        }
        draft.put(shard.with(shard.row().with(Loss.ACCEPTED)));
        return new LossAccepted(number, List.copyOf(shard.incomplete()));
    }

    CommandResult retire(StateDraft draft, NodeId id, VolumeId volume) {
        NodeEntry node = draft.nodes.get(id);
        if (node == null) {
            return unknown(id);
        }
        if (!node.isOn(volume)) {
            return otherVolume(node, volume);
        }
        if (node.state() == NodeState.RETIRED) {
            return draft.done();
        }
        String holds = held(draft, node);
        if (holds != null) {
            return new Refused(RefusalCode.NODE_OWNS_SHARDS, holds);
        }
        if (draft.voters.contains(id)) {
            return new Refused(
                    RefusalCode.NODE_VOTES,
                    "node " + node.node().name()
                            + " votes in the metadata group (authority); try again when another node has its vote");
        }
        draft.put(node.with(NodeState.RETIRED));
        draft.history = draft.history.withoutPaces(List.of(id));
        draft.nextEpoch();
        return draft.done();
    }

    private static @Nullable String held(StateDraft draft, NodeEntry node) {
        if (draft.history.target().nodes().has(node.id())) {
            return "the running ring change moves shards to node " + node.node().name() + "; cancel it first";
        }
        List<ShardState> held = draft.shards.stream()
                .filter(shard ->
                        shard.entry().isReplica(node.id()) || shard.row().isLeftBy(node.id()))
                .toList();
        return held.isEmpty()
                ? null
                : "node " + node.node().name() + " holds " + held.size() + " shards, the first is "
                        + held.getFirst().shard() + "; move them away first";
    }

    private static ShardState withIncomplete(StateDraft draft, ShardState shard, NodeId node) {
        return shard.with(shard.row().without(node, draft.weakestWrite));
    }

    private static ShardState renewed(StateDraft draft, ShardState shard, long epoch) {
        return shard.with(shard.row().at(epoch)).awaiting(draft.members(shard));
    }

    private static CommandResult unknown(NodeId node) {
        return new Refused(RefusalCode.NODE_UNKNOWN, "there is no node " + node + "; name one of the members");
    }

    private static CommandResult otherVolume(NodeEntry node, VolumeId volume) {
        String present = node.registered() == null
                ? "has not registered any"
                : "lives on volume " + node.registered().volume() + " and is "
                        + node.state().word();
        return new Refused(
                RefusalCode.VOLUME_UNKNOWN,
                "node " + node.node().name() + " " + present + "; volume " + volume + " does not count");
    }
}
