package dev.kvorum.operator.autoscale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.spec.Autoscaling.Targets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the autoscaler's decisions while nodes are silent or refuse requests. */
class FailuresTest {

    private static final Targets CPU = new Targets(null, 50, null, null);

    @Test
    void growsWhenTheNodesThatAnswerAreAboveTheirTarget() {
        for (Targets targets : List.of(Scaled.OPS, CPU)) {
            Scaled cluster = new Scaled(3, targets, 60, 600);
            cluster.run(900, 1500);
            cluster.missing = 1;
            assertThat(cluster.run(900, 1500).silent()).containsExactly("n2");
            assertThat(cluster.sizes).isEmpty();

            assertThat(cluster.run(70, 2400).message()).contains("High", "2400 ops/s", "1 not responding");
            assertThat(cluster.sizes).containsExactly(6);
        }
    }

    @Test
    void nodeThatAnswersButDoesNotServeCarriesNoLoad() {
        Scaled cluster = new Scaled(3, Scaled.OPS, 60, 600);
        assertThat(cluster.run(900, 2400).replicas()).isEqualTo(3);
        cluster.down = List.of("n0", "n1", "n2");
        assertThat(cluster.run(900, 2400).replicas()).as("without a leader").isEqualTo(3);
        cluster.down = List.of("n1");
        assertThat(cluster.run(80, 2400).replicas()).isEqualTo(6);
    }

    @Test
    void lastNodeThatAnswersIsNotTakenForIdleWhenTheLeaderIsGone() {
        Scaled cluster = new Scaled(3, Scaled.OPS, 60, 600);
        Silence silence = new Silence();
        silence.fill(cluster.sample(2400), cluster.policy);
        cluster.missing = 2;
        cluster.down = List.of("n0", "n1", "n2");

        assertThat(silence.fill(cluster.sample(2400), cluster.policy).trafficExtrapolation())
                .isOne();
    }

    @Test
    void newOperatorMeasuresCpuWhileAResizeWaitsForASilentNode() {
        Scaled cluster = new Scaled(3, CPU, 10, 3600);
        cluster.resizeMs = 9_000_000;
        cluster.missing = 1;
        cluster.run(200, 2400);
        cluster.autoscaler = new Autoscaler();
        cluster.run(200, 6000);
        assertThat(cluster.sizes).containsExactly(6, 9);
    }

    @Test
    void scaleDownIsWithdrawnWhenANodeFallsSilent() {
        Scaled cluster = new Scaled(6, Scaled.OPS, 10, 20);
        cluster.resizeMs = 900_000;
        cluster.run(100, 100);
        cluster.missing = 1;
        cluster.repairing = true;
        assertThat(cluster.run(100, 100).replicas()).as("in a planned restart").isEqualTo(3);
        cluster.repairing = false;
        cluster.run(3600, 100);
        assertThat(cluster.sizes).containsExactly(3, 6);
    }

    @Test
    void postponedNodesCarryNoLoad() {
        Scaled cluster = new Scaled(6, Scaled.OPS, 10, 20);
        cluster.missing = 1;
        assertThat(cluster.run(100, 4200).reason()).isEqualTo(Cause.NODE_SILENT);
        cluster.postponed = 1;
        assertThat(cluster.run(30, 4200).replicas()).isEqualTo(9);
    }

    @Test
    void neverShrinksWhileANodeIsSilentNotEvenToItsMaximum() {
        Scaled cluster = new Scaled(36, Scaled.OPS, 10, 20);
        cluster.missing = 1;
        assertThat(cluster.run(3600, 0).reason()).isEqualTo(Cause.NODE_SILENT);
        assertThat(cluster.sizes).isEmpty();

        cluster.missing = 0;
        cluster.run(20, 0);
        assertThat(cluster.sizes).containsExactly(30);
    }

    @Test
    void neverShrinksWhileANodeAnswersButDoesNotServeNorRightAfterwards() {
        Scaled cluster = new Scaled(6, Scaled.OPS, 60, 600);
        cluster.down = List.of("n1");
        assertThat(cluster.run(3600, 100).reason()).isEqualTo(Cause.NODE_DOWN);
        cluster.down = List.of();
        cluster.run(30, 100);
        assertThat(cluster.sizes).isEmpty();

        cluster.run(20, 100);
        assertThat(cluster.sizes).containsExactly(3);
    }

    @Test
    void orderThatIsHeldUpDuringARepairStandsUntilTheLoadFalls() {
        Scaled cluster = new Scaled(3, Scaled.OPS, 10, 20);
        cluster.repairing = true;
        cluster.run(60, 4000);
        assertThat(cluster.sizes).containsExactly(6);

        for (int sample = 0; sample < 10; sample++) {
            cluster.ignoreDecision(3);
            assertThat(cluster.step(4000).replicas()).isEqualTo(6);
        }
        cluster.ignoreDecision(3);
        assertThat(cluster.step(100).replicas()).isEqualTo(3);
    }

    @Test
    void clientsOfARestartingNodeCountOnce() {
        Scaled cluster = new Scaled(3, Scaled.OPS, 10, 3600);
        cluster.repairing = true;
        cluster.run(600, 2400);

        for (int sample = 0; sample < 10; sample++) {
            cluster.nowMs += cluster.policy.sampleEveryMs();
            var half = new NodeLoad(cluster.nowMs, 0, 1200, 0, 1200, 1, 0, 0, Map.of());
            var moved = Map.of("n1", half, "n2", half);
            Decision decision = cluster.autoscaler.decide(
                    cluster.nowMs,
                    new Sample(cluster.nowMs, 3, Activity.REPAIRING, moved, List.of("n0"), 0, List.of("n0")),
                    cluster.policy);
            assertThat(decision.inputs().ops()).isEqualTo(2400);
            assertThat(decision.replicas()).isEqualTo(3);
        }
    }

    @Test
    void nodeThatKeepsFailingCausesNoChange() {
        Scaled cluster = new Scaled(6, Scaled.OPS, 60, 3600);
        for (int minute = 0; minute < 300; minute++) {
            cluster.missing = minute % 3 == 0 ? 1 : 0;
            cluster.run(60, 1000);
        }
        assertThat(cluster.sizes).isEmpty();
    }

    @Test
    void minorityDecidesNothing() {
        Scaled cluster = new Scaled(6, Scaled.OPS, 10, 20);
        cluster.missing = 3;
        Decision decision = cluster.run(100, 20_000);
        assertThat(decision.reason()).isEqualTo(Cause.NODE_SILENT);
        assertThat(decision.silent()).containsExactly("n3", "n4", "n5");
        assertThat(cluster.sizes).isEmpty();
    }

    @Test
    void saturatedNodeThatMissesMostSamplesCountsWithItsLastAnswer() {
        Scaled cluster = new Scaled(3, Scaled.OPS, 60, 600);
        for (int sample = 0; sample < 8; sample++) {
            cluster.isFirstLate = sample % 3 != 0;
            assertThat(cluster.step(4000).silent()).isEmpty();
        }
        assertThat(cluster.sizes).containsExactly(6);
    }

    @Test
    void restartsAddNodesOnlyIfTheWholeClusterIsTooSmall() {
        Scaled cluster = new Scaled(3, Scaled.OPS, 10, 20);
        cluster.repairing = true;
        cluster.missing = 1;
        Decision decision = cluster.run(300, 2500);
        assertThat(decision.reason()).isEqualTo(Cause.REPAIRING);
        assertThat(decision.silent()).isEmpty();

        cluster.run(20, 4000);
        assertThat(cluster.sizes).containsExactly(6);
    }

    @Test
    void resizeThatWaitsForASilentNodeIsRaisedAgainAndNotTimed() {
        Scaled cluster = new Scaled(3, Scaled.OPS, 10, 3600);
        cluster.resizeMs = 900_000;
        cluster.missing = 1;
        cluster.run(200, 3000);
        cluster.run(200, 6000);
        assertThat(cluster.run(2000, 9000).inputs().leadSeconds()).isEqualTo(300);
        assertThat(cluster.sizes).startsWith(6, 9, 12);
    }

    @Test
    void refusedRequestsCountAsTheCpuThatTheyWouldNeedUpToTwiceTheMeasuredOne() {
        for (int refused : new int[] {0, 3000, 6000, 500_000}) {
            Scaled cluster = new Scaled(3, CPU, 60, 600);
            cluster.run(900, 2000);
            cluster.unserved = refused;
            Decision decision = cluster.run(70, 6000 + refused);
            assertThat(decision.replicas()).isEqualTo(refused == 0 ? 9 : refused == 3000 ? 12 : 15);
        }
    }

    @Test
    void longestDecisionFitsIntoTheStatus() {
        var inputs = new Inputs(5e6, 200, 100, 2500, 1L << 30, 16_383, 512, 512, 7200);
        assertThat(new Decision(512, Cause.NO_RELIEF, inputs, List.of("n0"), 1, true).messageAt("2026-01-01T00:00:00Z"))
                .startsWith("NoRelief")
                .hasSize(256);
    }

    @Test
    void clusterWhoseRequestsAllTimeOutGrows() {
        Scaled cluster = new Scaled(3, CPU, 60, 600);
        cluster.run(900, 2000);
        cluster.backgroundCores = 1;
        cluster.unserved = 7000;
        assertThat(cluster.run(70, 7000).reason()).isEqualTo(Cause.CPU_HIGH);
    }
}
