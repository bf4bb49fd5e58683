package dev.kvorum.server.config;

/**
 * How the nodes of a cluster detect each other's failure.
 *
 * @param probeIntervalMs how often each node probes one other node. A failed node is suspected after about one
 *     interval, and considered dead after 4 to 24. A shorter interval detects failures sooner, but more often mistakes
 *     slow nodes for dead ones.
 */
public record ProbeConfig(
        @Setting(byDefault = "1000", unit = "ms", least = 50, most = 60_000)
        int probeIntervalMs) {}
