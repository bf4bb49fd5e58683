package dev.kvorum.core.request;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The answer to a {@link TransactionMessage}. */
public sealed interface TransactionAnswer {

    /**
     * All keys are locked.
     *
     * @param time the shard's time
     * @param objects those of the first keys, as many as fit one message
     */
    record Locked(long stamp, long time, long horizonMs, List<KvObject> objects) implements TransactionAnswer {}

    /**
     * The range is locked, and this is a page of its keys.
     *
     * @param locked has no objects
     * @param keys none if the filter only counts
     * @param skipped how many keys of the range were deleted, had expired or did not match
     * @param steps the work of reading the page
     * @param next the first key of the next page; null after the last
     */
    record Listed(
            Locked locked,
            List<ListedKey> keys,
            long count,
            long skipped,
            long steps,
            @Nullable Key next) implements TransactionAnswer {

        public long heapBytes() {
            return keys.stream().mapToLong(ListedKey::heapBytes).sum();
        }
    }

    /**
     * The database is locked.
     *
     * @param locked has no objects
     * @param keys how many it has in the shard; -1 if the leader has no count, or was asked for none
     */
    record DatabaseLocked(Locked locked, NodeId leader, long keys) implements TransactionAnswer {}

    /**
     * The leader of these slots is ready, or has written pages, prepared, committed or aborted.
     *
     * @param interval of the change log, which was open at that leader when it answered
     */
    record Done(SlotRange slots, long interval) implements TransactionAnswer {
        /** The interval is added when the answer leaves. */
        public Done(SlotRange slots) {
            this(slots, 0);
        }
    }

    /** Messages carry the ordinal. */
    enum Status implements TransactionAnswer {
        /** The keys are not free yet, or the attempt has not ended. */
        PENDING,
        /** The same because of a long program, so those who wait get more time. */
        PENDING_LONG,
        /** The attempt has lost its locks, or has been given up. */
        ABORTED,
        /** A backup has closed the shard for a moment. */
        CLOSED
    }
}
