package dev.kvorum.core.node.backup;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Says which nodes should do a range. Nodes that see the same members and homes come to the same order. */
final class Sources {
    private Sources() {}

    /** The nodes that can do the range, the best first. */
    static List<NodeId> of(JobInput.Observed seen, JobOrder.Kind kind, int range) {
        AuthorityState state = seen.state();
        if (kind != JobOrder.Kind.BACKUP) {
            return spread(new ArrayList<>(seen.alive()), range);
        }
        List<NodeId> nodes = new ArrayList<>(state.shards().get(range).row().voters());
        nodes.retainAll(seen.alive());
        NodeId home = seen.homes().apply(range);
        if (!nodes.remove(home)) {
            return Collections.unmodifiableList(nodes);
        }
        // Only the shard's leader knows where a transaction ends.
        if (state.buckets().stream().anyMatch(BucketSettings::isLed)) {
            return List.of(home);
        }
        spread(nodes, range).add(home);
        return Collections.unmodifiableList(nodes);
    }

    private static List<NodeId> spread(List<NodeId> nodes, int range) {
        Collections.rotate(nodes, range);
        return nodes;
    }
}
