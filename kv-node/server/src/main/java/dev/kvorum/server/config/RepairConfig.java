package dev.kvorum.server.config;

/**
 * How fast a node gets back data that it lacks.
 *
 * @param repairBytesPerSecond the most that a node copies to a new volume, compares with other replicas, and reads for
 *     a check. It goes slower by itself while clients keep it busy. The copying after a restart of the kernel is not
 *     limited, because reads may have to wait for it.
 */
public record RepairConfig(
        @Setting(byDefault = "104857600", unit = "bytes", least = 1L << 16, most = 1L << 40)
        long repairBytesPerSecond) {}
