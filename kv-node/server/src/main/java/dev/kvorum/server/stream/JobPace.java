package dev.kvorum.server.stream;

import dev.kvorum.core.overload.StreamPace;
import dev.kvorum.keys.backup.BackupSettings;
import dev.kvorum.server.thread.Clock;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Holds the backups and other jobs of a node to their rate, and lets them yield to clients as streams do. They
 * are counted apart from the streams, or a low rate for backups would slow a rebuild. For any thread.
 */
public final class JobPace {
    /** Threads get their low priority only after so many bytes, so that a small job is quick on a busy host too. */
    private static final int GIVE_WAY_BYTES = 4 << 20;

    private final Scheduling scheduling;
    private final StreamPace pace = new StreamPace(BackupSettings.USUAL_BYTES_PER_SECOND);
    private final AtomicLong longestLagMs = new AtomicLong();
    private long spentBytes;

    JobPace(Scheduling scheduling) {
        this.scheduling = scheduling;
    }

    /** Called before a thread's first range of a job. */
    public void begin() {
        longestLagMs.set(0);
    }

    void onLag(long lagMs) {
        longestLagMs.accumulateAndGet(lagMs, Math::max);
    }

    /** Returns for how many milliseconds the caller must rest. */
    public synchronized long spend(long bytes, long bytesPerSecond) {
        spentBytes += bytes;
        if (spentBytes >= GIVE_WAY_BYTES) {
            spentBytes = 0;
            scheduling.giveWay();
        }
        long nowMs = Clock.nowMs();
        pace.onLag(nowMs, longestLagMs.getAndSet(0));
        return pace.spend(nowMs, Math.clamp(bytes, 0, Integer.MAX_VALUE), bytesPerSecond);
    }
}
