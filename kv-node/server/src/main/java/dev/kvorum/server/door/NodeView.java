package dev.kvorum.server.door;

import dev.kvorum.core.access.Users;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.eviction.CacheUsage;
import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.node.outlier.Slowness;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.access.AccessControl;
import dev.kvorum.server.address.Addresses;
import dev.kvorum.server.scratch.ScratchFiles;
import dev.kvorum.server.script.NodeScripts;
import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Access to the node's state for the doors. May be called from any thread, never blocks, and may return
 * slightly old values.
 */
public interface NodeView {

    /** What {@link #unlinkedMs} says of a node to which this process has not had a link yet. */
    long NEVER = Long.MAX_VALUE;

    NodeStanding standing();

    /** The ids of this node and of its volume; null until the store is open. */
    @Nullable
    Identity identity();

    /** The ring and the buckets that this node uses; null until it has joined a cluster. */
    @Nullable
    CurrentRing founded();

    /**
     * The users of the cluster; null while this node cannot tell who they are. Credentials must then be neither ignored
     * nor called wrong.
     */
    @Nullable
    Users users();

    /** Decides who enters, for all doors. */
    AccessControl access();

    /**
     * The home of {@code shard}, as this node sees it. The candidates are the shard's replicas, in ring order, that are
     * live and complete. The first steady candidate is chosen, or the first candidate if none is steady. Without
     * candidates, the result is the shard's first replica. Called only when {@link #founded} is not null.
     */
    NodeId home(int shard);

    /** How many requests this process has coordinated as the shard's home. */
    long homeRequests(int shard);

    /** Whether the node is steady. Until it is, the cluster prefers other replicas as the homes of its shards. */
    boolean isSteady();

    /**
     * How many replicas of {@code shard} are live and complete, this node included. Returns 0 for a moment after this
     * process was paused, because the node then refuses requests.
     */
    int liveReplicas(int shard);

    /**
     * The time of the cluster's clock, by which values expire, in milliseconds since 1970. The node's own wall clock
     * until it has joined a cluster.
     */
    long clusterMs();

    /** Whether the process has just started, and waits for a second clock to confirm {@link #clusterMs}. */
    boolean doubtsTime();

    /** Lists and counts the keys whose home this node is. Called only when {@link #founded} is not null. */
    HomeKeys homeKeys();

    /**
     * Lists the keys of the whole cluster. Called only when the node has joined a cluster, so that {@link #founded} is
     * not null.
     */
    ClusterKeys clusterKeys();

    /** Reaches the leaders of shards. Called only when {@link #founded} is not null. */
    ShardLeaders leaders();

    /** The figures of the bucket with this number; all 0 unless it has {@code maxBytes}. */
    CacheUsage cacheUsage(int bucket);

    BucketSizes bucketSizes();

    /** Submits a client's command to the authority. The future completes within some seconds, on any thread. */
    Future<AuthorityControl.Decision> decide(Command command);

    /** Whether {@link #founded} has the buckets as they were at this index of the authority's log, or later. */
    boolean usesBucketsOf(long index);

    /** Pub/sub, and the lines of blocked clients. */
    BrokerShell broker();

    /** All members including this node, in a stable order. */
    List<MemberRow> members();

    /** For how many milliseconds there has been no link to this member; 0 while one is open, and for this node. */
    long unlinkedMs(NodeId member);

    /** Whether the node stores no writes, because its disk is full. */
    boolean isFull();

    /** Whether this node or others have stepped back, because they are much slower than their peers. */
    Slowness slowness();

    /** For how many milliseconds the most delayed event loop has not run. */
    long stillForMs();

    /**
     * The metrics of storage, queues, replication and the links to other nodes. Client requests are not included: the
     * HTTP and RESP doors count those.
     */
    List<Reading> readings();

    NodeScripts scripts();

    ScratchFiles scratch();

    Addresses addresses();

    default LogStatus changeLog() {
        return LogStatus.NONE;
    }
}
