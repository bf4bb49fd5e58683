package dev.kvorum.keys.backup;

import dev.kvorum.keys.InvalidKeys;

/**
 * How a cluster keeps its change log.
 *
 * @param intervalMs the time between two recovery points
 * @param keepMs the age from which points are deleted; {@link BackupSettings#FOR_EVER_MS} to keep them as long as their
 *     backups
 */
public record ContinuousSettings(long intervalMs, long keepMs) {

    public static final long USUAL_INTERVAL_MS = 5_000;

    public ContinuousSettings {
        if (intervalMs < 1_000 || intervalMs > 600_000) {
            throw new InvalidKeys("continuousInterval must be from 1s to 10m");
        }
        if (keepMs < 1_000) {
            throw new InvalidKeys("continuousKeep must be at least 1s");
        }
    }
}
