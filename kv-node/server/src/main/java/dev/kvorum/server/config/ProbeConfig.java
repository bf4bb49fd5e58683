package dev.kvorum.server.config;

/**
 * How the nodes of a cluster detect each other's failure.
 *
 * @param probeIntervalMs each node probes one other node per interval. A failed node is suspected after about one
 *     interval, and all nodes consider it dead after 4 to 24 intervals. A shorter interval finds failures sooner, but
 *     mistakes slow nodes for dead ones more often. Traffic per node does not depend on the size of the cluster.
 */
public record ProbeConfig(
        @Setting(byDefault = "1000", unit = "ms", least = 50, most = 60_000)
        int probeIntervalMs) {}
