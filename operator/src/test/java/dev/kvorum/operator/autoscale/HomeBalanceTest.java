package dev.kvorum.operator.autoscale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.node.RingReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Three nodes hold six shards. At the start, node a is the home of shards 0 and 3, b of 1 and 4, and c of 2 and 5. */
class HomeBalanceTest {

    private static final List<String> NODES = List.of("a", "b", "c");

    private final HomeBalance balance = new HomeBalance();
    private final List<String> homes = new ArrayList<>(List.of("a", "b", "c", "a", "b", "c"));
    private final Map<String, Map<Integer, Long>> counts = new TreeMap<>();
    private final List<String> moves = new ArrayList<>();
    private List<String> answering = NODES;
    private long nowMs;
    private long epoch = 1;

    @Test
    void theBusiestShardThatFitsMovesAfterFiveMinutesAndStays() {
        sample(10, 1_000, 200, 50, 900, 100, 50);
        assertThat(moves).isEmpty();
        sample(1, 1_000, 200, 50, 900, 100, 50);
        assertThat(moves).containsExactly("0 to c");
        sample(500, 1_000, 200, 50, 900, 100, 50);
        assertThat(moves).hasSize(1);
    }

    @Test
    void aShardThatIsHotByItselfStaysAndItsNeighbourGoes() {
        sample(500, 5_000, 100, 200, 300, 100, 100);
        assertThat(moves).containsExactly("3 to b");
    }

    @Test
    void burstsSmallLoadsSilenceAndRingChangesMoveNothing() {
        sample(50, 40, 0, 0, 40, 0, 0);
        sample(9, 900, 0, 0, 900, 0, 0);
        sample(1, 900, 900, 900, 900, 900, 900);
        sample(9, 900, 0, 0, 900, 0, 0);
        epoch++;
        sample(9, 900, 0, 0, 900, 0, 0);
        answering = List.of("a", "b");
        sample(50, 900, 0, 0, 900, 0, 0);
        assertThat(moves).isEmpty();
    }

    @Test
    void everyNoisyLoadComesToRest() {
        var random = new SplittableRandom(1);
        for (int load = 0; load < 100; load++) {
            int[] rates = random.ints(6, 0, 20).map(root -> root * root * root).toArray();
            int before = moves.size();
            for (int i = 0; i < 200; i++) {
                sample(
                        1,
                        IntStream.of(rates)
                                .map(rate -> rate * random.nextInt(90, 111) / 100)
                                .toArray());
            }
            assertThat(moves.subList(before, moves.size()))
                    .doesNotHaveDuplicates()
                    .hasSizeLessThan(6);
        }
        assertThat(moves).hasSizeGreaterThan(30);
    }

    private void sample(int times, int... perSecond) {
        for (int i = 0; i < times; i++) {
            nowMs += HomeBalance.SAMPLE_EVERY_MS;
            for (int shard = 0; shard < perSecond.length; shard++) {
                counts.computeIfAbsent(homes.get(shard), first -> new TreeMap<>())
                        .merge(shard, 30L * perSecond[shard], Long::sum);
            }
            Map<String, HomeBalance.Counts> answers = new TreeMap<>();
            answering.forEach(node ->
                    answers.put(node, new HomeBalance.Counts(nowMs, Map.copyOf(counts.getOrDefault(node, Map.of())))));
            balance.decide(nowMs, ring(), answers).map(HomeBalance.Move::order).ifPresent(move -> {
                moves.add(move.shard() + " to " + move.node());
                homes.set(move.shard(), move.node());
                epoch++;
            });
        }
    }

    private RingReport ring() {
        List<RingReport.Row> rows = new ArrayList<>();
        for (String home : homes) {
            List<String> replicas = new ArrayList<>(NODES);
            Collections.swap(replicas, 0, replicas.indexOf(home));
            rows.add(RingReport.Row.whole(rows.size(), replicas));
        }
        return new RingReport("c", epoch, "", 6, 3, List.of(), rows);
    }
}
