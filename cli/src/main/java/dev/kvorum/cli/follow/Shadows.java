package dev.kvorum.cli.follow;

import dev.kvorum.cli.value.Elements;
import dev.kvorum.cli.value.Location;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What the bucket holds under its largest collections, in temporary files. To compare with such a file is many times
 * faster than to read the bucket. Any thread may call.
 */
final class Shadows implements AutoCloseable {

    /** Each takes a file descriptor. */
    private static final int MAX_FILES = 256;

    private final Map<Location, Elements> files = new HashMap<>();

    /** The caller closes it. */
    synchronized Optional<Elements> take(Location location) {
        return Optional.ofNullable(files.remove(location));
    }

    /** Closes the elements when they are no longer kept. */
    void keep(Location location, Elements elements) {
        elements.moveToFile();
        synchronized (this) {
            files.put(location, elements);
            if (files.size() > MAX_FILES) {
                drop(Collections.min(
                                files.entrySet(),
                                Comparator.comparingLong(file -> file.getValue().sizeBytes()))
                        .getKey());
            }
        }
    }

    void drop(Location location) {
        take(location).ifPresent(Elements::close);
    }

    @Override
    public synchronized void close() {
        files.values().forEach(Elements::close);
        files.clear();
    }
}
