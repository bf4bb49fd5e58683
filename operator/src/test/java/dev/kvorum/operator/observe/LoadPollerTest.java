package dev.kvorum.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.fake.FakeStats;
import dev.kvorum.operator.fake.Ground;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LoadPollerTest {

    private final Ground ground = Ground.ofThree().runUntilIdle();

    @Test
    void consumersShareTheirRequestsEvenIfOneBeginsLater() {
        assertThat(requestsToEachNodeIn(60))
                .as("load every 10 s, and homes every 30 s")
                .isEqualTo(6);

        ground.sample(2);
        ground.apply("storage: {autoGrow: {maxSize: 20Gi}}");

        assertThat(requestsToEachNodeIn(1)).as("the disks at once").isEqualTo(1);
        assertThat(requestsToEachNodeIn(60)).as("and then every 5 s").isEqualTo(12);
    }

    private double requestsToEachNodeIn(int seconds) {
        var requests = new AtomicInteger();
        ground.nodes.report(() -> {
            requests.incrementAndGet();
            return FakeStats.withFreeBytes(9L << 30);
        });
        ground.sample(seconds);
        return requests.get() / 3.0;
    }
}
