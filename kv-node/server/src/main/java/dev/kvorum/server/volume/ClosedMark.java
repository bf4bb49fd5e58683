package dev.kvorum.server.volume;

import dev.kvorum.keys.Policy;
import dev.kvorum.server.config.SetUpException;
import dev.kvorum.storage.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file in the data directory that exists while the policy is closed. A node that has lost its keys directory, for
 * example under an older operator, would serve its replicas to everybody; with the mark it does not start.
 */
public record ClosedMark(Path dataDir) {

    /** Throws {@link SetUpException} if the volume is marked. For a node without a keys directory. */
    public void requireAbsent() {
        if (Files.exists(file())) {
            throw new SetUpException("the data in " + dataDir + " are those of a closed cluster, but KV_NODE_KEYS is"
                    + " not set; set it, or delete " + file() + " to open them to everybody");
        }
    }

    /** Sets or removes the mark. Blocks; fails while the data directory is not made yet. */
    public void follow(Policy policy) throws IOException {
        if (!policy.isClosed()) {
            Files.deleteIfExists(file());
        } else if (!Files.exists(file())) {
            Files.createFile(file());
            DurableFiles.syncDirectory(dataDir);
        }
    }

    private Path file() {
        return dataDir.resolve(".closed");
    }
}
