package dev.kvorum.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.storage.Upkeep.Table;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.files.Damage;
import dev.kvorum.storage.files.StoreFiles;
import dev.kvorum.storage.rocks.FileSizes;
import dev.kvorum.storage.rocks.LogReplay;
import dev.kvorum.storage.rocks.RocksErrors;
import dev.kvorum.storage.rocks.RocksOptions;
import dev.kvorum.storage.rocks.RocksStore;
import dev.kvorum.storage.rocks.StorageConfig;
import dev.kvorum.storage.rocks.StoredKey;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;

class UpkeepIT extends OnVolume {

    @ParameterizedTest
    @EnumSource(names = {"FLIP", "TRUNCATE", "ZERO_PAGE", "DELETE"})
    void harmedTableIsNamedAndCountsOnlyOnceTheVolumeIsGivenUp(Harm harm) throws IOException {
        volume.fill(5_000);
        try (NodeStorage storage = volume.open()) {
            Table table = Collections.max(storage.upkeep().tables(), Comparator.comparingLong(Table::sizeBytes));
            assertThat(storage.upkeep().verify(table)).isEmpty();

            harm.to(table.file(), table.file(), table.sizeBytes() / 2);
            Damage damage = storage.upkeep().verify(table).orElseThrow();

            assertThat(volume.dataDir().resolve(damage.file())).isEqualTo(table.file());
            assertThat(storage.damage()).isEmpty();
            storage.upkeep().giveUp(damage);
        }
        assertThat(volume.recover()).isInstanceOf(Recovery.Amnesia.class);
    }

    @Test
    void tableThatIsNoLongerInUseMayBeMissing() throws IOException {
        volume.fill(5_000);
        try (NodeStorage storage = volume.open()) {
            Path compacted = storage.upkeep().tables().getFirst().file().resolveSibling("000001.sst");

            assertThat(storage.upkeep().verify(new Table(compacted, 1_000))).isEmpty();
        }
    }

    @Test
    void formerStoreIsDeletedAndThePresentOneStays() throws IOException {
        volume.fill(5_000);
        Files.delete(volume.dataDir().resolve(StoreFiles.COMMIT));
        try (NodeStorage storage = Volume.storage(volume.renew(volume.recover()))) {
            Volume.writeTogether(storage, 1, 10);

            assertThat(storage.upkeep().deleteFormer()).isTrue();
            assertThat(storage.upkeep().deleteFormer()).isFalse();
        }
        try (NodeStorage storage = volume.open()) {
            Volume.assertHolds(storage, 1, 10);
        }
    }

    @Test
    void spaceOfDeletedSlotsComesBackFromTablesAndLogsWithOneCompaction() throws IOException {
        List<SlotRange> gone = SlotRange.ALL.split(32).stream()
                .filter(slots -> slots.first() % 2_048 != 0)
                .toList();
        try (NodeStorage storage = volume.open()) {
            writeNoise(storage, 0, 3_000);
        }
        try (NodeStorage storage = volume.open()) {
            writeNoise(storage, 3_000, 4_000);
            gone.forEach(slots -> Volume.apply(storage, new Change.DeleteSlots(slots.first(), slots.end())));
            Count kept = storage.count(0, StoredKey.SLOTS);
            assertThat(usedBytes()).isGreaterThan(4_000_000);

            assertThat(storage.upkeep().reclaim(gone)).isOne();

            assertThat(storage.count(0, StoredKey.SLOTS)).isEqualTo(kept);
            assertThat(storage.upkeep().reclaim(gone)).isZero();
        }
        assertThat(usedBytes()).isBetween(900_000L, 1_300_000L);
        volume.open().close();
    }

    @Test
    void reclaimingRestsBetweenCompactionsAndEndsWhenInterrupted() throws IOException {
        List<SlotRange> quarters = SlotRange.ALL.split(4);
        try (NodeStorage storage = volume.open()) {
            writeNoise(storage, 0, 1_000);
            List<Duration> compacted = new ArrayList<>();

            assertThat(storage.upkeep().reclaim(quarters, compacted::add)).isEqualTo(4);

            assertThat(compacted).hasSize(3).allMatch(Duration::isPositive);
            assertThatExceptionOfType(InterruptedIOException.class)
                    .isThrownBy(() -> storage.upkeep().reclaim(quarters, last -> {
                        throw new InterruptedIOException();
                    }));
        }
    }

    @Test
    void cancelledCompactionEndsAtOnceAndProvesNoDamage(@TempDir Path directory) throws RocksDBException {
        var options = new RocksOptions(StorageConfig.Memory.DEFAULT, LogReplay.VERIFIED, FileSizes.LARGEST);
        byte[] key = StoredKey.of(7, 0, Volume.key(1));
        try (RocksStore store = RocksStore.create(directory, options)) {
            store.putDurably(Family.DATA, key, new byte[] {2});
            store.compact(SlotRange.ALL);

            store.cancelCompactions();

            assertThatExceptionOfType(RocksDBException.class)
                    .isThrownBy(() -> store.compact(SlotRange.ALL))
                    .matches(cancelled -> !RocksErrors.isCorruption(cancelled));
            store.putDurably(Family.META, key, new byte[] {3});
            assertThat(store.get(Family.DATA, key)).containsExactly(2);
        }
    }

    @Test
    void slotsThatHoldObjectsKeepTheirTables() throws IOException {
        try (NodeStorage storage = volume.open()) {
            writeNoise(storage, 0, 1_000);
            Count all = storage.count(0, StoredKey.SLOTS);
            storage.upkeep().reclaim(List.of(SlotRange.ALL));

            storage.upkeep().reclaim(List.of(SlotRange.ALL));

            assertThat(storage.count(0, StoredKey.SLOTS)).isEqualTo(all);
        }
    }

    @Test
    void spaceOfDeletedValuesComesBackWithoutFurtherWrites() throws IOException {
        try (NodeStorage storage = volume.open()) {
            writeNoise(storage, 0, 4_000);
            Volume.apply(storage, each(0, 3_000, (key, number) -> new Change.Delete(Family.DATA, key)));
            storage.upkeep().onDeleted(Garbage.LEAST_BYTES - 1);
            storage.upkeep().reclaimDeleted();
            assertThat(usedBytes()).isGreaterThan(4_000_000);

            storage.upkeep().onDeleted(1);
            storage.upkeep().reclaimDeleted();

            assertThat(storage.metrics().tableBytes()).isBetween(1_000_000L, 1_200_000L);
        }
        assertThat(usedBytes()).isLessThan(1_300_000L);
    }

    @Test
    void largeStoreThatKeepsWritingIsLeftToItsOwnCompactions() {
        long gib = 1L << 30;
        Garbage garbage = new Garbage();
        for (long written = gib; written < 200 * gib; written += gib) {
            garbage.add(gib);
            assertThat(garbage.takeIfDue(100 * gib, written)).isFalse();
        }
        garbage.add(25 * gib);
        assertThat(garbage.takeIfDue(100 * gib, 200 * gib)).isTrue();
    }

    /** Writes values of 1,000 bytes that do not compress. */
    static void writeNoise(NodeStorage storage, int from, int end) {
        for (int first = from; first < end; first += 200) {
            Volume.apply(storage, each(first, Math.min(end, first + 200), (key, number) -> {
                byte[] value = new byte[1_000];
                new SplittableRandom(number).nextBytes(value);
                return new Change.Put(Family.DATA, key, value);
            }));
        }
    }

    private static Change each(int from, int end, BiFunction<byte[], Integer, Change> change) {
        return new Change.Together(IntStream.range(from, end)
                .mapToObj(number -> change.apply(StoredKey.of(Volume.slot(number), 0, Volume.key(number)), number))
                .toList());
    }

    private long usedBytes() throws IOException {
        try (Stream<Path> files = Files.list(volume.dataDir().resolve(StoreFiles.ROCKSDB))) {
            return files.filter(file -> file.toString().matches(".*\\.(sst|log)"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void retiredVolumeBecomesANewNodeAndKeepsTheOldStoreOnlyIfItHasObjects(int objects) throws IOException {
        NodeStorage retired = volume.open();
        Volume.write(retired, 1, objects, Durability.OS);
        Retirement.mark(retired);
        try (NodeStorage next = Volume.storage(Retirement.startOver(volume.config(), retired))) {
            assertThat(next.identity().nodeId()).isNotEqualTo(retired.identity().nodeId());
            assertThat(Retirement.isMarked(next)).isFalse();
            assertThat(next.upkeep().deleteFormer()).isEqualTo(objects > 0);
        }
    }

    @Test
    void fullDiskIsCompactedOnlyIfThatMayHelp() {
        Garbage garbage = new Garbage();
        assertThat(garbage.takeIfUseful(6_400, 0, 10)).as("after the open").isTrue();
        assertThat(garbage.takeIfUseful(6_400, 100, 10)).isFalse();
        garbage.add(11);
        assertThat(garbage.takeIfUseful(6_400, 100, 10)).as("after deletions").isTrue();
        assertThat(garbage.takeIfUseful(6_400, 2_000, 10))
                .as("after overwrites")
                .isTrue();
        assertThat(garbage.takeIfUseful(6_400, 2_000, 10)).isFalse();
    }
}
