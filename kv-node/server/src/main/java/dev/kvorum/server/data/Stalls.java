package dev.kvorum.server.data;

import dev.kvorum.server.thread.Clock;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why an event loop has stalled for so long that it gave up its homes. The loop's own work, garbage collection and
 * a lack of CPU time have different remedies. Used by the thread of that loop.
 */
final class Stalls {
    private static final Logger LOG = LoggerFactory.getLogger(Stalls.class);
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final List<GarbageCollectorMXBean> COLLECTORS = ManagementFactory.getGarbageCollectorMXBeans();

    private final int loop;
    private long stalls;
    private long tickedMs;
    private long cpuMs;
    private long collectingMs;

    Stalls(int loop) {
        this.loop = loop;
    }

    /** Takes the number of stalls so far. Each lane of the loop counts the same stall, which is logged only once. */
    void onTick(long stallsNow) {
        long nowMs = Clock.nowMs();
        long cpuNowMs = THREADS.getCurrentThreadCpuTime() / 1_000_000;
        long collectingNowMs = 0;
        for (GarbageCollectorMXBean collector : COLLECTORS) {
            collectingNowMs += collector.getCollectionTime();
        }
        if (stallsNow != stalls) {
            LOG.warn(
                    "event loop {} stalled for {} ms, with {} ms of its own CPU time and {} ms of"
                            + " garbage collection: other replicas coordinate its shards for a while",
                    loop,
                    nowMs - tickedMs,
                    cpuNowMs - cpuMs,
                    collectingNowMs - collectingMs);
        }
        stalls = stallsNow;
        tickedMs = nowMs;
        cpuMs = cpuNowMs;
        collectingMs = collectingNowMs;
    }
}
