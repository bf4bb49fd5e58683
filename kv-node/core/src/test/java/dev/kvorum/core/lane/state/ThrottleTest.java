package dev.kvorum.core.lane.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.turn.Background;
import org.junit.jupiter.api.Test;

class ThrottleTest {

    private final Throttle throttle = new Throttle(8_000_000, 8);

    @Test
    void workThatGoesOnAtTicksReachesTheLimitAndDoesNotPassIt() {
        long bytes = 0;
        for (long nowMs = 0; nowMs < 10_000; nowMs += 10) {
            while (throttle.isOpen(nowMs)) {
                throttle.spend(3_000, nowMs, nowMs);
                bytes += 3_000;
            }
        }
        assertThat(bytes).isBetween(9_950_000L, 10_050_000L);
    }

    @Test
    void restsAsTheSchedulerSaysForItsPartOfThePagesTime() {
        throttle.paceBy((nowMs, kind, cpuUs) -> kind == Background.Kind.REPAIR ? cpuUs / 100 : 0);

        throttle.spend(100, 4, 20);
        assertThat(throttle.isOpen(39)).isFalse();
        assertThat(throttle.isOpen(40)).isTrue();

        throttle.spend(Background.Kind.REBUILD, 100, 40, 56);
        assertThat(throttle.isOpen(56)).isTrue();
    }

    @Test
    void verySlowPageDoesNotStopRepairForLong() {
        throttle.paceBy((nowMs, kind, cpuUs) -> cpuUs);
        throttle.spend(100, 0, 9_000);

        assertThat(throttle.isOpen(9_250)).isTrue();
    }
}
