package dev.kvorum.server.door;

import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.ring.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the doors (network APIs) can learn about the node. May be called from any thread, never blocks, and may return
 * slightly old values.
 */
public interface NodeView {

    NodeStanding standing();

    /** The ids of this node and its volume; null until the store is open. */
    @Nullable
    Identity identity();

    /** The ring and the buckets that this node uses; null until it has joined a cluster. */
    @Nullable
    Founded founded();

    /**
     * The node that coordinates {@code shard}, as this node sees it: the first live, complete replica that runs without
     * long pauses; else the first live, complete one; else the first of the replica set. Called only when {@link
     * #founded} is not null.
     */
    NodeId home(int shard);

    /**
     * Whether the node has recently run without long pauses. Only then do others prefer it as the home of its shards.
     */
    boolean isSteady();

    /**
     * How many complete replicas of {@code shard} are live, as this node sees it, itself included. None in the moment
     * after a pause in which the node refuses requests.
     */
    int liveReplicas(int shard);

    /** The keys of the slots whose home this node is. Called only when {@link #founded} is not null. */
    HomeKeys homeKeys();

    /** The keys of all nodes. Called only when {@link #founded} is not null. */
    ClusterKeys clusterKeys();

    /** All members including this node, in a stable order. */
    List<MemberRow> members();

    /** For how many milliseconds the most delayed event loop has not run. */
    long stillForMs();

    /** Figures of storage, queues, replication and links (connection between nodes). The doors add their own. */
    List<Reading> readings();
}
