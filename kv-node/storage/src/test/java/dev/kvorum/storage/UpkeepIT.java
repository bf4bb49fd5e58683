package dev.kvorum.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.storage.Upkeep.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UpkeepIT {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource(names = {"FLIP", "TRUNCATE", "ZERO_PAGE", "DELETE"})
    void harmedTableIsNamedAndCountsOnlyOnceTheVolumeIsGivenUp(Harm harm) throws IOException {
        Volume volume = written();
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
        try (NodeStorage storage = written().open()) {
            Path compacted = storage.upkeep().tables().getFirst().file().resolveSibling("000001.sst");

            assertThat(storage.upkeep().verify(new Table(compacted, 1_000))).isEmpty();
        }
    }

    @Test
    void formerStoreIsDeletedAndThePresentOneStays() throws IOException {
        Volume volume = written();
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

    private Volume written() {
        Volume volume = new Volume(directory);
        try (NodeStorage storage = volume.open()) {
            Volume.writeTogether(storage, 1, 5_000);
        }
        return volume;
    }
}
