package dev.kvorum.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.e2e.soak.RecoveryPoints.Excuse;
import dev.kvorum.e2e.soak.Versions.Promise;
import dev.kvorum.testkit.RedisTalk.Said;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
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
    void aCopyThatLacksAnEarlierIncrementOrHasALaterOneIsRejected() {
        Increments increments = new Increments("key");
        increments.onAcknowledged(at(10), at(11), 1);
        increments.onAcknowledged(at(20), at(21), 2);
        increments.onAcknowledged(at(30), at(31), 3);
        increments.assertHasAllBefore(at(21), 1);
        assertThatThrownBy(() -> increments.assertHasAllBefore(at(22), 1)).hasMessageContaining("stale");
        assertThatThrownBy(() -> increments.assertHasAllBefore(at(12), 0)).hasMessageContaining("stale");
        increments.assertHasNoneAfter(at(20), 2);
        assertThatThrownBy(() -> increments.assertHasNoneAfter(at(19), 2)).hasMessageContaining("too new");
    }

    @Test
    void aPartOfALedgerEntryIsRejected() {
        assertThat(Ledger.value(array(":7", "+OK", "$1 7", "+OK", ":7", "+OK"))).isEqualTo(7);
        assertThatThrownBy(() -> Ledger.value(array(":7", ":6", ":7"))).hasMessageContaining("ledger");
        assertThatThrownBy(() -> Ledger.value(array(":1", "$-1", ":1"))).hasMessageContaining("expected a value");
    }

    @Test
    void aLongPauseOfPointsOrAGapWithoutAnExcuseIsAMiss() {
        RecoveryPoints points = new RecoveryPoints();
        points.onReported(at(0), 0);
        points.onReported(at(120), 0);
        assertThat(points.judge(Excuse.NONE)).isEmpty();
        points.onReported(at(241), 0);
        assertThat(points.judge(Excuse.SEVERAL_NODES_ENDED)).contains("there was no recovery point for 121 s");
        points.onReported(at(400), 1);
        assertThat(points.judge(Excuse.SEVERAL_NODES_ENDED)).isEmpty();
        points.onReported(at(405), 2);
        assertThat(points.judge(Excuse.NONE)).contains("the change log got a gap");
        assertThat(points.anyAfter(at(400), new SplittableRandom(1)))
                .isEqualTo(new RecoveryPoints.Point(at(400), at(405)));
    }

    private static Instant at(int second) {
        return Instant.ofEpochSecond(second);
    }

    private static Said array(String... heads) {
        return new Said(
                "*" + heads.length,
                Stream.of(heads).map(head -> new Said(head, List.of())).toList());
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
