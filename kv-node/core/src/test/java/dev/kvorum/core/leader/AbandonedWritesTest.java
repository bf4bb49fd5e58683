package dev.kvorum.core.leader;

import static dev.kvorum.core.leader.ThreeLanes.KEY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.ReplicationMessage.Forward;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.LoopStalls;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Presence;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.BucketSettings;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Node 0 is the home. Only the event loop of the client's connection stalls, so that no tenure ends. */
class AbandonedWritesTest {
    private static final String MODES = "dev.kvorum.core.leader.ThreeLanes#modes";
    private static final ClientRequest INCREMENT = ThreeLanes.request(KEY, new Operation.Add(1));

    private final LoopStalls loop = new LoopStalls();
    private ThreeLanes nodes = new ThreeLanes(ThreeLanes.LED);
    private boolean hasClosed;
    private final Presence client = new Presence(loop, Long.MIN_VALUE, () -> hasClosed);

    private void stall() {
        loop.onTick(nodes.nowMs() - LoopStalls.MIN_MS);
        loop.onTick(nodes.nowMs());
    }

    private void catchUp() {
        loop.onTick(nodes.nowMs());
        loop.onTick(nodes.nowMs());
    }

    private void closeDuringAStall() {
        hasClosed = true;
        stall();
        catchUp();
    }

    private void assertNotApplied(long increment) {
        assertThat(nodes.reply(increment)).isEqualTo(Presence.ABANDONED);
        assertThat(nodes.number(nodes.submit(2, INCREMENT))).isEqualTo(1);
    }

    @ParameterizedTest
    @MethodSource(MODES)
    void writeFromTheSocketIsNotForwarded(BucketSettings mode) {
        nodes = new ThreeLanes(mode);
        closeDuringAStall();

        assertNotApplied(nodes.submit(2, INCREMENT.of(client)));
    }

    @ParameterizedTest
    @MethodSource(MODES)
    void writeThatWaitsForTheDiskAtItsHomeIsNotApplied(BucketSettings mode) {
        nodes = new ThreeLanes(mode);
        nodes.beforeLoad = this::closeDuringAStall;

        assertNotApplied(nodes.submit(0, INCREMENT.of(client)));
    }

    @Test
    void writeIsNotSentAgainAfterAFailover() {
        nodes.lost = sent -> sent.message() instanceof Forward;
        long write = nodes.submit(2, INCREMENT.of(client));
        nodes.run(10);
        nodes.lost = _ -> false;
        closeDuringAStall();
        client.onClosed(nodes.nowMs());
        nodes.kill(0);

        assertNotApplied(write);
    }

    @Test
    void streamThatWasResetDuringAStallStaysGone() {
        Presence stream = client.ofStream(() -> true);
        assertThat(stream.state(nodes.nowMs())).isEqualTo(Presence.State.PRESENT);
        stall();
        for (int tick = 0; tick < 50; tick++) {
            nodes.run(100);
            loop.onTick(nodes.nowMs());
        }

        assertNotApplied(nodes.submit(2, INCREMENT.of(stream)));
    }

    @Test
    void longProgramIsNotProposed() {
        List<Runnable> runs = new ArrayList<>();
        nodes.workers = runs::add;
        long push = nodes.submit(
                0,
                ThreeLanes.call("RPUSH key" + (" " + "x".repeat(4_000)).repeat(400))
                        .of(client));
        nodes.run(20);
        assertThat(runs).isNotEmpty();
        closeDuringAStall();
        nodes.workers = Runnable::run;
        runs.forEach(Runnable::run);

        assertThat(nodes.reply(push)).isEqualTo(Presence.ABANDONED);
        assertThat(nodes.answerTo(nodes.submit(2, "LLEN key"))).isEqualTo(Answer.integer(0));
    }

    @Test
    void transactionAcrossSlotsIsNotDecided() {
        nodes = new ThreeLanes(ExplanationsTest.CROSSING);
        int[] loads = {0};
        nodes.beforeLoad = () -> {
            if (++loads[0] == 2) {
                closeDuringAStall();
            }
        };
        long write = nodes.submit(0, ThreeLanes.call("MSET key 1 b 1").of(client));

        assertThat(nodes.reply(write)).isEqualTo(Presence.ABANDONED);
        assertThat(nodes.answerTo(nodes.submit(2, "EXISTS key b"))).isEqualTo(Answer.integer(0));
    }

    @Test
    void writeWaitsUntilItsConnectionWasReadAfterAStall() {
        stall();
        long write = nodes.submit(2, INCREMENT.of(client));
        nodes.run(30);
        assertThat(nodes.isAnswered(write)).isFalse();
        catchUp();

        assertThat(nodes.number(write)).isEqualTo(1);
    }

    @Test
    void clientThatClosedItsSendingSideBeforeTheStallIsServed() {
        client.onClosed(nodes.nowMs() - 2 * LoopStalls.MIN_MS);
        closeDuringAStall();

        assertThat(nodes.number(nodes.submit(2, INCREMENT.of(client)))).isEqualTo(1);
    }

    @Test
    void clientThatConnectsAfterTheStallIsServed() {
        closeDuringAStall();
        nodes.run(10);
        var later = new Presence(loop, nodes.nowMs(), () -> true);

        assertThat(nodes.number(nodes.submit(2, INCREMENT.of(later)))).isEqualTo(1);
    }

    @Test
    void closeIsRememberedForAWriteThatBeginsMuchLater() {
        closeDuringAStall();
        client.onClosed(nodes.nowMs());
        for (int tick = 0; tick < 50; tick++) {
            nodes.run(100);
            loop.onTick(nodes.nowMs());
        }

        assertNotApplied(nodes.submit(2, INCREMENT.of(client)));
    }
}
