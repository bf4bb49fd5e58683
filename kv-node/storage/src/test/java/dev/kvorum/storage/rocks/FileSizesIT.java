package dev.kvorum.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.storage.commit.Family;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.MutableColumnFamilyOptions.MutableColumnFamilyOptionsBuilder;

/**
 * Tests that RocksDB gets smaller memtables and table files only on a disk that is getting full. With them compactions
 * need less free space, but RocksDB is slower.
 */
class FileSizesIT {

    private static final long MIB = 1 << 20;
    private static final long GIB = 1 << 30;

    /** The reserve of a disk of 10 GiB. */
    private static final long RESERVE = 512 * MIB;

    private static final FileSizes SMALL = FileSizes.within(RESERVE);

    @Test
    void aVolumeWithRoomHasTheLargestSizes() {
        assertThat(SMALL).isNotEqualTo(FileSizes.LARGEST);
        assertThat(FileSizes.LARGEST.orSmaller(RESERVE, 10 * GIB, SMALL)).isEqualTo(FileSizes.LARGEST);
        assertThat(FileSizes.LARGEST.orSmaller(RESERVE, 2 * GIB, SMALL)).isEqualTo(FileSizes.LARGEST);
    }

    @Test
    void closeToTheReserveTheyFitIntoItAndTheyChangeBackOnlyWhenThereIsClearlyMore() {
        assertThat(FileSizes.LARGEST.orSmaller(RESERVE, GIB, FileSizes.LARGEST)).isEqualTo(SMALL);
        assertThat(FileSizes.LARGEST.orSmaller(RESERVE, GIB + 256 * MIB, FileSizes.LARGEST))
                .isEqualTo(FileSizes.LARGEST);
        assertThat(FileSizes.LARGEST.orSmaller(RESERVE, GIB + 256 * MIB, SMALL)).isEqualTo(SMALL);
    }

    @Test
    void moreMemoryMakesFewerAndLargerFlushesOnADiskWithRoomForThem() {
        assertThat(FileSizes.flushing(MIB))
                .isEqualTo(FileSizes.flushing(64 * MIB))
                .isEqualTo(FileSizes.LARGEST);
        FileSizes roomy = FileSizes.flushing(160 * MIB);
        assertThat(roomy).isEqualTo(new FileSizes(64 * MIB, 64 * MIB, 256 * MIB, 10, 128 * MIB));
        assertThat(roomy.orSmaller(RESERVE, 10 * GIB, SMALL)).isEqualTo(roomy);
        assertThat(roomy.orSmaller(RESERVE, GIB + 256 * MIB, roomy)).isEqualTo(SMALL);
    }

    @Test
    void anOpenDatabaseTakesOtherSizes(@TempDir Path directory) throws Exception {
        var options = new RocksOptions(StorageConfig.Memory.DEFAULT, LogReplay.VERIFIED, FileSizes.LARGEST);
        try (RocksStore store = RocksStore.create(directory, options)) {
            store.resize(SMALL);
            assertThat(store.database().getOptions(store.family(Family.DATA)).writeBufferSize())
                    .isEqualTo(SMALL.flushBytes() / 8);
            for (Family family : Family.values()) {
                MutableColumnFamilyOptionsBuilder now = store.database().getOptions(store.family(family));
                assertThat(now.level0SlowdownWritesTrigger()).isEqualTo(SMALL.levelZeroFiles());
                assertThat(now.level0FileNumCompactionTrigger()).isLessThan(SMALL.levelZeroFiles());
                assertThat(now.maxCompactionBytes()).isLessThan(RESERVE / 2);
                assertThat(now.targetFileSizeBase()).isEqualTo(SMALL.fileBytes());
                assertThat(now.maxBytesForLevelBase()).isEqualTo(SMALL.levelBytes());
            }
            store.putDurably(Family.DATA, new byte[] {1}, new byte[] {2});
            assertThat(store.get(Family.DATA, new byte[] {1})).containsExactly(2);
        }
    }
}
