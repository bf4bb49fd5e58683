package dev.kvorum.keys.backup;

import dev.kvorum.keys.InvalidKeys;

/**
 * Where and how a cluster takes its backups.
 *
 * @param fullEveryMs the age of a chain's full backup from which the next one is full again
 * @param keepMs the age of a chain's newest backup from which the chain is deleted
 * @param bytesPerSecond for each node
 */
public record BackupSettings(StoreSettings store, long fullEveryMs, long keepMs, long bytesPerSecond) {

    public static final long USUAL_FULL_EVERY_MS = 86_400_000;
    public static final long FOR_EVER_MS = Long.MAX_VALUE;
    public static final long USUAL_BYTES_PER_SECOND = 50 << 20;

    public BackupSettings {
        if (bytesPerSecond <= 0) {
            throw new InvalidKeys("bytesPerSecondPerNode must be above 0");
        }
        if (!store.keys().isEmpty() && !store.keys().containsKey(StoreSettings.CURRENT)) {
            throw new InvalidKeys("there are encryption keys, but none is called " + StoreSettings.CURRENT);
        }
    }
}
