package dev.kvorum.core.node.tracking;

import dev.kvorum.core.lane.WatchMessage;
import java.util.function.Consumer;

/** The event loop and the node of a {@link Tracker}. No method blocks. */
public interface TrackingShell {

    /** A clock that never goes back. */
    long nowMs();

    /** The number of shards in the node's ring. */
    int shards();

    /**
     * How many sharded buckets may have logs of their own. Further ones share a log in each shard, which saves
     * questions, but brings the changes of others too. Unlimited below feature level 23.
     */
    int maxOwnLogs();

    boolean isDeleted(int baseBucket);

    /** The sink gets at most one answer, later, on this loop. */
    void ask(WatchMessage.Question question, Consumer<WatchMessage.Answer> sink);

    /** Charges so much memory in all, if the node has it. Less than before is always granted. */
    boolean tryHold(long bytes);

    /** How many keys of the bucket may be tracked. */
    long maxKeys(int baseBucket);
}
