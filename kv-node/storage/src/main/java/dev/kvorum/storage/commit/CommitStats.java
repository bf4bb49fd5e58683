package dev.kvorum.storage.commit;

import dev.kvorum.core.ring.Durability;

/**
 * Statistics of the batches that the committer has written since it started. Immutable; replaced with each batch.
 *
 * @param commits batches written
 * @param operations operations in all batches
 * @param bytes size of the keys and values in all batches
 * @param largestBatch operations in the largest batch
 * @param syncs batches written with a sync
 * @param syncNanosSum time that all synced batches took, log write and memtable included
 * @param syncNanosMax time that the slowest synced batch took
 */
public record CommitStats(
        long commits, long operations, long bytes, int largestBatch, long syncs, long syncNanosSum, long syncNanosMax) {

    static final CommitStats NONE = new CommitStats(0, 0, 0, 0, 0, 0, 0);

    CommitStats plus(int batchOperations, long batchBytes, Durability durability, long nanos) {
        boolean synced = durability == Durability.FSYNC;
        return new CommitStats(
                commits + 1,
                operations + batchOperations,
                bytes + batchBytes,
                Math.max(largestBatch, batchOperations),
                synced ? syncs + 1 : syncs,
                synced ? syncNanosSum + nanos : syncNanosSum,
                synced ? Math.max(syncNanosMax, nanos) : syncNanosMax);
    }
}
