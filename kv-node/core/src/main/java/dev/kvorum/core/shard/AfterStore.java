package dev.kvorum.core.shard;

import dev.kvorum.core.ring.NodeId;

/** What to do once an object that was handed to the store is durable. */
public sealed interface AfterStore {
    /** For a client write: count the coordinator's own replica among those that hold the write. */
    record CountSelf(long operationId) implements AfterStore {}

    /** For a write from another node: acknowledge it to that node. */
    record AckTo(NodeId node, long id, int shard, long epoch) implements AfterStore {}

    /** For a read that repairs replicas: count the reader's own replica among those that hold the merged state. */
    record CountRepair(long operationId) implements AfterStore {}

    /**
     * For a page of objects that this node copies from another replica: count one object as merged ({@code
     * MissingShards}).
     */
    record CountPage(long pullId) implements AfterStore {}

    /** For an object that anti-entropy fetched from another replica: count it as merged. */
    record CountFetched(long fetchId) implements AfterStore {}

    /** For the removal of tombstones: count one key as confirmed or removed. */
    record CountSwept(long stepId) implements AfterStore {}
}
