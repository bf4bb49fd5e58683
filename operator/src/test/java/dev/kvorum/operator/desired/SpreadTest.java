package dev.kvorum.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.spec.Zone;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpreadTest {

    @ParameterizedTest
    @CsvSource({
        "3, 1, 1, 1, 'zone-a 1, zone-b 1, zone-c 1'",
        "4, 1, 1, 1, 'zone-a 2, zone-b 1, zone-c 1'",
        "6, 1, 1, 1, 'zone-a 2, zone-b 2, zone-c 2'",
        "6, 2, 1, 1, 'zone-a 3, zone-b 2, zone-c 1'",
        "8, 2, 1, 1, 'zone-a 4, zone-b 2, zone-c 2'",
        "3, 100, 1, 1, 'zone-a 1, zone-b 1, zone-c 1'",
        "10, 100, 1, 1, 'zone-a 8, zone-b 1, zone-c 1'",
    })
    void nodesFollowTheWeights(int nodes, int a, int b, int c, String expected) {
        var zones = List.of(new Zone("zone-a", a, null), new Zone("zone-b", b, null), new Zone("zone-c", c, null));

        assertThat(Spread.of(nodes, zones)).hasToString(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "4, 1, 'a 1, a2 1, b 1, c 1'",
        "6, 1, 'a 1, a2 1, b 2, c 2'",
        "9, 1, 'a 2, a2 1, b 3, c 3'",
        "12, 2, 'a 2, a2 4, b 3, c 3'",
    })
    void nodesGoToZonesFirstAndThenToTheirPools(int nodes, int weight, String expected) {
        var second = new Zone("a2", weight, null, "a", null, null, null);
        var pools = List.of(new Zone("a", 1, null), new Zone("b", 1, null), second, new Zone("c", 1, null));

        assertThat(Spread.of(nodes, pools)).hasToString(expected);
    }

    /**
     * For any zone weights, all nodes are placed and no zone is empty. No zone gets more than its share of the nodes,
     * rounded up.
     */
    @Test
    void everySpreadIsWholeAndFair() {
        long seed = System.nanoTime();
        var random = new SplittableRandom(seed);
        for (int round = 0; round < 10_000; round++) {
            var zones = IntStream.range(0, 1 + random.nextInt(9))
                    .mapToObj(zone -> new Zone("z" + zone, 1 + random.nextInt(100), null))
                    .toList();
            int nodes = zones.size() + random.nextInt(200);

            Topology spread = Spread.of(nodes, zones);

            assertThat(spread.size()).as("seed %d round %d", seed, round).isEqualTo(nodes);
            long weights = zones.stream().mapToLong(Zone::weight).sum();
            for (Zone zone : zones) {
                int given = spread.nodes(zone.name());
                assertThat(given).as("seed %d round %d", seed, round).isPositive();
                assertThat(given * weights)
                        .as("seed %d round %d: %s of %d over %s", seed, round, spread, nodes, zones)
                        .isLessThan(Math.max(weights + 1, nodes * (long) zone.weight() + weights));
            }
        }
    }
}
