package dev.kvorum.server.volume;

import dev.kvorum.keys.Policy;
import dev.kvorum.server.config.SetUpException;
import dev.kvorum.storage.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file in the data directory that exists while the policy is closed. A node that has lost its keys directory, for
 * example under an older operator, would serve its replicas to everybody; with the mark it does not start.
 */
public final class ClosedMark {

    private static final Logger LOG = LoggerFactory.getLogger(ClosedMark.class);

    private final Path dataDir;
    private volatile boolean hasFailed;

    public ClosedMark(Path dataDir) {
        this.dataDir = dataDir;
    }

    /** Throws {@link SetUpException} if the volume is marked. For a node without a keys directory. */
    public void requireAbsent() {
        if (Files.exists(file())) {
            throw new SetUpException("the data in " + dataDir
                    + " belong to a cluster that requires TLS or authentication,"
                    + " but KV_NODE_KEYS is not set; set it, or delete " + file() + " to let anybody access them");
        }
    }

    /** Sets or removes the mark, once the data directory is made. Blocks. */
    public void follow(Policy policy) {
        try {
            if (Files.isDirectory(dataDir)) {
                write(policy);
            }
            hasFailed = false;
        } catch (IOException failed) {
            if (!hasFailed) {
                LOG.warn("{} cannot be changed, and is tried again: {}", file(), failed.toString());
            }
            hasFailed = true;
        }
    }

    private void write(Policy policy) throws IOException {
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
