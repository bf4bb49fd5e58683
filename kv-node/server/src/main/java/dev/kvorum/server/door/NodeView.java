package dev.kvorum.server.door;

import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.ring.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Read-only access to the node's state for the HTTP, RESP and admin APIs. May be called from any thread, never blocks,
 * and may return slightly old values.
 */
public interface NodeView {

    /** What {@link #unlinkedMs} says of a node to which this process has not had a link yet. */
    long NEVER = Long.MAX_VALUE;

    NodeStanding standing();

    /** The ids of this node and of its data directory; null until the store is open. */
    @Nullable
    Identity identity();

    /** The ring and the buckets that this node uses; null until it has joined a cluster. */
    @Nullable
    CurrentRing founded();

    /**
     * The node that coordinates writes to {@code shard}, as this node sees it. The candidates are the shard's replicas,
     * in ring order, that are reachable and hold all its data. The first candidate without a recent long pause is
     * chosen, or the first candidate if all have had one. Without candidates, the result is the shard's first replica.
     * Called only when {@link #founded} is not null.
     */
    NodeId home(int shard);

    /**
     * Whether the node has run for a while without long pauses. Until it has, the cluster prefers other replicas as the
     * write coordinators of its shards.
     */
    boolean isSteady();

    /**
     * How many replicas of {@code shard} are reachable and hold all its data, this node included. Returns 0 for a
     * moment after this process was paused, because the node then refuses requests.
     */
    int liveReplicas(int shard);

    /**
     * The time of the cluster's clock, by which values expire, in milliseconds since 1970. The node's own wall clock
     * until it has joined a cluster.
     */
    long clusterMs();

    /** Whether the process has just started, and waits for a second clock to confirm {@link #clusterMs}. */
    boolean doubtsTime();

    /** Lists and counts the keys whose writes this node coordinates. Called only when {@link #founded} is not null. */
    HomeKeys homeKeys();

    /**
     * Lists the keys of the whole cluster. Called only when the node has joined a cluster, so that {@link #founded} is
     * not null.
     */
    ClusterKeys clusterKeys();

    /** All members including this node, in a stable order. */
    List<MemberRow> members();

    /** For how many milliseconds there has been no link to this member; 0 while one is open, and for this node. */
    long unlinkedMs(NodeId member);

    /** Whether the node stores no writes, because its disk is full. */
    boolean isFull();

    /** For how many milliseconds the most delayed event loop has not run. */
    long stillForMs();

    /**
     * The metrics of storage, queues, replication and the connections to other nodes. Client requests are not included:
     * the HTTP and RESP servers count those.
     */
    List<Reading> readings();
}
