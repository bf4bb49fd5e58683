package dev.kvorum.core.replication;

import static dev.kvorum.core.replication.OneOfThree.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.RepairLimits;
import dev.kvorum.core.lane.ReplicationInput.RingChanged;
import dev.kvorum.core.lane.StreamEffect.Pull;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.ring.change.Row;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CopyOrderTest {

    @Test
    void aLaneStartsTheCopiesOfTheBusiestShardsFirst() {
        OneOfThree node = new OneOfThree();
        node.features.addAll(List.of(Feature.ANTI_ENTROPY, Feature.STREAMS));
        List<ShardEntry> entries = IntStream.range(0, 8)
                .mapToObj(shard -> new ShardEntry(shard, 2, List.of(id(1), id(2), id(0))))
                .toList();
        Ring ring = Ring.at("c", 2, 3, OneOfThree.ring(1).nodes(), entries);
        List<Row> rows = entries.stream()
                .map(entry -> new Row(entry, List.of(id(1), id(2)), Loss.NONE))
                .toList();
        node.restart(
                RepairLimits.STANDARD,
                new RingChanged(ring, node.buckets, rows, node.unsettled, node.features, List.of(7, 5)));
        node.meetPeers();
        node.run(1_000);

        assertThat(node.of(Pull.class).stream()
                        .map(pull -> ring.shardOf(pull.slots().first())))
                .containsExactly(7, 5, 0, 1);
    }
}
