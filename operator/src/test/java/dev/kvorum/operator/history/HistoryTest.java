package dev.kvorum.operator.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.spec.Autoscaling;
import dev.kvorum.operator.autoscale.Activity;
import dev.kvorum.operator.autoscale.Cause;
import java.util.List;
import java.util.function.LongToIntFunction;
import org.junit.jupiter.api.Test;

class HistoryTest {

    private static final long HOUR_MS = 3_600_000;

    private final History history = new History();

    @Test
    void aDayIsKeptWithItsPeaksAndTheLastHourInDetail() {
        for (long atMs = 0; atMs <= 48 * HOUR_MS; atMs += 10_000) {
            history.add(sample(atMs, 3, atMs == 30 * HOUR_MS ? 900 : 100));
        }

        List<Point> points = history.points();
        assertThat(points).hasSizeLessThan(1_100);
        assertThat(points.getFirst().fromMs()).isBetween(24 * HOUR_MS - 120_000, 24 * HOUR_MS);
        assertThat(points).filteredOn(point -> point.load().ops() == 900).hasSize(1);
        assertThat(points).filteredOn(point -> point.fromMs() > 47 * HOUR_MS).hasSize(360);
    }

    @Test
    void aGapAndAShortDecisionOutlastTheThinningOut() {
        add(0, 20_000, _ -> 3);
        add(70_000, 3 * HOUR_MS, atMs -> atMs == 100_000 ? 6 : 3);

        assertThat(history.points().subList(0, 3))
                .map(point -> point.fromMs() + ".." + point.untilMs() + " "
                        + point.state().wanted())
                .containsExactly("0..20000 3", "70000..90000 3", "100000..100000 6");
    }

    @Test
    void aStateThatChangesWithEverySampleStaysBounded() {
        add(0, 24 * HOUR_MS, atMs -> atMs % 20_000 == 0 ? 3 : 6);

        assertThat(history.points()).hasSize(History.MAX_POINTS);
        assertThat(history.points().getLast().untilMs()).isEqualTo(24 * HOUR_MS);
    }

    @Test
    void anUnknownFigureHidesNoKnownOne() {
        history.add(sample(0, 3, Float.NaN));
        history.add(sample(1_000, 3, 70));
        history.add(sample(2_000, 3, Float.NaN));

        assertThat(history.points()).map(point -> point.load().ops()).containsExactly(70f);
    }

    @Test
    void itExpiresADayAfterItsLastSample() {
        history.add(sample(HOUR_MS, 3, 100));

        assertThat(history.isExpired(25 * HOUR_MS)).isFalse();
        assertThat(history.isExpired(25 * HOUR_MS + 1)).isTrue();
    }

    private void add(long fromMs, long untilMs, LongToIntFunction wanted) {
        for (long atMs = fromMs; atMs <= untilMs; atMs += 10_000) {
            history.add(sample(atMs, wanted.applyAsInt(atMs), 100));
        }
    }

    private static Point sample(long atMs, int wanted, float ops) {
        var targets = new Autoscaling.Targets(null, null, null, null);
        var state = new Point.State(3, 0, 3, Activity.STEADY, wanted, Cause.STEADY, targets);
        return new Point(atMs, atMs, state, new Point.Load(ops, 0, 0, 0));
    }
}
