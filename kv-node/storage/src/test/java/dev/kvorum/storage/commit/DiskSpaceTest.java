package dev.kvorum.storage.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskSpaceTest {
    private static final long MIB = 1 << 20;

    @ParameterizedTest
    @CsvSource({"1000, 0, 256", "10000, 0, 500", "10000, 9000, 500", "1000000, 0, 2048", "1000000, 900000, 45000"})
    void largeReserveFollowsTheNodesOwnData(long volumeMib, long tablesMib, long reserveMib, @TempDir Path directory)
            throws IOException {
        DiskSpace space = new DiskSpace(directory, 256 * MIB, 50);
        assertThat(space.reserveBytes(volumeMib * MIB, tablesMib * MIB)).isEqualTo(reserveMib * MIB);
    }

    @ParameterizedTest
    @CsvSource({"50, false, false", "80, true, false", "120, true, true"})
    void aDiskIsNearlyFullBeforeItRefusesWrites(
            long percentOfFree, boolean isNearlyFull, boolean isFull, @TempDir Path directory) throws IOException {
        long freeBytes = new DiskSpace(directory, 0, 0).freeBytes();
        DiskSpace space = new DiskSpace(directory, freeBytes / 100 * percentOfFree, 0);
        assertThat(space.nearlyFull()).isEqualTo(isNearlyFull);
        assertThat(space.full()).isEqualTo(isFull);
    }
}
