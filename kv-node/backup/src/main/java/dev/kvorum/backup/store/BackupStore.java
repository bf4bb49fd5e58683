package dev.kvorum.backup.store;

import dev.kvorum.keys.backup.Place;
import dev.kvorum.keys.backup.StoreSettings;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Files below a prefix, with {@code /} between the parts of a name. Any thread may call it. All methods block, and
 * throw {@link BackupFailure} if the store fails; an {@link IOException} comes from the caller's own side.
 */
public interface BackupStore extends AutoCloseable {

    /** The content of a file, which may be read several times. */
    @FunctionalInterface
    interface Body {
        InputStream open() throws IOException;
    }

    /** What lies directly in a directory, by simple name. */
    record Listing(SortedMap<String, Long> fileSizes, SortedSet<String> directories) {
        Listing() {
            this(new TreeMap<>(), new TreeSet<>());
        }
    }

    /**
     * Does not reach the store yet. The classes of the AWS SDK are loaded only for S3.
     *
     * @param patience how long a server may be silent
     */
    static BackupStore open(StoreSettings settings, Map<String, String> environment, Duration patience) {
        return switch (settings.place()) {
            case Place.Directory(String path) ->
                new TimedStore(DirectoryStore.open(path, settings.prefix(), environment), patience.multipliedBy(2));
            case Place.S3 s3 -> S3Store.open(s3, settings.prefix(), environment, patience);
        };
    }

    /** Creates or replaces the file, whole or not at all. It is durable on return. */
    void put(String name, long sizeBytes, Body body) throws IOException;

    /** Empty if the store answers that there is no such file. */
    Optional<InputStream> get(String name);

    /** Lists a directory, which need not exist. Its name is empty, or ends in {@code /}. */
    Listing list(String directory);

    /** Succeeds also if there is no such file. */
    void delete(String name);

    @Override
    void close();
}
