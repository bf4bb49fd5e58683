package dev.kvorum.core.overload;

import static dev.kvorum.core.overload.BackgroundScheduler.DEFAULT_MIN_PER_MILLE;
import static dev.kvorum.core.overload.BackgroundScheduler.FULL_PER_MILLE;
import static dev.kvorum.core.overload.BackgroundScheduler.WINDOW_MS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.overload.BackgroundScheduler.Cpu;
import dev.kvorum.core.turn.Background.Kind;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs workers that want a whole core each, beside clients whose latency depends on what the workers get. */
class BackgroundSchedulerTest {

    private BackgroundScheduler scheduler = new BackgroundScheduler(DEFAULT_MIN_PER_MILLE);
    private long nowMs;
    private Cpu cpu = new Cpu(1_000, false);
    private int lagMs;

    /** From the workers' CPU time in the last window to the clients' latency in ms. Null without clients. */
    private @Nullable IntUnaryOperator latency;

    @Test
    void withoutClientsNothingIsHeldBackEvenAtTheCpuLimit() {
        cpu = new Cpu(200, true);

        assertThat(run(5, Kind.MOVE, Kind.BACKUP).values()).containsOnly(1_000);
    }

    @Test
    void workBeginsSlowlyBesideClientsAndReachesFullSpeedIfTheyDoNotNotice() {
        latency = used -> 3;
        run(10);

        assertThat(run(1, Kind.MOVE).get(Kind.MOVE)).isLessThan(150);
        run(7, Kind.MOVE);
        assertThat(scheduler.sharePerMille()).isEqualTo(FULL_PER_MILLE);
    }

    @Test
    void workTakesWhatClientsLeaveAndDoesNotCreepUp() {
        latency = used -> used <= 600 ? 5 : 50;
        run(10);
        run(600, Kind.MOVE);

        assertThat(run(60, Kind.MOVE).get(Kind.MOVE)).isBetween(300, 600);
    }

    @Test
    void clientsThatShareTheCoreKeepMostOfTheirThroughput() {
        latency = used -> 20_000 / Math.max(1, 1_000 - used);
        run(10);
        run(600, Kind.MOVE);

        assertThat(run(60, Kind.MOVE).get(Kind.MOVE)).isBetween(100, 350);
    }

    @ParameterizedTest
    @EnumSource
    void aSaturatedNodeGivesEachKindItsGuaranteedShare(Kind kind) {
        latency = used -> 3;
        lagMs = 8;
        run(10);

        assertThat(run(100, Kind.values()).get(kind))
                .isBetween(kind.guaranteedPerMille(), kind.guaranteedPerMille() + 3);
    }

    @Test
    void aThrottledContainerGivesAShareOfItsLimit() {
        latency = used -> 3;
        cpu = new Cpu(200, true);
        run(10);

        assertThat(run(100, Kind.MOVE).get(Kind.MOVE)).isBetween(20, 21);
    }

    @Test
    void aConfiguredMinimumHoldsOnASaturatedNode() {
        scheduler = new BackgroundScheduler(400);
        latency = used -> 3;
        lagMs = 8;
        run(10);

        assertThat(run(100, Kind.MOVE).get(Kind.MOVE)).isBetween(400, 403);
    }

    @Test
    void oneCostlyPieceStopsItsKindOnlyBriefly() {
        latency = used -> 3;
        run(10);

        assertThat(scheduler.spend(nowMs, Kind.BACKUP, 5_000_000)).isEqualTo(BackgroundScheduler.MAX_REST_MS);
        assertThat(scheduler.spend(nowMs + 2_000, Kind.BACKUP, 1_000)).isLessThan(100);
    }

    @Test
    void aRingChangeRaisesTheShareOfANodeThatCopiesNothing() {
        latency = used -> 3;
        run(10);
        for (int window = 0; window < 30; window++) {
            scheduler.onClients(nowMs, new ClientMeter.Sample(100, 300, 0));
            scheduler.onRingChanging();
            nowMs += WINDOW_MS;
            scheduler.endWindow(nowMs, cpu);
        }

        assertThat(scheduler.sharePerMille()).isEqualTo(FULL_PER_MILLE);
    }

    @Test
    void kindsDivideTheShare() {
        latency = used -> used <= 600 ? 5 : 50;
        run(10);
        run(20, Kind.MOVE, Kind.BACKUP);

        assertThat(run(60, Kind.MOVE, Kind.BACKUP).values()).allMatch(used -> used > 150 && used < 300);
    }

    @Test
    void aLastingRiseOfLatencyThatWorkDoesNotCauseIsLearned() {
        latency = used -> 3;
        run(10);
        latency = used -> 20;

        run(10, Kind.MOVE);
        assertThat(scheduler.sharePerMille()).isEqualTo(DEFAULT_MIN_PER_MILLE);
        run(120, Kind.MOVE);
        assertThat(scheduler.sharePerMille()).isEqualTo(FULL_PER_MILLE);
    }

    @Test
    void fullSpeedReturnsSoonAfterTheClientsHaveLeft() {
        latency = used -> 3;
        lagMs = 8;
        run(10, Kind.MOVE);
        latency = null;
        run(2, Kind.MOVE);

        assertThat(run(1, Kind.MOVE)).containsEntry(Kind.MOVE, 1_000);
    }

    @Test
    void theMeterAddsUpWaitsAcrossTicks() {
        var meter = new ClientMeter(0);
        meter.onAsked(2);
        meter.onAsked(4);
        meter.onAnswered(7);

        assertThat(meter.onTick(10, 10)).isEqualTo(new ClientMeter.Sample(1, 11, 0));
        meter.onAnswered(25);
        assertThat(meter.onTick(26, 10)).isEqualTo(new ClientMeter.Sample(1, 15, 6));
    }

    /** Returns what part of a core each worker has got, per mille. */
    private Map<Kind, Integer> run(int seconds, Kind... workers) {
        var restsUntilMs = new EnumMap<Kind, Long>(Kind.class);
        var workedMs = new EnumMap<Kind, Integer>(Kind.class);
        for (int window = 0; window < seconds * 1_000 / WINDOW_MS; window++) {
            int usedMs = 0;
            for (int ms = 0; ms < WINDOW_MS; ms++, nowMs++) {
                for (Kind kind : workers) {
                    if (nowMs >= restsUntilMs.getOrDefault(kind, 0L)) {
                        restsUntilMs.put(kind, nowMs + scheduler.spend(nowMs, kind, 1_000));
                        workedMs.merge(kind, 1, Integer::sum);
                        usedMs++;
                    }
                }
            }
            if (latency != null) {
                long waitedMs = 100L * latency.applyAsInt(usedMs * 1_000 / WINDOW_MS);
                scheduler.onClients(nowMs, new ClientMeter.Sample(100, waitedMs, lagMs));
            }
            scheduler.endWindow(nowMs, cpu);
        }
        workedMs.replaceAll((kind, ms) -> ms / seconds);
        return workedMs;
    }
}
