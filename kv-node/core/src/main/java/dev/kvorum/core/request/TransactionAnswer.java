package dev.kvorum.core.request;

import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import java.util.List;

/** The answer to a {@link TransactionMessage}. */
public sealed interface TransactionAnswer {

    /**
     * All keys are locked.
     *
     * @param time the shard's time
     * @param objects those of the first keys, as many as fit one message
     */
    record Locked(long stamp, long time, long horizonMs, List<KvObject> objects) implements TransactionAnswer {}

    /** The leader of these slots has prepared, committed or aborted. */
    record Done(SlotRange slots) implements TransactionAnswer {}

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
