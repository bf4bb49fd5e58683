package dev.kvorum.server.config;

/**
 * The settings of a node's background work: anti-entropy, hinted handoff, removal of tombstones, and checks of its
 * files.
 *
 * @param repairBytesPerSecond the rate limit for background work: copying shards to an empty disk, anti-entropy, hint
 *     delivery, file checks and tombstone removal. The streams of a rebuild may use as much again. Fetching writes lost
 *     in a host crash is not limited, because reads may wait for it.
 * @param minBackgroundPercent the minimum share of a node's CPU for moves, rebuilds, repair and backups, each of which
 *     has a guaranteed part. Raise it on all nodes to finish a change sooner; at 100 nothing yields to clients.
 * @param hintBytes the maximum disk space for hints; 0 keeps none. Anti-entropy delivers the writes that did not fit.
 * @param hintMs how long a node keeps a hint.
 * @param removeAfterMs the minimum time for which a deleted or expired key stays on disk. It is removed only when all
 *     its replicas are reachable, so a short time cannot bring deleted values back, but causes more frequent scans.
 * @param fileCheckIntervalMs how often a node reads all its table files to detect corruption, within
 *     {@code repairBytesPerSecond}. 0 disables the check.
 */
public record RepairConfig(
        @Setting(byDefault = "104857600", unit = "bytes", least = 1L << 16, most = 1L << 40)
        long repairBytesPerSecond,

        @Setting(byDefault = "5", least = 5, most = 100) int minBackgroundPercent,

        @Setting(byDefault = "67108864", unit = "bytes", least = 0, most = 1L << 36)
        long hintBytes,

        @Setting(byDefault = "10800000", unit = "ms", least = 1_000, most = 2_592_000_000L)
        long hintMs,

        @Setting(byDefault = "300000", unit = "ms", least = 1_000, most = 31_536_000_000L)
        long removeAfterMs,

        @Setting(byDefault = "86400000", unit = "ms", most = 31_536_000_000L)
        long fileCheckIntervalMs) {}
