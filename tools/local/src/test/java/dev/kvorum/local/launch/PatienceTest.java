package dev.kvorum.local.launch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.local.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;

class PatienceTest {

    private static final int HOUR_S = 3_600;

    private final AtomicLong nowNs = new AtomicLong();
    private final Patience patience = new Patience(nowNs::get);

    @Test
    void aStartThatShowsNothingEndsAfterTwoMinutes() {
        assertThat(secondsWaited(_ -> {})).isEqualTo(121);
    }

    @Test
    void shardsThatKeepMovingAreAwaited() {
        assertThat(secondsWaited(second -> status("ring: {movesRemaining: %d}".formatted(99 - second / 100))))
                .isEqualTo(HOUR_S);
    }

    @Test
    void nodesThatBecomeReadyOneByOneAreAwaited() {
        assertThat(secondsWaited(second -> patience.noteCluster(Json.object(), List.of(readyPod(second / 100)))))
                .isEqualTo(HOUR_S);
    }

    @Test
    void aFlappingConditionIsNoProgress() {
        assertThat(secondsWaited(second -> status("conditions: [{type: Ready, reason: R%d}]".formatted(second % 2))))
                .isEqualTo(122);
    }

    @Test
    void aProcessWithATenthOfACoreGetsMoreTimeButNotForever() {
        assertThat(secondsWaited(second -> patience.noteProcess("operator", Duration.ofMillis(100L * second))))
                .isEqualTo(160 + 121);
    }

    private static JsonNode readyPod(int number) {
        return Json.parseObject("""
                metadata: {name: demo-%d}
                status: {conditions: [{type: Ready, status: "True"}]}
                """.formatted(number));
    }

    private void status(String fields) {
        patience.noteCluster(Json.parseObject("status: {" + fields + "}"), List.of());
    }

    private int secondsWaited(IntConsumer look) {
        for (int second = 0; second < HOUR_S; second++) {
            nowNs.set(TimeUnit.SECONDS.toNanos(second));
            look.accept(second);
            if (patience.hasStalled()) {
                return second;
            }
        }
        return HOUR_S;
    }
}
