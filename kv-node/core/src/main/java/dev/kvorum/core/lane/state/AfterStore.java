package dev.kvorum.core.lane.state;

import dev.kvorum.core.ring.NodeId;

/** What a lane does next, once the store reports that a submitted object is durable. */
public sealed interface AfterStore {
    /** For a client write: count the coordinator's own replica among those that hold the write. */
    record CountSelf(long operationId) implements AfterStore {}

    /** For a write from another node: acknowledge it to that node. */
    record AckTo(NodeId node, long id, int shard, long epoch) implements AfterStore {}

    /** For a read repair of this node's own copy: count this node among the replicas that hold the merged object. */
    record CountRepair(long operationId) implements AfterStore {}

    /**
     * The stored object came in a page of a shard that this node is copying from another replica, or in a page of
     * staged writes. Count it as done; the next page is requested only when all objects of this one are durable.
     *
     * @param pullId identifies that page
     */
    record CountPage(long pullId) implements AfterStore {}

    /**
     * The stored object came in a page that anti-entropy fetched from another replica. Count it as done; the next page
     * is requested only when all objects of this one are durable.
     */
    record CountFetched(long fetchId) implements AfterStore {}

    /**
     * This replica was asked to confirm or to remove a batch of tombstones, and has durably done so for one key. Count
     * that key as done; the replica answers when the whole batch is.
     */
    record CountSwept(long stepId) implements AfterStore {}

    /** A leader has stored an object that it publishes, or that it has read from another voter. */
    record CountLed(long id) implements AfterStore {}

    /** A key of a deleted bucket was removed from the disk. */
    record CountPurged() implements AfterStore {}

    /** An expired value was replaced by a tombstone, because a replica of its shard is full. */
    record CountExpired() implements AfterStore {}
}
