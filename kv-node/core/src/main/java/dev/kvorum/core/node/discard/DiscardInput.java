package dev.kvorum.core.node.discard;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import java.util.List;

/** What happens to a {@link Discard}. */
public sealed interface DiscardInput {

    /**
     * What the node goes by at this moment. The shell gives it before each other input, once the node has a ring.
     *
     * @param members of the authority's Raft group, which follow the state's choice one change at a time
     */
    record Observed(Ring ring, AuthorityState state, NodeStanding standing, Configuration members)
            implements DiscardInput {}

    /** The file check has found damage in the volume. */
    record DamageFound() implements DiscardInput {}

    /**
     * Given every {@link DiscardConfig#tickMs}.
     *
     * @param liveReplicas for each shard, how many of its complete replicas are live, this node included
     */
    record Tick(List<Integer> liveReplicas, boolean diskIsFull) implements DiscardInput {}

    record Received(NodeId from, ScanMessage message) implements DiscardInput {}

    /** The former store could not be deleted. */
    record FormerKept() implements DiscardInput {}
}
