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

    @Test
    void aGibibyteHoldsTheLargestCaches() {
        assertThat(new Memory(1024 * MIB, 1024 * MIB / 4, 256 * MIB).shareOut(FORMULAS))
                .isEqualTo(new StoreConfig(192 * MIB, 64 * MIB));
        assertThat(new Memory(64 * 1024 * MIB, 64 * 1024 * MIB / 4, 16 * 1024 * MIB).shareOut(FORMULAS))
                .isEqualTo(new StoreConfig(192 * MIB, 64 * MIB));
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
        assertThat(budget.clients().mostBytes() + 2 * budget.loadedBytes() + queues)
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
