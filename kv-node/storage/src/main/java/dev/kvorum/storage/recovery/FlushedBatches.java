package dev.kvorum.storage.recovery;

import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.rocks.BatchMark;
import dev.kvorum.storage.rocks.RocksStore;
import java.nio.file.Path;
import java.util.Arrays;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;

/**
 * Finds the last batch of writes that is in RocksDB's table files, as listed by its manifest. Ignores the write-ahead
 * logs.
 */
final class FlushedBatches {
    private FlushedBatches() {}

    /** The number of the last write batch that RocksDB has flushed into a table file; 0 if there is none. */
    static long last(RocksStore store) throws RocksDBException {
        long last = 0;
        for (LiveFileMetaData table : store.database().getLiveFilesMetaData()) {
            if (Arrays.equals(table.columnFamilyName(), Family.META.nameBytes())) {
                last = Math.max(last, lastIn(Path.of(table.path(), table.fileName())));
            }
        }
        return last;
    }

    private static long lastIn(Path table) throws RocksDBException {
        try (Options options = new Options();
                ReadOptions reading = new ReadOptions();
                SstFileReader reader = new SstFileReader(options)) {
            reader.open(table.toString());
            try (SstFileReaderIterator at = reader.newIterator(reading)) {
                at.seek(RocksStore.commitKey());
                at.status();
                return at.isValid() && Arrays.equals(at.key(), RocksStore.commitKey())
                        ? BatchMark.read(at.value()).map(BatchMark::number).orElse(0L)
                        : 0;
            }
        }
    }
}
