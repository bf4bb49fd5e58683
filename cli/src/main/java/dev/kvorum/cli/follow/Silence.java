package dev.kvorum.cli.follow;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long Redis must go unwritten before a cut-over believes that its writers have stopped. Silence proves
 * less of a Redis that is seldom written, so it also takes twice the longest recent pause. Any thread may call.
 */
final class Silence {

    private static final long MIN_NS = Duration.ofSeconds(10).toNanos();
    private static final long MAX_NS = Duration.ofMinutes(1).toNanos();
    private static final long RECENT_NS = Duration.ofMinutes(10).toNanos();

    private @Nullable Duration fixed;
    private long writtenNs;
    private long pauseNs;
    private long pauseEndNs;
    private long sinceNs;
    private boolean hasBegun;

    Silence(long nowNs) {
        writtenNs = nowNs;
        pauseEndNs = nowNs;
    }

    synchronized void fix(Duration length) {
        fixed = length;
    }

    /** Only the cut-over tells a write from an expiry, so until then each announcement counts as a write. */
    synchronized void onAnnouncement(long nowNs) {
        if (!hasBegun) {
            onWrite(nowNs);
        }
    }

    synchronized void onWrite(long nowNs) {
        if (nowNs - writtenNs >= recentPauseNs(nowNs)) {
            pauseNs = nowNs - writtenNs;
            pauseEndNs = nowNs;
        }
        writtenNs = nowNs;
    }

    synchronized void begin(long nowNs) {
        hasBegun = true;
        sinceNs = nowNs;
    }

    synchronized Duration needed(long nowNs) {
        return fixed != null ? fixed : Duration.ofNanos(Math.clamp(2 * recentPauseNs(nowNs), MIN_NS, MAX_NS));
    }

    synchronized boolean isLongEnough(long nowNs) {
        return nowNs - sinceNs >= needed(nowNs).toNanos();
    }

    private long recentPauseNs(long nowNs) {
        return nowNs - pauseEndNs < RECENT_NS ? pauseNs : 0;
    }
}
