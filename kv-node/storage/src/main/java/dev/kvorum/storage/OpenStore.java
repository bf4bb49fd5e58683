package dev.kvorum.storage;

import dev.kvorum.storage.commit.DiskSpace;
import dev.kvorum.storage.files.DirectoryLock;
import dev.kvorum.storage.files.VolumeFiles;
import dev.kvorum.storage.rocks.DamageLog;
import dev.kvorum.storage.rocks.RocksSink;
import dev.kvorum.storage.rocks.RocksStore;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * All that a node holds while its data directory is open: the directory's lock, RocksDB and the committer, and the
 * small files beside the database. Also the trackers of damage and free disk space. They are closed together.
 */
record OpenStore(
        DirectoryLock lock, RocksStore store, VolumeFiles volume, RocksSink sink, DamageLog damages, DiskSpace space)
        implements AutoCloseable {

    /** Closes in the reverse order of opening. No read or write may be under way any more. */
    @Override
    public void close() {
        sink.close();
        volume.close();
        store.close();
        try {
            lock.close();
        } catch (IOException failed) {
            throw new UncheckedIOException("the lock of the data directory was not released", failed);
        }
    }
}
