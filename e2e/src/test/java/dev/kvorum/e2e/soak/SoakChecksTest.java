package dev.kvorum.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.e2e.soak.Versions.Promise;
import dev.kvorum.testkit.RedisTalk.Said;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A soak test that passes means something only if its checks reject wrong answers. */
class SoakChecksTest {

    private final Versions versions = new Versions("key");
    private double second;

    @Test
    void aStaleLostOrRefusedVersionIsRejected() {
        versions.onAcknowledged(versions.next());
        versions.onAcknowledged(versions.next());
        long refused = versions.next();
        versions.onRead(2, Promise.LATEST);
        for (long wrong : List.of(1L, Versions.ABSENT, refused)) {
            assertThatThrownBy(() -> versions.onRead(wrong, Promise.LATEST)).hasMessageContaining("latest is 2");
        }
        versions.onRead(1, Promise.EVENTUAL);
        assertThatThrownBy(() -> versions.onRead(refused, Promise.EVENTUAL)).hasMessageContaining("version 3");
    }

    @Test
    void anUnknownWriteMayAppearButNotVanishAgain() {
        versions.onAcknowledged(versions.next());
        versions.onUnknown(versions.next());
        versions.onRead(1, Promise.LATEST);
        versions.onRead(2, Promise.LATEST);
        assertThatThrownBy(() -> versions.onRead(1, Promise.LATEST)).hasMessageContaining("latest is 2");
    }

    @Test
    void anEvictedValueMustNotReturn() {
        versions.onAcknowledged(versions.next());
        versions.onRead(Versions.ABSENT, Promise.LATEST_OR_EVICTED);
        assertThatThrownBy(() -> versions.onRead(1, Promise.LATEST_OR_EVICTED)).hasMessageContaining("evicted");
    }

    @Test
    void theValueOfAnotherKeyIsRejected() {
        Values values = new Values(10_000);
        Said reply = new Said("$0 " + values.of("one", 7), List.of());
        assertThat(values.versionIn(reply, "one")).isEqualTo(7);
        assertThatThrownBy(() -> values.versionIn(reply, "other")).hasMessageContaining("nobody wrote");
    }

    @Test
    void aCounterSkipsOnlyItsUnknownIncrements() {
        Count count = new Count();
        count.onIncremented(1);
        assertThatThrownBy(() -> count.onIncremented(1)).hasMessageContaining("lost");
        count.onUnknown();
        assertThatThrownBy(() -> count.onIncremented(4)).hasMessageContaining("doubled");
        count.onIncremented(3);
        assertThatThrownBy(() -> count.onIncremented(5)).hasMessageContaining("doubled");
    }

    @Test
    void aLostDoubledOrRefusedJobIsRejected() {
        Deliveries jobs = new Deliveries();
        jobs.onAcknowledged(jobs.next());
        jobs.onRefused(jobs.next());
        assertThatThrownBy(jobs::assertComplete).hasMessageContaining("lost are the jobs {1}");
        jobs.onDelivered(1);
        jobs.assertComplete();
        assertThatThrownBy(() -> jobs.onDelivered(1)).hasMessageContaining("twice");
        jobs.onDelivered(2);
        assertThatThrownBy(jobs::assertComplete).hasMessageContaining("although refused {2}");
    }

    @Test
    void aLevelFollowsALeakButNoSpike() {
        Timeline timeline = new Timeline(() -> second);
        for (second = 0; second < 200; second++) {
            timeline.add(Measure.FILES, "leaking", second);
            timeline.add(Measure.FILES, "spiking", second == 150 ? 1_000 : 50);
        }
        assertThat(timeline.level(Measure.FILES, "leaking", new Timeline.Span(0, 100)))
                .isEqualTo(25);
        assertThat(timeline.level(Measure.FILES, "leaking", new Timeline.Span(100, 200)))
                .isEqualTo(125);
        assertThat(timeline.level(Measure.FILES, "spiking", new Timeline.Span(100, 200)))
                .isEqualTo(50);
    }

    @Test
    void thePageMarksAFaultInEachPlotAndKeepsErrorsAsText() {
        Timeline timeline = new Timeline(() -> second);
        timeline.add(Measure.LATENCY, "p99", 12);
        second = 30;
        timeline.addFault(10, "pause", "node <a>");
        String page = SoakPage.of("Soak", List.of("<script>"), timeline);
        assertThat(page).doesNotContain("<script>", "<a>", "NaN").contains("&lt;script>");
        assertThat(page.split("<rect ", -1)).hasSize(Measure.values().length + 1);
    }
}
