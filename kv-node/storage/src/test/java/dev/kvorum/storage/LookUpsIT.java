package dev.kvorum.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.Durability;
import dev.kvorum.storage.commit.AwaitedCommit;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.commit.WriteOp;
import dev.kvorum.storage.rocks.StoredKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests look-ups in batches. */
class LookUpsIT extends OnVolume {

    @Test
    void aBatchAnswersForEachKeyInItsOrder() {
        NodeStorage storage = volume.open();
        try (storage) {
            Volume.writeTogether(storage, 1, 10);
            List<Read> reads = storage.getAllBlocking(keys(LongStream.of(7, 11, 2, 7)));
            assertThat(reads).hasSize(4);
            assertThat(Volume.value(reads.get(0))).isEqualTo(Volume.value(7));
            assertThat(reads.get(1)).isEqualTo(new Read.Absent());
            assertThat(Volume.value(reads.get(2))).isEqualTo(Volume.value(2));
            assertThat(Volume.value(reads.get(3))).isEqualTo(Volume.value(7));
        }
        assertThat(storage.getAllBlocking(keys(LongStream.of(7, 11))))
                .containsExactly(new Read.Closed(), new Read.Closed());
    }

    @Test
    void keysInADamagedBlockAreDamagedAndTheOthersOfTheBatchAreFound() throws IOException {
        volume.fill(5_000);
        Path table;
        try (NodeStorage storage = volume.open()) {
            table = storage.upkeep().tables().stream()
                    .max(Comparator.comparingLong(Upkeep.Table::sizeBytes))
                    .orElseThrow()
                    .file();
        }
        Harm.FLIP.to(table, table, Files.size(table) / 3);
        try (NodeStorage storage = volume.open()) {
            List<Read> reads = LongStream.range(0, 50)
                    .boxed()
                    .flatMap(batch ->
                            storage
                                    .getAllBlocking(keys(LongStream.rangeClosed(100 * batch + 1, 100 * batch + 100)))
                                    .stream())
                    .toList();
            assertThat(reads)
                    .filteredOn(read -> !(read instanceof Read.Found))
                    .hasSizeBetween(1, 30)
                    .hasOnlyElementsOfType(Read.Damaged.class);
            assertThat(storage.damage()).isPresent();
        }
    }

    @Test
    void aBatchLeavesOutKeysOnceItsValuesAreLarge() {
        try (NodeStorage storage = volume.open()) {
            Volume.writeTogether(storage, 1, 5_000);
            List<Read> reads = storage.getAllBlocking(keys(LongStream.rangeClosed(1, 5_000)));
            assertThat(reads).hasOnlyElementsOfTypes(Read.Found.class, Read.NeedsIo.class);
            assertThat(reads.stream()
                            .mapToInt(read -> read instanceof Read.Found(byte[] value) ? value.length : 0)
                            .sum())
                    .isBetween(384 << 10, 420 << 10);
        }
    }

    @Test
    void aBatchOfKeysThatMayBeLargeTakesNoLargeValue() throws IOException {
        try (NodeStorage storage = volume.open()) {
            List<byte[]> keys = keys(LongStream.rangeClosed(1, 5));
            int[] sizes = {10, 100_000, -1, 1 << 20, 10};
            List<Change> puts = new ArrayList<>();
            for (int at = 0; at < sizes.length; at++) {
                if (sizes[at] >= 0) {
                    puts.add(new Change.Put(Family.DATA, keys.get(at), new byte[sizes[at]]));
                }
            }
            var awaited = new AwaitedCommit("values");
            awaited.await(storage.submit(new WriteOp(new Change.Together(puts), Durability.OS, 0, awaited)));

            assertThat(storage.getEachBlocking(keys))
                    .map(read -> read instanceof Read.Found(byte[] value) ? (Object) value.length : read)
                    .containsExactly(10, 100_000, new Read.Absent(), new Read.Large(), new Read.NeedsIo());
        }
    }

    private static List<byte[]> keys(LongStream numbers) {
        return numbers.mapToObj(number -> StoredKey.of(Volume.slot(number), 1, Volume.key(number)))
                .toList();
    }
}
