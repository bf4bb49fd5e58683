package dev.kvorum.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.server.memory.Budget;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryTest {

    private static final long MIB = 1 << 20;
    private static final StoreConfig FORMULAS = new StoreConfig(0, 0);

    @ParameterizedTest
    @CsvSource({"1024, 192, 128, 64", "4096, 768, 512, 128", "65536, 12288, 8192, 160"})
    void cachesAndMemtablesGrowWithTheContainer(long allMib, long objectMib, long blockMib, long memtableMib) {
        assertThat(image(allMib).shareOut(FORMULAS)).isEqualTo(new StoreConfig(objectMib * MIB, blockMib * MIB));
        assertThat(image(allMib).memtableBytes()).isEqualTo(memtableMib * MIB);
    }

    @Test
    void everythingFitsIntoEachContainerFromTheSmallest() {
        for (long allMib = 512; allMib <= 65_536; allMib += 16) {
            Memory memory = image(allMib);
            long blockBytes = memory.shareOut(FORMULAS).blockCacheBytes() / 8 * 9;
            assertThat(memory.heapBytes() + memory.outsideHeapBytes() + blockBytes + memory.besideBlockCacheBytes())
                    .as("in %d MiB", allMib)
                    .isLessThanOrEqualTo(memory.allBytes());
        }
    }

    @Test
    void theSmallestHeapKeepsLittleForHashTables() {
        assertThat(image(512).cacheIndexBytes()).isLessThan(8 * MIB);
        assertThat(image(1_024).cacheIndexBytes()).isGreaterThan(16 * MIB);
    }

    @Test
    void aHeapOfAnotherShareMakesTheCachesSmaller() {
        assertThat(new Memory(65_536 * MIB, 256 * MIB, 320 * MIB).shareOut(FORMULAS))
                .isEqualTo(image(1_024).shareOut(FORMULAS));
        assertThat(new Memory(4_096 * MIB, 3_328 * MIB, 3_328 * MIB).shareOut(FORMULAS))
                .isEqualTo(image(1_024).shareOut(FORMULAS));
    }

    @Test
    void aCacheAboveItsShareTakesFromTheDefaultOfTheOther() {
        assertThat(image(8_192).shareOut(new StoreConfig(0, 2_048 * MIB)).objectCacheBytes())
                .isEqualTo(512 * MIB);
        assertThat(image(8_192).shareOut(new StoreConfig(0, 4_096 * MIB)).objectCacheBytes())
                .isEqualTo(192 * MIB);
        assertThat(image(8_192).shareOut(new StoreConfig(1_792 * MIB, 0)).blockCacheBytes())
                .isEqualTo(768 * MIB);
        assertThat(image(8_192).shareOut(new StoreConfig(8 * MIB, 0)).blockCacheBytes())
                .isEqualTo(1_024 * MIB);
    }

    private static Memory image(long allMib) {
        return new Memory(allMib * MIB, allMib * MIB / 4, allMib * MIB / 4);
    }

    @Test
    void aSmallContainerHasSmallCaches() {
        assertThat(new Memory(512 * MIB, 512 * MIB / 4, 128 * MIB).shareOut(FORMULAS))
                .isEqualTo(new StoreConfig(96 * MIB, 32 * MIB));
        assertThat(new Memory(64 * MIB, 64 * MIB / 4, 32 * MIB).shareOut(FORMULAS))
                .isEqualTo(new StoreConfig(16 * MIB, 8 * MIB));
    }

    @Test
    void whatIsConfiguredIsTaken() {
        var asked = new StoreConfig(64 * MIB, 100 * MIB);
        assertThat(new Memory(256 * MIB, 256 * MIB / 4, 80 * MIB).shareOut(asked))
                .isEqualTo(asked);
    }

    @Test
    void aCacheAboveWhatTheProcessMayTakeIsRefusedWithTheRemedy() {
        assertThatThrownBy(() ->
                        new Memory(1024 * MIB, 1024 * MIB / 4, 79 * MIB).shareOut(new StoreConfig(64 * MIB, 64 * MIB)))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContaining("objectCacheBytes is 67108864")
                .hasMessageContaining("MaxDirectMemorySize");
    }

    @Test
    void aCacheTooSmallToBeOneIsRefused() {
        assertThatThrownBy(() -> ServerConfig.load(null, Map.of("KVORUM_BLOCK_CACHE_BYTES", "4096")))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContaining("blockCacheBytes is 4096; use 8388608 bytes or more, or 0");
    }

    @ParameterizedTest
    @CsvSource({"128, 1", "128, 8", "256, 1", "256, 8", "8192, 1", "8192, 8"})
    void allDefaultsTogetherFitIntoTheHeapAndIntoDirectMemory(long heapMib, int loops) {
        Memory memory = new Memory(4 * heapMib * MIB, heapMib * MIB, heapMib * MIB);
        Given given = new Given(SettingTable.of(ServerConfig.COMPONENTS));
        memory.addDefaults(given, loops);
        DoorConfig doors = given.build(DoorConfig.class);
        StoreConfig store = memory.shareOut(FORMULAS);
        Budget budget = memory.budget(doors.clientMemoryBytes(), store);
        long queues = loops * doors.requestQueueBytes() + memory.writeQueueBytes();
        assertThat(budget.clients().mostBytes() + budget.work().mostBytes() + queues)
                .isLessThan(memory.heapBytes() / 5 * 4);
        assertThat(2 * budget.replies().mostBytes() + budget.peers().mostBytes() + store.objectCacheBytes())
                .isLessThanOrEqualTo(memory.outsideHeapBytes());
        assertThat(budget.commandBytes()).isEqualTo(memory.heapBytes() / 4);
    }

    @Test
    void configuredLimitsAreTaken() {
        var variables = Map.of("KVORUM_HALF_REQUEST_BYTES", "2000000", "KVORUM_REQUEST_QUEUE_BYTES", "99000000");
        DoorConfig doors = ServerConfig.load(null, variables).doors().now();
        assertThat(doors.halfRequestBytes()).isEqualTo(2_000_000);
        assertThat(doors.requestQueueBytes()).isEqualTo(99_000_000);
    }

    @Test
    void moreThanHalfOfTheHeapForClientsIsRefusedWithTheRemedy() {
        assertThatThrownBy(() -> new Memory(1024 * MIB, 256 * MIB, 256 * MIB).budget(129 * MIB, FORMULAS))
                .hasMessageContaining("lower it, or give the node more memory");
    }

    @Test
    void thisProcessKnowsWhatItMayTake() {
        assertThat(Memory.ofThisProcess().allBytes()).isGreaterThan(MIB);
        assertThat(Memory.ofThisProcess().outsideHeapBytes()).isGreaterThan(MIB);
    }
}
