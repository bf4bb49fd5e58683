package dev.kvorum.server.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.overload.ClientMeter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TicksTest {
    private final List<ClientMeter.Sample> samples = new ArrayList<>();
    private final Ticks ticks = new Ticks(0, samples::add);
    private long nowMs;
    private int intervalMs = Ticks.SHORTEST_MS;

    @Test
    void theIntervalFollowsTheLatenessOfALoopWithClients() {
        assertThat(run(1, true)).isEqualTo(Ticks.SHORTEST_MS);
        assertThat(run(2, true)).isEqualTo(20);
        assertThat(run(300, true)).isEqualTo(Ticks.LONGEST_MS);
        assertThat(run(0, true)).isEqualTo(Ticks.SHORTEST_MS);
    }

    @Test
    void onePauseAtMostDoublesTheInterval() {
        assertThat(ticks.onTick(300, _ -> true, false)).isEqualTo(2 * Ticks.SHORTEST_MS);
    }

    @Test
    void theSchedulerDoesNotTakeALongerIntervalForLateness() {
        run(6, true);

        assertThat(samples).hasSize(100).allMatch(sample -> sample.lagMs() == 6);
    }

    @Test
    void aLoopWithoutClientsTicksAsOftenAsItCan() {
        run(6, true);
        samples.clear();

        assertThat(run(6, false)).isEqualTo(Ticks.SHORTEST_MS);
        assertThat(samples).isEmpty();
    }

    @Test
    void aLoopTicksAsOftenAsItCanWhileItCatchesUpAfterAStall() {
        run(6, true);

        assertThat(ticks.onTick(nowMs + 2_000, _ -> true, true)).isEqualTo(Ticks.SHORTEST_MS);
    }

    /** Returns the interval after a hundred ticks that are each so late. */
    private int run(int lagMs, boolean hasClients) {
        for (int tick = 0; tick < 100; tick++) {
            nowMs += intervalMs + lagMs;
            intervalMs = ticks.onTick(nowMs, _ -> hasClients, false);
        }
        return intervalMs;
    }
}
