package dev.kvorum.server.control;

import dev.kvorum.server.config.SetUpException;
import dev.kvorum.storage.files.DurableFiles;
import dev.kvorum.storage.files.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file in the data directory of a standalone node, until a second node joins. It lets a standalone node refuse other
 * volumes without opening their store, which would count a start and might repair files. All methods block.
 */
public record StandaloneMark(Path dataDir) {

    private static final Logger LOG = LoggerFactory.getLogger(StandaloneMark.class);

    /** Marks a directory that has no store yet. Throws {@link SetUpException} if it has one without the mark. */
    public void claim() {
        if (Files.exists(file())) {
            return;
        }
        if (Files.exists(new StoreFiles(dataDir).store())) {
            throw new SetUpException(
                    "the data directory " + dataDir + " belongs to a node of a cluster, and was not changed; give a"
                            + " standalone node an empty volume, or start without KVORUM_STANDALONE");
        }
        try {
            Files.createDirectories(dataDir);
            Files.write(file(), new byte[0]);
            DurableFiles.syncDirectory(dataDir);
        } catch (IOException failed) {
            throw new SetUpException("the data directory " + dataDir + " cannot be written: " + failed);
        }
    }

    /** Removes the mark, and returns whether it did. */
    boolean remove() {
        try {
            return Files.deleteIfExists(file());
        } catch (IOException failed) {
            LOG.warn("{} cannot be deleted: {}", file(), failed.toString());
            return false;
        }
    }

    private Path file() {
        return dataDir.resolve(".standalone");
    }
}
