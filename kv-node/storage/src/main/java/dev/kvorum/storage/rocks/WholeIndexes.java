package dev.kvorum.storage.rocks;

import dev.kvorum.storage.commit.Family;
import java.util.List;
import java.util.Map;
import org.rocksdb.CompactionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDBException;
import org.rocksdb.TableProperties;

/**
 * The table files whose index and filter are not partitioned, as release 0.1.0 writes them. A look-up needs both as a
 * whole, and is many times as dear once they drop out of the block cache. RocksDB would keep such a file until enough
 * writes reach its keys.
 */
public final class WholeIndexes {

    /** Whole indexes and filters do no harm while they take at most this part of the block cache. */
    private static final int HARMLESS_SHARE = 4;

    private final RocksStore store;

    public WholeIndexes(RocksStore store) {
        this.store = store;
    }

    /**
     * Rewrites one such file in its level, unless they are harmless. Blocks for some seconds.
     *
     * @return whether to call again
     */
    public boolean rewriteOne() throws RocksDBException {
        Map<String, TableProperties> whole = store.database().getPropertiesOfAllTables(store.family(Family.DATA));
        whole.values().removeIf(table -> table.getIndexPartitions() > 0);
        long bytes = whole.values().stream()
                .mapToLong(table -> table.getIndexSize() + table.getFilterSize())
                .sum();
        if (bytes <= store.blockCacheBytes() / HARMLESS_SHARE) {
            return false;
        }
        for (LiveFileMetaData table : store.database().getLiveFilesMetaData()) {
            // The files of level 0 are few, and a compaction takes them anyway.
            if (table.level() > 0 && whole.containsKey(table.path() + table.fileName())) {
                rewrite(table);
                return true;
            }
        }
        return false;
    }

    private void rewrite(LiveFileMetaData table) throws RocksDBException {
        try (CompactionOptions options = new CompactionOptions()) {
            // Despite its name, this value chooses the compression that the column family has for the level.
            options.setCompression(CompressionType.DISABLE_COMPRESSION_OPTION);
            store.database()
                    .compactFiles(
                            options, store.family(Family.DATA), List.of(table.fileName()), table.level(), 0, null);
        }
    }
}
