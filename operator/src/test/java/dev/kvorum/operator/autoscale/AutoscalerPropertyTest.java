package dev.kvorum.operator.autoscale;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class AutoscalerPropertyTest {

    @Test
    void everyChangeKeepsTheRulesUnderRandomLoadAndFaults() {
        int changes = 0;
        for (int seed = 0; seed < 60; seed++) {
            Random random = new Random(seed);
            Scaled cluster = new Scaled(9, Scaled.OPS, random.nextInt(60), random.nextInt(200));
            SortedMap<Long, Double> seen = new TreeMap<>();
            for (int phase = 0; phase < 20; phase++) {
                cluster.missing = random.nextInt(8) == 0 ? 1 : 0;
                cluster.repairing = random.nextInt(8) == 0;
                double ops = 40_000 * Math.pow(random.nextDouble(), 3);
                for (int left = random.nextInt(60); left > 0; left--) {
                    checkStep(cluster, ops * random.nextDouble(0.9, 1.1), seen, "seed " + seed);
                }
            }
            changes += cluster.sizes.size();
        }
        assertThat(changes).isGreaterThan(300);
    }

    private static void checkStep(Scaled cluster, double ops, SortedMap<Long, Double> seen, String seed) {
        int before = cluster.replicas;
        int after = cluster.step(ops).replicas();
        seen.put(cluster.nowMs, ops);
        if (after != before) {
            assertThat(after).as(seed).isBetween(3, 30).matches(size -> size % 3 == 0);
        }
        if (after < before) {
            assertThat(cluster.repairing || cluster.missing > 0).as(seed).isFalse();
            long fromMs = cluster.nowMs - cluster.policy.lookBackMs();
            assertThat(seen.firstKey()).as(seed).isLessThanOrEqualTo(fromMs);
            assertThat(seen.tailMap(fromMs).values()).as(seed).allMatch(past -> past <= after * 1000);
            assertThat(before - after).as(seed).isLessThanOrEqualTo(Math.max(3, before * 34 / 100));
        }
    }

    @Test
    void squareWaveWithinTheLookBackCausesOneGrowthAtMost() {
        for (int halfSeconds = 10; halfSeconds <= 600; halfSeconds += 10) {
            Scaled cluster = new Scaled(3, Scaled.OPS, 60, 600);
            for (int wave = 0; wave < 8; wave++) {
                cluster.run(halfSeconds, 1000);
                cluster.run(halfSeconds, 8000);
            }
            assertThat(cluster.sizes)
                    .as("half period of %d s", halfSeconds)
                    .isEqualTo(halfSeconds > 60 ? List.of(9) : List.of());
        }
    }

    @Test
    void peakIsRememberedForAWeekInBoundedMemory() {
        long weekMs = 604_800_000;
        Series series = new Series();
        for (long atMs = 0; atMs <= 2 * weekMs; atMs += 10_000) {
            series.add(atMs, atMs == weekMs ? 9 : 1, weekMs);
        }
        assertThat(series.max()).isEqualTo(9);
        assertThat(series.size()).isLessThanOrEqualTo(Series.BUCKETS + 2);
        series.add(2 * weekMs + weekMs / 100, 1, weekMs);
        assertThat(series.max()).isEqualTo(1);
    }
}
