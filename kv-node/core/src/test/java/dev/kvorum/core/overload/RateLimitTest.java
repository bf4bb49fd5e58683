package dev.kvorum.core.overload;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RateLimitTest {

    private final RateLimit limit = new RateLimit();

    @Test
    void aWorkerThatRestsAsToldReachesTheRateAndDoesNotPassIt() {
        long bytes = 0;
        for (long nowMs = 0; nowMs < 100_000; bytes += 70_000) {
            nowMs += 1 + limit.spend(nowMs, 70_000, 1_000_000);
        }

        assertThat(bytes).isBetween(100_000_000L, 100_400_000L);
    }

    @Test
    void aLongPauseAllowsOnlyAShortBurst() {
        limit.spend(0, 1, 1_000);

        assertThat(limit.spend(60_000, 1_000, 1_000)).isEqualTo(1_000 - RateLimit.BURST_MS);
    }
}
