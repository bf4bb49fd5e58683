package dev.kvorum.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.storage.commit.Family;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status.Code;
import org.rocksdb.WriteOptions;

/** Tests what a look-up reads when the indexes and filters of the table files are larger than the block cache. */
class PartitionsIT {

    private static final StorageConfig.Memory TINY_CACHE = new StorageConfig.Memory(1 << 20, 64 << 20, 1 << 20);
    private static final int KEYS = 20_000;
    private static final int LOOK_UPS = 200;

    /** Neighbouring keys differ only at their end, so that few keys make an index of about 7 MB. */
    private static final int KEY_BYTES = 1_000;

    /** One block each of filter, index and data. */
    private static final long THREE_BLOCKS = 3 * 6_000;

    private final Path directory;

    PartitionsIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void aLookUpReadsAtMostThreeBlocks() throws RocksDBException {
        try (RocksStore store = RocksStore.create(directory, options())) {
            fill(store);
            assertThat(bytesPerLookUp(store)).isBetween(1L, THREE_BLOCKS);
            assertThat(new WholeIndexes(store).rewriteOne()).isFalse();
        }
    }

    @Test
    void aKeyWhosePartitionsAreNotCachedIsNeverAbsentInMemory() throws RocksDBException {
        try (RocksStore store = RocksStore.create(directory, options())) {
            fill(store);
            int unknown = 0;
            for (int number = 0; number < KEYS; number += KEYS / LOOK_UPS) {
                try {
                    assertThat(store.getFromMemory(Family.DATA, key(number))).isEqualTo(value(number));
                } catch (RocksDBException needsDisk) {
                    assertThat(RocksErrors.code(needsDisk)).isEqualTo(Code.Incomplete);
                    unknown++;
                }
            }
            assertThat(unknown).isPositive();
        }
    }

    @Test
    void tablesWithWholeIndexesAreReadAndThenRewritten() throws RocksDBException {
        RocksStore.create(directory, options()).close();
        withoutPartitions(PartitionsIT::fill);
        try (RocksStore store = RocksStore.open(directory, options())) {
            assertThat(bytesPerLookUp(store)).isGreaterThan(2 * THREE_BLOCKS);
            assertThat(new WholeIndexes(store).rewriteOne()).isTrue();
            assertThat(new WholeIndexes(store).rewriteOne()).isFalse();
            assertThat(bytesPerLookUp(store)).isBetween(1L, THREE_BLOCKS);
            assertThat(store.database()
                            .getPropertiesOfAllTables(store.family(Family.DATA))
                            .values())
                    .allMatch(table -> table.getDataSize() < table.getRawValueSize() / 10, "is compressed");
        }
    }

    @Test
    void optionsWithoutPartitionsReadPartitionedTables() throws RocksDBException {
        try (RocksStore store = RocksStore.create(directory, options())) {
            fill(store);
        }
        withoutPartitions((database, data) -> {
            for (int number = 0; number < KEYS; number += 7) {
                assertThat(database.get(data, key(number))).isEqualTo(value(number));
            }
            assertThat(database.get(data, key(KEYS))).isNull();
        });
    }

    private interface Use {
        void of(RocksDB database, ColumnFamilyHandle data) throws RocksDBException;
    }

    /** Opens the database with the table options of release 0.1.0. */
    private void withoutPartitions(Use use) throws RocksDBException {
        try (RocksOptions options = options();
                NativeHandles handles = new NativeHandles()) {
            var table = new BlockBasedTableConfig()
                    .setFilterPolicy(handles.own(new BloomFilter(10)))
                    .setCacheIndexAndFilterBlocks(true);
            List<ColumnFamilyDescriptor> families = options.families();
            families.forEach(family -> family.getOptions().setTableFormatConfig(table));
            List<ColumnFamilyHandle> opened = new ArrayList<>();
            RocksDB database = handles.own(RocksDB.open(options.database(), directory.toString(), families, opened));
            opened.forEach(handles::own);
            use.of(database, opened.getFirst());
        }
    }

    private static RocksOptions options() {
        return new RocksOptions(TINY_CACHE, LogReplay.VERIFIED, FileSizes.LARGEST);
    }

    private static void fill(RocksStore store) throws RocksDBException {
        fill(store.database(), store.family(Family.DATA));
    }

    private static void fill(RocksDB database, ColumnFamilyHandle data) throws RocksDBException {
        try (WriteOptions unlogged = new WriteOptions().setDisableWAL(true);
                CompactRangeOptions intoOneFile =
                        new CompactRangeOptions().setBottommostLevelCompaction(BottommostLevelCompaction.kForce)) {
            for (int number = 0; number < KEYS; number++) {
                database.put(data, unlogged, key(number), value(number));
            }
            database.compactRange(data, null, null, intoOneFile);
        }
    }

    private static long bytesPerLookUp(RocksStore store) throws RocksDBException {
        SplittableRandom random = new SplittableRandom(1);
        store.database().setPerfLevel(PerfLevel.ENABLE_COUNT);
        store.database().getPerfContext().reset();
        for (int i = 0; i < LOOK_UPS; i++) {
            int number = random.nextInt(KEYS);
            assertThat(store.getReadable(Family.DATA, List.of(key(number))).getFirst())
                    .isEqualTo(value(number));
        }
        return store.database().getPerfContext().getBlockReadByte() / LOOK_UPS;
    }

    private static byte[] key(int number) {
        return ByteBuffer.allocate(KEY_BYTES)
                .putInt(KEY_BYTES - Integer.BYTES, number)
                .array();
    }

    private static byte[] value(int number) {
        return ByteBuffer.allocate(500).putInt(number).array();
    }
}
