package dev.kvorum.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ThrottleTest {

    private final Throttle throttle = new Throttle(1_000_000);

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
    void restsAfterAPageOnlyWhileThereAreClients() {
        throttle.spend(100, 0, 10);
        assertThat(throttle.isOpen(10)).isTrue();

        throttle.onClientWork(15);
        throttle.spend(100, 10, 20);
        assertThat(throttle.isOpen(59)).isFalse();
        assertThat(throttle.isOpen(60)).isTrue();
    }

    @Test
    void verySlowPageDoesNotStopRepairForLong() {
        throttle.onClientWork(9_000);
        throttle.spend(100, 0, 9_000);
        assertThat(throttle.isOpen(9_250)).isTrue();
    }
}
