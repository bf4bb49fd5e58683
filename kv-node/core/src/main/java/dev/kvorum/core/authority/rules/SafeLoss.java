package dev.kvorum.core.authority.rules;

import dev.kvorum.core.authority.command.Command.DeclareLost;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.CommandResult.Refused;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.ShardState;
import dev.kvorum.core.authority.state.StateDraft;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Loss;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Judges whether the cluster can do without a volume. The sender deletes the disk once it is told so. A volume that is
 * lost already is therefore judged again.
 */
final class SafeLoss {

    private SafeLoss() {}

    /** Null if the volume may be declared lost, or is unknown, which {@link Shards#lose} refuses. */
    static @Nullable CommandResult refusal(StateDraft draft, DeclareLost lost) {
        NodeEntry node = draft.nodes.get(lost.node());
        if (node == null) {
            return null;
        }
        String name = node.node().name();
        if (node.former().contains(lost.volume())) {
            // The new volume may lie on the same disk.
            return new Refused(RefusalCode.STALE, "node " + name + " is back on a new volume; look again");
        }
        String risk = node.isOn(lost.volume()) ? risk(draft, node.id()) : null;
        return risk == null ? null : new Refused(RefusalCode.NOT_SAFE, "node " + name + " keeps its volume: " + risk);
    }

    private static @Nullable String risk(StateDraft draft, NodeId node) {
        for (ShardState shard : draft.shards) {
            for (NodeId other : shard.incomplete()) {
                if (!other.equals(node) && shard.isLackedBy(other)) {
                    return "node " + draft.node(other).node().name() + " has yet to rebuild shard " + shard.shard();
                }
            }
        }
        boolean isSloppy = draft.buckets.stream().anyMatch(BucketSettings::sloppy);
        for (ShardState shard : draft.shardsOf(node)) {
            if (shard.row().without(node, isSloppy ? 1 : draft.weakestWrite).loss() == Loss.POSSIBLE) {
                return "it may hold the only copy of an acknowledged write of shard " + shard.shard();
            }
        }
        return draft.voters.equals(List.of(node)) ? "it is the only voter" : null;
    }
}
