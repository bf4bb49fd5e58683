package dev.kvorum.core.lane;

/**
 * The limits of what a node does in the background, for all its lanes (groups of shards) together.
 *
 * @param bytesPerSecond the highest rate of all repair work: copies, anti-entropy, checks and hints
 * @param hintBytes the most disk space for hints, the writes that it keeps for replicas that are away
 * @param hintMs the age at which a hint is dropped
 * @param removeAfterMs how long a deleted or expired key stays on the disk at least
 */
public record RepairLimits(long bytesPerSecond, long hintBytes, long hintMs, long removeAfterMs) {
    public static final RepairLimits STANDARD = new RepairLimits(100L << 20, 64L << 20, 10_800_000, 300_000);

    public RepairLimits {
        if (bytesPerSecond < 1 || hintBytes < 0 || hintMs < 1 || removeAfterMs < 1) {
            throw new IllegalArgumentException("repair limits must be positive");
        }
    }
}
