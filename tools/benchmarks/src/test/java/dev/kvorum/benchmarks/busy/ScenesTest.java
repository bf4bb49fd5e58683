package dev.kvorum.benchmarks.busy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ScenesTest {

    private static final long MS = 1_000_000;

    @Test
    void aRowComparesTheSuccessesOfASceneWithItsBaseline() {
        Interval before = interval(2, 100, 100).end(2_000 * MS);
        Interval during = interval(8, 60, 20, 40).end(3_000 * MS);
        during.failed(0, 2_500 * MS);
        Failures failures = new Failures();
        failures.addError("quorum: ERR timeout");
        failures.addError("quorum: ERR timeout");
        failures.addClosed();

        assertThat(Scenes.line(Scene.GROW, before, during, failures))
                .isEqualToNormalizingWhitespace("grow 3.0 100 0.40 0.20 2.0 8.0 2500 2 1");
        assertThat(failures.lines()).containsExactly("  2 x quorum: ERR timeout");
    }

    @Test
    void theWorstSecondMayBeEmptyButNotPartial() {
        assertThat(interval(1, 50, 0, 50).end(3_000 * MS).worstSecond()).isZero();
        assertThat(interval(1, 50, 40, 1).end(2_600 * MS).worstSecond()).isEqualTo(40);
        assertThat(interval(1, 30).end(600 * MS).worstSecond()).isEqualTo(50);
    }

    @Test
    void theKindOfAnErrorOmitsItsDetail() {
        assertThat(Failures.kindOf("TRYAGAIN no_quorum shard 17 has one replica"))
                .isEqualTo("TRYAGAIN no_quorum");
        assertThat(Failures.kindOf("BUSY")).isEqualTo("BUSY");
    }

    @Test
    void anIncrementThatFailedMayCountOnceOrNotAtAll() {
        Counters counters = new Counters(10);
        for (int counter = 0; counter < 5; counter++) {
            counters.send(counter);
            counters.acknowledge(counter);
            counters.send(counter);
        }
        assertThat(counters.usedKeys()).containsExactly(10, 11, 12, 13, 14);

        counters.check(10, number(1));
        counters.check(11, number(2));
        assertThat(counters.lost() + counters.surplus()).isZero();

        counters.check(12, null);
        counters.check(13, number(0));
        counters.check(14, number(3));
        assertThat(counters.lost()).isEqualTo(2);
        assertThat(counters.surplus()).isEqualTo(1);
    }

    /** Begins at 0. The successes of each second end in its middle. */
    private static Interval interval(long latencyMs, int... successes) {
        Interval interval = new Interval(0);
        for (int second = 0; second < successes.length; second++) {
            long nowNs = (second * 1_000L + 500) * MS;
            for (int request = 0; request < successes[second]; request++) {
                interval.succeeded(nowNs - latencyMs * MS, nowNs);
            }
        }
        return interval;
    }

    private static byte[] number(int value) {
        return Integer.toString(value).getBytes(StandardCharsets.US_ASCII);
    }
}
