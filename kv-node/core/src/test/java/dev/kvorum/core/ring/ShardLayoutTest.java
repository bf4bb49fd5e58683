package dev.kvorum.core.ring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.node.lane.Lanes;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShardLayoutTest {

    @ParameterizedTest
    @ValueSource(ints = {8, 256, 8_192})
    void aSplitHalvesEachShardAndKeepsEverySlotInItsLane(int founded) {
        for (int splits = 1; founded << splits <= Slots.COUNT; splits++) {
            ShardLayout before = new ShardLayout(founded << (splits - 1), splits - 1);
            ShardLayout after = new ShardLayout(founded << splits, splits);
            int size = Slots.COUNT / after.shards();

            assertThat(IntStream.range(0, Slots.COUNT))
                    .allMatch(slot -> after.shardOf(slot) % before.shards() == before.shardOf(slot))
                    .allMatch(slot -> after.firstSlot(after.shardOf(slot)) == slot - slot % size);
        }
    }

    @Test
    void shardsThatCanBeSplitFillAllLanes() {
        assertThat(ShardLayout.LEAST_TO_SPLIT % Lanes.OF_CLUSTERS).isZero();
    }
}
