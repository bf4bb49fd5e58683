package dev.kvorum.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TokenBucketTest {

    private final TokenBucket bucket = new TokenBucket(100);

    @Test
    void allThreadsTogetherGetTheRateAndABurstOfOneSecond() {
        assertThat(taken(-5_000)).isEqualTo(100);
        assertThat(taken(-4_750)).isEqualTo(25);
        assertThat(taken(3_600_000)).isEqualTo(100);
    }

    @Test
    void patientCallersQueueUpAndOthersTakeNothing() {
        taken(0);

        assertThat(IntStream.range(0, 4).mapToLong(any -> bucket.take(0, 20))).containsExactly(10L, 20L, 30L, 30L);
    }

    @Test
    void debtDelaysByAtMostTenSeconds() {
        bucket.charge(300, 0);
        assertThat(bucket.take(0, 0)).isEqualTo(2_010);

        bucket.charge(1_000_000, 0);
        assertThat(bucket.take(0, 0)).isEqualTo(10_010);
    }

    private long taken(long nowMs) {
        LongAdder taken = new LongAdder();
        try (var threads = Executors.newFixedThreadPool(4)) {
            IntStream.range(0, 10_000)
                    .forEach(any -> threads.execute(() -> taken.add(bucket.take(nowMs, 0) == 0 ? 1 : 0)));
        }
        return taken.sum();
    }
}
