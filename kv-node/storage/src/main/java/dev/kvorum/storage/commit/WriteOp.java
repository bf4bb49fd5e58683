package dev.kvorum.storage.commit;

import dev.kvorum.core.ring.Durability;

/**
 * One write that is queued for the committer.
 *
 * @param opId chosen by the caller, and passed to the listener with the result
 * @param listener is told the result, on the committer's thread
 */
public record WriteOp(Change change, Durability durability, long opId, CommitListener listener) {

    /**
     * The memory that the queue itself takes for an operation. It counts towards the limit, so that many tiny
     * operations are bounded too.
     */
    private static final int OVERHEAD_BYTES = 96;

    int queuedBytes() {
        return change.sizeBytes() + OVERHEAD_BYTES;
    }
}
