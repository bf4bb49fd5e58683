package dev.kvorum.core.lane;

/**
 * The limits of a node's background work that keeps replicas equal. They apply to the node as a whole.
 *
 * @param bytesPerSecond the highest rate of all repair work: shard copies, anti-entropy, recomputing hashes, and hinted
 *     handoff
 * @param hintBytes the most disk space for hints
 * @param hintMs the age at which a hint is dropped
 * @param removeAfterMs how long a dead key stays on the disk at least
 * @param stagedBytes the most disk space for staged writes
 */
public record RepairLimits(long bytesPerSecond, long hintBytes, long hintMs, long removeAfterMs, long stagedBytes) {
    public static final RepairLimits STANDARD = new RepairLimits(100L << 20, 64L << 20, 10_800_000, 300_000, 1L << 30);

    public RepairLimits {
        if (bytesPerSecond < 1 || hintBytes < 0 || hintMs < 1 || removeAfterMs < 1 || stagedBytes < 0) {
            throw new IllegalArgumentException("repair limits must be positive");
        }
    }
}
