package dev.kvorum.server.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.StreamSupport;

/** The kinds of file in a data directory, and the directory as a whole. */
enum FileKind {
    TABLE("store/rocksdb/*.sst"),
    WRITE_AHEAD_LOG("store/rocksdb/*.log"),
    MANIFEST("store/rocksdb/MANIFEST-*"),
    CURRENT("store/rocksdb/CURRENT"),
    COMMIT("store/commit"),
    IDENTITY("store/identity"),
    STARTS("store/starts"),
    DAMAGE_NOTE("store/damage"),
    OPTIONS("store/rocksdb/OPTIONS-*"),
    ROCKSDB_IDENTITY("store/rocksdb/IDENTITY"),
    ROCKSDB_LOG("store/rocksdb/LOG*"),
    ROCKSDB_LOCK("store/rocksdb/LOCK"),
    LOCK("lock"),
    DIRECTORY("store");

    private final String glob;

    FileKind(String glob) {
        this.glob = glob;
    }

    /** Whether a node depends on the content of such a file. */
    boolean isNeeded() {
        return !List.of(OPTIONS, ROCKSDB_IDENTITY, ROCKSDB_LOG, ROCKSDB_LOCK, LOCK)
                .contains(this);
    }

    /**
     * The files of this kind in the data directory, smallest first. Tests damage the last one, because the largest SST
     * file is sure to hold client data.
     */
    List<Path> in(Path volume) throws IOException {
        Path pattern = volume.resolve(glob);
        try (var files = Files.newDirectoryStream(
                pattern.getParent(), pattern.getFileName().toString())) {
            return StreamSupport.stream(files.spliterator(), false)
                    .sorted(Comparator.comparingLong(file -> file.toFile().length()))
                    .toList();
        }
    }

    String glob() {
        return glob;
    }
}
