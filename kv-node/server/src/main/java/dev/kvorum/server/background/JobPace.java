package dev.kvorum.server.background;

import dev.kvorum.core.overload.RateLimit;
import dev.kvorum.core.turn.Background;
import dev.kvorum.server.thread.Clock;

/** Holds the backups and other jobs of a node to their rate and to their share of the CPU. For their threads. */
public final class JobPace {

    private final BackgroundShell background;
    private final RateLimit rate = new RateLimit();

    public JobPace(BackgroundShell background) {
        this.background = background;
    }

    /** Returns for how many milliseconds the caller must rest. */
    public synchronized long spend(long bytes, long bytesPerSecond) {
        return Math.max(
                rate.spend(Clock.nowMs(), bytes, bytesPerSecond), background.spendOwnTime(Background.Kind.BACKUP));
    }
}
