package dev.kvorum.benchmarks.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.benchmarks.load.Requests;
import dev.kvorum.client.route.Slots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;

class DatasetTest {

    @Test
    void neighbouringValuesDoNotCompress() throws IOException {
        Dataset dataset = new Dataset(50, 1_000);
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(compressed)) {
            for (int key = 0; key < dataset.keys(); key++) {
                out.write(dataset.first(key));
                out.write(dataset.second(key));
            }
        }

        assertThat(compressed.size()).isGreaterThanOrEqualTo(100_000);
    }

    @Test
    void eachKeyGoesToTheChosenReplicaInTheOrderOfSlots() {
        Placement placement = new Placement(3, List.of(List.of(2, 0), List.of(1, 0)));

        List<int[]> shares = placement.divide(IntStream.range(0, 500), replicas -> replicas.subList(0, 1));

        assertThat(shares.get(0)).isEmpty();
        assertThat(slots(shares.get(2))).isSorted().allMatch(slot -> slot < 8_192);
        assertThat(slots(shares.get(1))).isSorted().allMatch(slot -> slot >= 8_192);
        assertThat(shares.stream().flatMapToInt(Arrays::stream)).hasSize(500).doesNotHaveDuplicates();
    }

    private static List<Integer> slots(int[] keys) {
        return Arrays.stream(keys).mapToObj(key -> Slots.of(Requests.key(key))).toList();
    }
}
