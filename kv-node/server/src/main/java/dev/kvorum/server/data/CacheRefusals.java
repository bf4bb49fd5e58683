package dev.kvorum.server.data;

import dev.kvorum.core.eviction.CacheUsage;
import dev.kvorum.core.node.lane.LaneMachine;
import dev.kvorum.server.thread.Clock;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs that caches refuse writes, because many libraries ignore a failed write to a cache. Used by one event loop. */
final class CacheRefusals {
    private static final Logger LOG = LoggerFactory.getLogger(CacheRefusals.class);
    private static final int LOOK_EVERY_MS = 1_000;
    private static final int LOG_EVERY_MS = 60_000;

    private long logged;
    private long nextLookMs = Long.MIN_VALUE;

    void onTick(List<LaneMachine> machines) {
        long nowMs = Clock.nowMs();
        if (nowMs < nextLookMs) {
            return;
        }
        long refused = machines.stream()
                .flatMap(machine -> machine.cacheUsage().stream())
                .mapToLong(CacheUsage::refusedWrites)
                .sum();
        if (refused > logged) {
            LOG.warn(
                    "{} writes were refused because a bucket is above its maxBytes, and eviction cannot free enough:"
                            + " kvorum_cache_refused_writes_total names the bucket",
                    refused - logged);
        }
        nextLookMs = nowMs + (refused > logged ? LOG_EVERY_MS : LOOK_EVERY_MS);
        logged = refused;
    }
}
