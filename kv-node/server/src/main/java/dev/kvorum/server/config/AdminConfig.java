package dev.kvorum.server.config;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the admin API: who may use it, and when its liveness probe fails.
 *
 * @param adminTokenFile the file that holds the bearer token of the admin API. It is read again when it changes, so a
 *     token can be rotated without a restart. Without it, everyone who reaches the port may administer the node.
 * @param stuckLoopMs when an event loop has not run for this long, {@code /health/live} fails, and Kubernetes restarts
 *     the node. A shorter time replaces a hung node sooner. If it is shorter than a long pause of the host, nodes are
 *     restarted that would have recovered.
 */
public record AdminConfig(
        @Setting(otherwise = "the admin door is open") @Nullable
        Path adminTokenFile,

        @Setting(byDefault = "60000", unit = "ms", least = 1_000, most = 3_600_000)
        int stuckLoopMs) {}
