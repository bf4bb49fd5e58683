package dev.kvorum.server.config;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the admin API: who may use it, and when its liveness probe fails.
 *
 * @param adminTokenFile the file with the bearer token of the admin API. You can rotate the token without a restart.
 *     Without the file, only users with an admin role and programs that connect from loopback can administer the node.
 * @param stuckLoopMs how long an event loop may stall before {@code /health/live} fails and Kubernetes restarts the
 *     node. With too short a time, a pause of the host restarts nodes that would have recovered.
 */
public record AdminConfig(
        @Setting(otherwise = "none") @Nullable Path adminTokenFile,

        @Setting(byDefault = "60000", unit = "ms", least = 1_000, most = 3_600_000)
        int stuckLoopMs) {}
