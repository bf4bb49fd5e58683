package dev.kvorum.server.backup;

import dev.kvorum.core.backup.log.LogSettings;
import dev.kvorum.keys.InvalidKeys;
import dev.kvorum.keys.backup.BackupFiles;
import dev.kvorum.keys.backup.BackupSettings;
import dev.kvorum.keys.backup.ContinuousSettings;
import dev.kvorum.keys.backup.Place;
import dev.kvorum.keys.backup.StoreSettings;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a node's backup files say about the change log.
 *
 * @param store names their store, also if they want no log, because the leader's files may be newer; empty without one
 * @param settings null while the files are invalid
 */
record LogPolicy(BackupFiles files, String store, @Nullable LogSettings settings, long keepMs) {

    static LogPolicy of(BackupFiles files) {
        String store = "";
        try {
            store = files.backup().map(backup -> nameOf(backup.store())).orElse("");
            Optional<ContinuousSettings> log = files.continuousSettings();
            if (log.isEmpty()) {
                return new LogPolicy(files, store, LogSettings.OFF, BackupSettings.FOR_EVER_MS);
            }
            var settings = new LogSettings((int) log.get().intervalMs(), store);
            return new LogPolicy(files, store, settings, log.get().keepMs());
        } catch (InvalidKeys namedByTheKeyring) {
            return new LogPolicy(files, store, null, BackupSettings.FOR_EVER_MS);
        }
    }

    /** Frozen: a release that named a store otherwise would break the log. New credentials or keys do not. */
    private static String nameOf(StoreSettings store) {
        String place = switch (store.place()) {
            case Place.Directory(String path) -> path;
            case Place.S3 s3 -> s3.endpoint() + "\n" + s3.bucket();
        };
        return UUID.nameUUIDFromBytes((place + "\n" + store.prefix()).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    boolean wantsLog() {
        return settings != null && settings.isOn();
    }
}
