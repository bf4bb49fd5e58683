package dev.kvorum.benchmarks.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class WatchdogTest {

    private final Watchdog watchdog = new Watchdog();

    @Test
    void aSlowResizeMayTakeAnyTimeUntilItsMovesStop() {
        for (int done = 0; done < 10; done++) {
            assertThat(isStuck(1_000 + 100 * done, 6, 48 - done)).isFalse();
        }

        assertThat(isStuck(2_020, 6, 39)).isFalse();
        assertThat(isStuck(2_021, 6, 39)).isTrue();
    }

    @Test
    void aNodeThatKeepsCrashingIsNoProgress() {
        assertThat(isStuck(0, 5, 0)).isFalse();
        assertThat(isStuck(50, 6, 0)).isFalse();
        assertThat(isStuck(150, 5, 0)).isFalse();

        assertThat(isStuck(200, 6, 0)).isTrue();
    }

    private boolean isStuck(int second, int ready, int moves) {
        return watchdog.isStuck(
                Duration.ofSeconds(second),
                JsonObject.of("replicas", 6, "readyReplicas", ready, "ring", JsonObject.of("movesRemaining", moves)));
    }
}
