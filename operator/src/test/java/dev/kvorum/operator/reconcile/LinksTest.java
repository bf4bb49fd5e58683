package dev.kvorum.operator.reconcile;

import static dev.kvorum.operator.fake.FakeLinks.CLOSED;
import static dev.kvorum.operator.fake.FakeLinks.FIRST_RELEASE;
import static dev.kvorum.operator.fake.FakeLinks.SECOND_RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the status and the rolling update while nodes run that cannot replicate with each other. */
@Tag("slow")
class LinksTest {

    private static final String PRESENT = "kvorum/kv-node:present";
    private static final Duration GRACE = Duration.ofSeconds(30);
    private static final String A = "demo-zone-a-0";
    private static final String B = "demo-zone-b-0";
    private static final String C = "demo-zone-c-0";

    @ParameterizedTest
    @ValueSource(strings = {PRESENT, SECOND_RELEASE})
    void aNodeBesideTheFirstReleaseIsNamedAndCountsAsNoReplica(String image) {
        Ground ground = running(3, FIRST_RELEASE);

        ground.api.edit(
                Pod.class, A, pod -> pod.getSpec().getContainers().getFirst().setImage(image));
        ground.runUntilIdle().runAfter(GRACE);

        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("False");
        assertThat(ground.condition(ConditionType.AVAILABLE).status()).isEqualTo("True");
        ground.assertCondition(
                ConditionType.DEGRADED,
                "CannotReplicate",
                A + " (0.1.0) cannot replicate with " + B + " (0.1.0, first release), " + C);

        ground.end(B);
        ground.nodes.loseLeaders();
        ground.runUntilIdle().runAfter(Duration.ofSeconds(10));

        assertThat(ground.condition(ConditionType.AVAILABLE).status()).isEqualTo("False");
        assertThat(ground.message(ConditionType.DEGRADED))
                .contains("no metadata leader")
                .doesNotContain("reads and writes continue");
    }

    @ParameterizedTest
    @CsvSource({
        "3," + FIRST_RELEASE + "," + PRESENT,
        "6," + FIRST_RELEASE + "," + PRESENT,
        "6," + PRESENT + "," + FIRST_RELEASE
    })
    void anUpdateAcrossTheFirstReleaseFinishesOneNodeAtATime(int nodes, String from, String to) {
        // A cluster that is founded on present nodes uses a peer key from the start, and cannot go back.
        Ground ground = running(nodes, FIRST_RELEASE);
        ground.apply("image: " + from);

        ground.change("image: " + to);
        for (int pass = 0; pass < 60; pass++) {
            ground.passOnce();
            assertThat(ground.images()).hasSizeGreaterThanOrEqualTo(nodes - 1);
            ground.stopPods();
        }

        assertThat(ground.images()).hasSize(nodes).containsOnly(to);
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
    }

    @Test
    void aTemplateWhoseNodeGetsNoLinkStopsAtOneNodeAndCanBeTakenBack() {
        Ground ground = running(3, PRESENT);

        ground.apply("image: " + CLOSED).runAfter(GRACE);

        assertThat(ground.images()).containsExactlyInAnyOrder(CLOSED, PRESENT, PRESENT);
        assertThat(ground.message(ConditionType.DEGRADED)).contains(A, "peer port");

        ground.apply("image: " + PRESENT);

        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
    }

    @Test
    void theOnlyNodeThatReachesBothOthersIsNotRestarted() {
        Ground ground = running(3, PRESENT);
        ground.nodes.links.cut(ground.address(B), ground.address(C));
        String before = ground.api.get(Pod.class, A).getMetadata().getUid();

        ground.apply("image: kvorum/kv-node:next").runAfter(GRACE);

        assertThat(ground.api.get(Pod.class, A).getMetadata().getUid()).isEqualTo(before);
        assertThat(ground.condition(ConditionType.AVAILABLE).status()).isEqualTo("True");
        assertThat(ground.condition(ConditionType.DEGRADED).reason()).isEqualTo("CannotReplicate");
    }

    @Test
    void aLinkThatOpensLateDegradesNothing() {
        Ground ground = running(3, PRESENT);
        ground.nodes.links.cut(ground.address(B), ground.address(C));

        ground.runUntilIdle().runAfter(GRACE.minusSeconds(10));
        assertThat(ground.condition(ConditionType.DEGRADED).status()).isEqualTo("False");

        ground.runAfter(Duration.ofSeconds(10)).restartOperator();
        ground.runUntilIdle().assertCondition(ConditionType.DEGRADED, "CannotReplicate", "peer port");
    }

    @Test
    void aFullNodeTakesNoCopyOfAWrite() {
        Ground ground = running(3, PRESENT);

        ground.nodes.fillDisk(ground.address(A));
        assertThat(ground.runUntilIdle().condition(ConditionType.AVAILABLE).status())
                .isEqualTo("True");

        ground.nodes.fillDisk(ground.address(B));
        assertThat(ground.runUntilIdle().condition(ConditionType.AVAILABLE).status())
                .isEqualTo("False");
        assertThat(ground.message(ConditionType.AVAILABLE))
                .isEqualTo(A + " has a full disk; " + B + " has a full disk");

        assertThat(ground.condition(ConditionType.DEGRADED).status()).isEqualTo("False");
        ground.runAfter(Duration.ofSeconds(10)).restartOperator();
        ground.passOnce();
        ground.assertCondition(ConditionType.DEGRADED, "QuorumMissing", A + " has a full disk");
    }

    private static Ground running(int nodes, String image) {
        return Ground.of(Ground.spec(nodes, image)).runUntilIdle();
    }
}
