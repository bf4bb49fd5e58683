package dev.kvorum.core.lane.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the clocks of a few nodes that probe each other ten times a second. */
class ClocksTest {

    private static final long BEGUN_MS = 1_767_225_600_000L;
    private static final long YEAR_MS = 365 * 86_400_000L;

    private final List<Node> nodes = new ArrayList<>();
    private long elapsedMs;

    private final class Node {
        final NodeId id = new NodeId(nodes.size(), 0, nodes.size());
        Clocks clocks = new Clocks();
        long errorMs;
        long suspendedMs;
        boolean isCutOff;

        /** Whether it answers a probe with only one time, as below feature level 23. */
        boolean isOld;

        void start() {
            clocks = new Clocks();
            takeRing();
            tick();
        }

        void takeRing() {
            List<NodeId> ring = nodes.stream().map(node -> node.id).toList();
            clocks.onRing(nowMs(), ring.size(), ring::contains);
        }

        void tick() {
            clocks.onTick(nowMs(), wallMs());
        }

        void probe(Node peer) {
            peer.clocks.onProbe(id, peer.nowMs(), clocks.ownMs(nowMs()));
            long wallMs = peer.clocks.answerMs(peer.nowMs());
            clocks.onAnswer(peer.id, nowMs(), nowMs(), wallMs, peer.isOld ? 0 : peer.clocks.clusterMs(peer.nowMs()));
        }

        long nowMs() {
            return elapsedMs - suspendedMs;
        }

        long wallMs() {
            return BEGUN_MS + elapsedMs + errorMs;
        }

        long offByMs() {
            return clocks.clusterMs(nowMs()) - BEGUN_MS - elapsedMs;
        }
    }

    @Test
    void clusterGoesByTheMedianAndFollowsItInBothDirections() {
        start(0, -1_000, 3_000);
        assertAllOffBy(0);
        nodes.get(1).errorMs = 45_000;
        run(200);
        assertAllOffBy(3_000);
        nodes.get(2).errorMs = -45_000;
        run(200);
        assertAllOffBy(0);
    }

    @ParameterizedTest
    @ValueSource(longs = {YEAR_MS, -YEAR_MS, 61_000, -61_000, 45_000, -45_000, 1_500})
    void jumpOfOneClockChangesNothingAtAnyMoment(long byMs) {
        start(0, 0, 0);
        nodes.getFirst().errorMs = byMs;
        nodes.getFirst().tick();
        assertAllOffBy(0);
        for (int step = 0; step < 300; step++) {
            run(100);
            assertAllOffBy(0);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {YEAR_MS, -YEAR_MS, 45_000, -45_000})
    void nodeThatStartsWithAWrongClockHoldsRequestsUntilItHasTheTimeOfItsPeers(long byMs) {
        start(0, 0, 0);
        Node wrong = restart(0, byMs);
        assertThat(wrong.clocks.isInDoubt(wrong.nowMs())).isTrue();
        run(100);
        assertThat(wrong.clocks.isInDoubt(wrong.nowMs())).isFalse();
        assertAllOffBy(0);
    }

    @ParameterizedTest
    @ValueSource(longs = {YEAR_MS, -YEAR_MS, 45_000, -45_000})
    void onePeerThatIsSureSufficesForANodeThatStarts(long byMs) {
        start(0, 0, 0);
        nodes.get(2).isCutOff = true;
        Node wrong = restart(0, byMs);
        run(Clocks.DOUBT_MS + 200);
        assertThat(wrong.clocks.isSure()).isTrue();
        assertAllOffBy(0);
    }

    @Test
    void halfOfTheClocksMoveNothingAndAllNodesKeepOneTime() {
        start(0, 0, 0, 0);
        nodes.get(0).errorMs = 30_000;
        nodes.get(1).errorMs = 30_000;
        run(5_000);
        assertAllOffBy(0);

        nodes.get(3).isCutOff = true;
        nodes.get(2).errorMs = 30_000;
        run(3_000);
        nodes.get(2).errorMs = 0;
        nodes.get(3).isCutOff = false;
        run(300);
        assertAllOffBy(30_000);
    }

    @Test
    void nodeThatKeptAWrongTimeWhileCutOffPassesItOnToNobody() {
        start(45_000, 45_000, 45_000);
        nodes.get(2).isCutOff = true;
        nodes.forEach(node -> node.errorMs = 0);
        run(5_000);
        nodes.get(2).isCutOff = false;

        nodes.getFirst().probe(nodes.get(2));
        assertThat(nodes.getFirst().offByMs()).isZero();
        run(200);
        assertAllOffBy(0);
    }

    @ParameterizedTest
    @ValueSource(longs = {-YEAR_MS, 45_000, -45_000})
    void peerWithAWrongClockPassesOnTheTimeOfTheCluster(long byMs) {
        start(0, 0, 0);
        nodes.get(1).errorMs = byMs;
        run(20_000);
        nodes.get(2).isCutOff = true;
        restart(0, 0);
        run(20_000);
        assertAllOffBy(0);
    }

    @ParameterizedTest
    @ValueSource(longs = {45_000, -45_000})
    void oldNodeWithAWrongClockDoesNotMisleadANodeThatStarts(long byMs) {
        start(0, 0, 0);
        nodes.get(1).isOld = true;
        nodes.get(1).errorMs = byMs;
        nodes.get(1).tick();
        Node started = restart(0, 0);
        started.probe(nodes.get(1));
        assertThat(started.clocks.isInDoubt(started.nowMs())).isTrue();
        started.probe(nodes.get(2));
        assertThat(started.offByMs()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5})
    void clocksThatAreAllSetTogetherAreFollowedAfterTenSeconds(int count) {
        start(new long[count]);
        long formerMs = 0;
        for (long errorMs : new long[] {YEAR_MS, -YEAR_MS, 0}) {
            nodes.forEach(node -> node.errorMs = errorMs);
            run(9_900);
            assertAllOffBy(formerMs);
            run(400);
            assertAllOffBy(errorMs);
            formerMs = errorMs;
        }
    }

    @Test
    void twoNodesKeepTheirTimeThroughAJumpAndARestartOfOne() {
        start(0, 0);
        nodes.getFirst().errorMs = -YEAR_MS;
        run(30_000);
        assertAllOffBy(0);
        restart(0, -YEAR_MS);
        run(30_000);
        assertAllOffBy(0);
    }

    @Test
    void nodesThatStartTogetherWithoutAMajorityAgreeOnTheMedian() {
        start(YEAR_MS, 0);
        assertAllOffBy(0);
        nodes.clear();
        start(YEAR_MS, 0, -YEAR_MS);
        assertAllOffBy(0);
        assertThat(nodes).allMatch(node -> node.clocks.isSure());
    }

    @Test
    void nodeThatMeetsNobodyServesByItsOwnClockButIsNotSure() {
        start(0, 0, 0);
        Node alone = restart(0, 0);
        alone.isCutOff = true;
        run(Clocks.DOUBT_MS);
        assertThat(alone.clocks.isInDoubt(alone.nowMs())).isFalse();
        assertThat(alone.clocks.isSure()).isFalse();
        assertThat(alone.offByMs()).isZero();
    }

    @Test
    void nodeWhoseMonotonicClockStoodStillCatchesUpAtOnce() {
        start(0, 0, 0);
        run(20_000);
        elapsedMs += 3_600_000;
        nodes.getFirst().suspendedMs = 3_600_000;
        run(100);
        assertAllOffBy(0);
    }

    @ParameterizedTest
    @ValueSource(longs = {50_000, 500_000})
    void answersThatWaitedThroughAPauseDoNotTakeTheTimeBack(long pauseMs) {
        start(0, 0, 0);
        Node paused = nodes.getFirst();
        paused.errorMs = YEAR_MS;
        run(20_000);
        long answeredMs = BEGUN_MS + elapsedMs;
        long askedMs = paused.nowMs();
        elapsedMs += pauseMs;
        paused.clocks.onAnswer(nodes.get(1).id, askedMs, paused.nowMs(), answeredMs, answeredMs);
        paused.clocks.onAnswer(nodes.get(2).id, askedMs, paused.nowMs(), answeredMs, answeredMs);
        paused.tick();
        assertThat(paused.offByMs()).isZero();
    }

    private void start(long... errorsMs) {
        for (long errorMs : errorsMs) {
            nodes.add(new Node());
            nodes.getLast().errorMs = errorMs;
        }
        nodes.forEach(Node::start);
        run(200);
    }

    private Node restart(int number, long errorMs) {
        Node node = nodes.get(number);
        node.errorMs = errorMs;
        node.start();
        return node;
    }

    private void run(int ms) {
        for (int passed = 0; passed < ms; passed += 100) {
            elapsedMs += 100;
            nodes.forEach(Node::tick);
            List<Node> linked = nodes.stream().filter(node -> !node.isCutOff).toList();
            linked.forEach(node ->
                    linked.stream().filter(peer -> !peer.id.equals(node.id)).forEach(node::probe));
        }
    }

    private void assertAllOffBy(long ms) {
        assertThat(nodes.stream().map(Node::offByMs)).containsOnly(ms);
    }
}
