package dev.kvorum.core.overload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the gate in front of a fake cluster that answers ten requests per millisecond, in order. */
class GateTest {

    private static final int BYTES = Gate.REQUEST_BYTES;
    private static final int QUEUE_BYTES = 32 << 20;

    private record Asked(Caller caller, long atMs) {}

    private final ArrayDeque<Asked> queue = new ArrayDeque<>();
    private long nowMs = -5_000;
    private final Gate gate = new Gate(new GateConfig(256, QUEUE_BYTES), nowMs);
    private int answersPerMs = 10;
    private int latencyMs = 2;
    private long mostBytes;

    @ParameterizedTest
    @ValueSource(ints = {2, 30, 100})
    void tenfoldLoadKeepsTheClusterBusyWhateverItsUsualLatency(int usualMs) {
        latencyMs = usualMs;
        offer(5, 20_000);
        assertThat(offer(100, 60_000)).isGreaterThan(590_000);
        assertThat(mostBytes).isLessThanOrEqualTo(QUEUE_BYTES);
    }

    @Test
    void sheddingKeepsTheQueueShortAndFollowsTheRateOfAnswers() {
        offer(100, 5_000);
        assertThat(queue.size()).isBetween(150, 250);
        answersPerMs = 40;
        offer(100, 2_000);
        assertThat(queue.size()).isBetween(700, 900);
    }

    @Test
    void aQueueThatStaysSlowIsShedBeforeItIsFull() {
        answersPerMs = 1;
        offer(2, 3_500);
        assertThat(gate.refused()).isZero();
        offer(2, 1_000);
        assertThat(gate.refused()).isPositive();
    }

    @Test
    void sheddingEndsSoonAfterTheOverload() {
        offer(100, 5_000);
        offer(5, 2_000);
        assertThat(gate.isShedding(nowMs)).isFalse();
    }

    @Test
    void clientsThatRetryAtOnceDoNotKeepTheGateShedding() {
        offer(100, 5_000);
        run(() -> 1_000 - queue.size(), Gate.SHEDDING_MS);
        long refused = gate.refused();
        run(() -> 1_000 - queue.size(), 20_000);
        assertThat(gate.refused()).isEqualTo(refused);
    }

    @Test
    void aStallOfTwoSecondsRefusesNothing() {
        offer(2, 1_000);
        answersPerMs = 0;
        offer(2, 2_250);
        answersPerMs = 4;
        offer(2, 10_000);
        assertThat(gate.refused()).isZero();
    }

    @Test
    void aPauseOfTheLoopRefusesNothing() {
        offer(1_000, 1);
        nowMs += 60_000;
        offer(2, 1_000);
        assertThat(gate.refused()).isZero();
    }

    @Test
    void fewClientsAreNeverRefusedHoweverSlowTheCluster() {
        latencyMs = 5_000;
        run(() -> 256 - queue.size(), 60_000);
        assertThat(gate.refused()).isZero();
    }

    @Test
    void aPipelineIsHeldBackAndLeavesRoomForOthers() {
        assertThat(fill(new Caller(gate))).isEqualTo(QUEUE_BYTES / 4 / BYTES);
        assertThat(fill(new Caller(gate))).isEqualTo(32);
        assertThat(gate.clients()).isEqualTo(2);
    }

    @Test
    void quickFailuresDoNotRaiseTheLimit() {
        offer(100, 5_000);
        long before = gate.limitBytes(nowMs);
        Caller caller = new Caller(gate);
        for (int i = 0; i < 500; i++) {
            caller.begin(100 * BYTES);
            caller.answered(++nowMs, 100 * BYTES, Gate.REFUSAL);
        }
        assertThat(gate.limitBytes(nowMs)).isLessThan(before);
    }

    @Test
    void inALongQueueACommandRunsInParts() {
        Caller caller = new Caller(gate);
        assertThat(caller.holdsNextKey(159, 160)).isFalse();
        fill(new Caller(gate));
        assertThat(caller.holdsNextKey(9, 160)).isFalse();
        assertThat(caller.holdsNextKey(10, 160)).isTrue();
    }

    @Test
    void manyClientsMakeThePartsSmaller() {
        Caller caller = new Caller(gate);
        fill(caller);
        for (int others = 0; others < 64; others++) {
            new Caller(gate).begin(BYTES);
        }
        assertThat(caller.holdsNextKey(15, 1_000)).isFalse();
        assertThat(caller.holdsNextKey(16, 1_000)).isTrue();
    }

    private int fill(Caller pipeline) {
        int commands = 0;
        for (; !pipeline.holdsNextCommand(); commands++) {
            assertThat(pipeline.admit(nowMs)).isTrue();
            pipeline.begin(BYTES);
        }
        return commands;
    }

    private int offer(int perMs, int forMs) {
        return run(() -> perMs, forMs);
    }

    /**
     * Simulates {@code forMs} milliseconds, each with as many new requests as {@code arrivals} says. Returns how many
     * requests were answered.
     */
    private int run(IntSupplier arrivals, int forMs) {
        int answered = 0;
        for (long endMs = nowMs + forMs; nowMs < endMs; nowMs++) {
            for (int i = 0;
                    i < answersPerMs && !queue.isEmpty() && queue.element().atMs() + latencyMs <= nowMs;
                    i++) {
                queue.remove().caller().end(nowMs, BYTES);
                answered++;
            }
            for (int left = arrivals.getAsInt(); left > 0; left--) {
                ask();
            }
        }
        return answered;
    }

    private void ask() {
        Caller caller = new Caller(gate);
        if (caller.admit(nowMs)) {
            caller.begin(BYTES);
            queue.add(new Asked(caller, nowMs));
            mostBytes = Math.max(mostBytes, gate.queuedBytes());
        }
    }
}
