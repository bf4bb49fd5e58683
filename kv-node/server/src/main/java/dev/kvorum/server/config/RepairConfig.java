package dev.kvorum.server.config;

/**
 * What a node does in the background to keep replicas equal.
 *
 * @param repairBytesPerSecond the most that a node copies to a new volume, compares with other replicas, hands over,
 *     and reads for checks and removal. It goes slower by itself while clients keep it busy. The copying after a
 *     restart of the kernel is not limited, because reads may have to wait for it.
 * @param hintBytes the most that a node keeps on its disk for replicas that are away; 0 for nothing. Anti-entropy
 *     brings them the rest.
 * @param hintMs for how long a node keeps a write for a replica that is away.
 * @param removeAfterMs how long a deleted or expired key stays on the disks at least. It goes only when all its
 *     replicas are there, so a short time cannot bring it back, but shards are read more often.
 * @param fileCheckIntervalMs in this time a node reads all its table files once, to find damage in data that nobody
 *     asks for. It takes longer where it would exceed {@code repairBytesPerSecond}. 0 switches the check off.
 */
public record RepairConfig(
        @Setting(byDefault = "104857600", unit = "bytes", least = 1L << 16, most = 1L << 40)
        long repairBytesPerSecond,

        @Setting(byDefault = "67108864", unit = "bytes", least = 0, most = 1L << 36)
        long hintBytes,

        @Setting(byDefault = "10800000", unit = "ms", least = 1_000, most = 2_592_000_000L)
        long hintMs,

        @Setting(byDefault = "300000", unit = "ms", least = 1_000, most = 31_536_000_000L)
        long removeAfterMs,

        @Setting(byDefault = "86400000", unit = "ms", most = 31_536_000_000L)
        long fileCheckIntervalMs) {}
