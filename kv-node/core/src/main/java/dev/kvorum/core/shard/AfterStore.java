package dev.kvorum.core.shard;

import dev.kvorum.core.ring.NodeId;

/** What the replication code does next, once the local database reports that a submitted object is durable. */
public sealed interface AfterStore {
    /** For a client write: count the coordinator's own replica among those that hold the write. */
    record CountSelf(long operationId) implements AfterStore {}

    /** For a write from another node: acknowledge it to that node. */
    record AckTo(NodeId node, long id, int shard, long epoch) implements AfterStore {}

    /** For a read repair of this node's own copy: count this node among the replicas that hold the merged object. */
    record CountRepair(long operationId) implements AfterStore {}

    /**
     * While a whole shard is copied from another replica: count one object of the current page as merged ({@code
     * Copies}).
     */
    record CountPage(long pullId) implements AfterStore {}

    /** For an object that anti-entropy fetched from another replica: count it as merged. */
    record CountFetched(long fetchId) implements AfterStore {}

    /**
     * While tombstones are purged: count one key whose tombstone is now confirmed as durable, or removed from the disk.
     */
    record CountSwept(long stepId) implements AfterStore {}
}
