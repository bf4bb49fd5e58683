package dev.kvorum.core.overload;

import static dev.kvorum.core.overload.StreamPace.BURST_MS;
import static dev.kvorum.core.overload.StreamPace.LAG_MS;
import static dev.kvorum.core.overload.StreamPace.LEAST_BYTES_PER_SECOND;
import static dev.kvorum.core.overload.StreamPace.LONG_LAG_MS;
import static dev.kvorum.core.overload.StreamPace.MOST_REST_MS;
import static dev.kvorum.core.overload.StreamPace.SETTLE_MS;
import static dev.kvorum.core.overload.StreamPace.STALL_MS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StreamPaceTest {

    private static final int MIB = 1 << 20;
    private static final long MOST = 128 * MIB;

    /** A monotonic clock may be negative. */
    private static final long START_MS = -5_000;

    private final StreamPace pace = new StreamPace(MOST);

    @Test
    void aStreamThatRestsAsToldGoesAtTheLimit() {
        long nowMs = START_MS;
        for (int chunk = 0; chunk < 1_280; chunk++) {
            nowMs += pace.spend(nowMs, MIB, MOST);
        }
        assertThat(nowMs - START_MS).isBetween(10_000L - BURST_MS - 2, 10_000L);
    }

    @Test
    void streamsShareOneLimit() {
        assertThat(pace.spend(0, MIB, MIB)).isEqualTo(1_000 - BURST_MS);
        assertThat(pace.spend(0, MIB, MIB)).isEqualTo(2_000 - BURST_MS);
    }

    @Test
    void anIdleHourEarnsOnlyAShortBurst() {
        pace.spend(0, MIB, MIB);
        assertThat(pace.spend(3_600_000, MIB, MIB)).isEqualTo(1_000 - BURST_MS);
    }

    @Test
    void aShortDelayChangesNothing() {
        pace.onLag(START_MS, LAG_MS - 1);
        assertThat(pace.bytesPerSecond(START_MS)).isEqualTo(MOST);
    }

    @Test
    void aPauseThatAllLoopsReportHalvesTheLimitOnce() {
        for (int loop = 0; loop < 8; loop++) {
            pace.onLag(START_MS, 300);
        }
        assertThat(pace.bytesPerSecond(START_MS)).isEqualTo(MOST / 2);
        assertThat(pace.spend(START_MS, 64 * MIB, MOST)).isEqualTo(1_000 - BURST_MS);
    }

    @Test
    void lastingLagLowersTheLimitToItsFloorWithinHalfASecond() {
        long nowMs = lagFor(500);
        assertThat(pace.bytesPerSecond(nowMs)).isEqualTo(LEAST_BYTES_PER_SECOND);
    }

    @Test
    void shortLagsTakeAwayOnlyAThirdOfTheLimit() {
        for (long nowMs = 0; nowMs <= 5_000; nowMs += SETTLE_MS) {
            pace.onLag(nowMs, LONG_LAG_MS - 1);
        }
        assertThat(pace.bytesPerSecond(5_000)).isEqualTo(MOST * 2 / 3);
    }

    @Test
    void aShortLagAfterLongOnesDoesNotRaiseTheLimit() {
        long nowMs = lagFor(1_000) + SETTLE_MS;
        long before = pace.bytesPerSecond(nowMs);
        pace.onLag(nowMs, LAG_MS);
        assertThat(pace.bytesPerSecond(nowMs)).isEqualTo(before);
    }

    @Test
    void theLimitIsBackThreeSecondsAfterTheLastLag() {
        long nowMs = lagFor(60_000);
        assertThat(pace.bytesPerSecond(nowMs)).isEqualTo(LEAST_BYTES_PER_SECOND);
        assertThat(pace.bytesPerSecond(nowMs + 1_000)).isStrictlyBetween(LEAST_BYTES_PER_SECOND, MOST * 2 / 3);
        assertThat(pace.bytesPerSecond(nowMs + 3_000)).isEqualTo(MOST);
    }

    @Test
    void afterAStallTheStreamsRestForTwiceAsLong() {
        pace.onLag(START_MS, STALL_MS - 1);
        assertThat(pace.spend(START_MS, 1, MOST)).isZero();
        pace.onLag(START_MS, STALL_MS);
        pace.onLag(START_MS, STALL_MS);
        assertThat(pace.spend(START_MS, 1, MOST)).isEqualTo(2 * STALL_MS);
    }

    @Test
    void aProcessThatStoodStillForAnHourRestsOnlyBriefly() {
        pace.onLag(START_MS, 3_600_000);
        assertThat(pace.spend(START_MS, 1, MOST)).isEqualTo(MOST_REST_MS);
    }

    @Test
    void aConfiguredLimitBelowTheFloorIsKept() {
        pace.spend(START_MS, 1, MIB);
        assertThat(pace.bytesPerSecond(lagFor(1_000))).isEqualTo(MIB);
    }

    private long lagFor(int durationMs) {
        for (int passedMs = 0; passedMs <= durationMs; passedMs += SETTLE_MS) {
            pace.onLag(START_MS + passedMs, LONG_LAG_MS);
        }
        return START_MS + durationMs;
    }
}
