package dev.kvorum.core.lane.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.PriorityQueue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class TimersPropertyTest {

    @Test
    void timersComeInTheOrderOfAHeapHoweverTheirDelaysAreMixed() {
        for (long seed = 0; seed < 20; seed++) {
            compareWithHeap(seed);
        }
    }

    private static void compareWithHeap(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Timers timers = new Timers();
        PriorityQueue<Timers.Timer> heap = new PriorityQueue<>();
        long nowMs = 0;
        for (long id = 1; id <= 5_000; id++) {
            long atMs = nowMs + (random.nextInt(10) == 0 ? random.nextInt(2_000) : 500);
            Timers.Cause cause = random.nextBoolean() ? Timers.Cause.DEADLINE : Timers.Cause.HEDGE;
            timers.at(atMs, id, cause);
            heap.add(new Timers.Timer(atMs, id, id, cause));
            nowMs += random.nextInt(id < 1_000 ? 20 : 2);
            while (!heap.isEmpty() && heap.element().atMs() <= nowMs) {
                assertThat(timers.due(nowMs)).as("seed %d", seed).isEqualTo(heap.remove());
            }
            assertThat(timers.due(nowMs)).as("seed %d", seed).isNull();
        }
    }
}
