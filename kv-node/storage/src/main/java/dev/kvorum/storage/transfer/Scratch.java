package dev.kvorum.storage.transfer;

import dev.kvorum.storage.commit.DiskSpace;
import dev.kvorum.storage.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A directory on the node's volume for the files of a backup on their way. After a crash, the next open deletes it. It
 * does not touch the database, so it may outlive the storage. For one thread; all methods block.
 */
public final class Scratch implements AutoCloseable {

    private final Path directory;
    private final DiskSpace space;
    private long lastName;

    Scratch(Path directory, DiskSpace space) {
        this.directory = directory;
        this.space = space;
    }

    /** An unused name for a file of about this size. A node that refuses writes still lends half of its reserve. */
    public Path newFile(long sizeBytes) throws IOException {
        if (space.freeBytes() - sizeBytes < space.reserveBytes() / 2) {
            throw new IOException("no room for " + sizeBytes + " more bytes");
        }
        return Files.createDirectories(directory).resolve(Long.toString(++lastName));
    }

    /** How much more may be written before the disk counts as full. */
    public long spareBytes() throws IOException {
        return space.spareBytes();
    }

    @Override
    public void close() {
        try {
            DurableFiles.deleteTree(directory);
        } catch (IOException notDeleted) {
            // The next open deletes it.
        }
    }
}
