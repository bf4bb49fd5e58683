package dev.kvorum.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.fake.FakeRing;
import dev.kvorum.operator.fake.FakeStats;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.node.CopyReport;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the status names the node for which something waits, and the remedy. */
@Tag("slow")
class WaitsTest {

    private static final String SOURCE = "demo-zone-a-0";
    private static final String TARGET = "demo-zone-a-1";
    private static final String OTHER = "demo-zone-c-0";
    private static final String THEN = "2026-01-01T00:00:00Z";

    private final Ground ground = Ground.ofThree().runUntilIdle();
    private final FakeRing ring = ground.ring();

    @ParameterizedTest
    @CsvSource({
        "copying, demo-zone-a-1",
        "copying, demo-zone-c-0",
        "switching, demo-zone-c-0",
        "cancelling, demo-zone-a-1"
    })
    void moveNamesTheNodeThatIsDown(String stage, String down) {
        grow();
        ring.standIn(stage, SOURCE, TARGET, OTHER);
        ground.end(down);

        assertStandsStill("moves wait for " + down, "delete the PVC data-" + down + " and the pod");

        ground.start(down);
        ground.runUntilIdle();
        assertThat(ground.status().ring()).extracting("etaSeconds").isEqualTo(10L);
        assertThat(ground.condition(ConditionType.DEGRADED).status()).isEqualTo("False");
    }

    @Test
    void moveDoesNotWaitForANodeThatHasDoneItsPart() {
        grow();
        ring.standIn("cleaning", SOURCE, TARGET);
        ground.end(TARGET);
        ground.runUntilIdle();

        assertThat(ground.condition(ConditionType.SCALING_LIMITED).status()).isEqualTo("False");
    }

    @Test
    void barrierBeforeTheFirstMoveNamesItsNode() {
        grow();
        ground.end(OTHER);

        assertStandsStill("moves wait for " + OTHER);
    }

    @Test
    void targetWithAFullDiskIsNamedAlsoToARestartThatWaits() {
        grow();
        ring.standIn("copying", SOURCE, TARGET);
        ground.nodes.report(() -> FakeStats.withFreeBytes(400L << 20));
        ground.change("image: other:1");

        assertStandsStill("the disk of " + TARGET + " is full", "Expand the PVC data-" + TARGET);
        assertThat(ground.message(ConditionType.PROGRESSING)).contains("restarting nodes", "the disk of " + TARGET);
    }

    @Test
    void possibleLossIsNamed() {
        grow();
        ring.loseWrites();

        assertStandsStill("accept-loss");
    }

    @Test
    void rebuildNamesTheNodeAtItsBarrier() {
        ring.lack("demo-zone-b-0", OTHER);
        ground.nodes.copy(ground.address("demo-zone-b-0"), new CopyReport(0, 16, 0, 0, 0, null));
        ground.end(OTHER);
        ground.runUntilIdle();

        assertThat(ground.message(ConditionType.DEGRADED))
                .contains("rebuilds wait for " + OTHER, "Bring " + OTHER + " back with its volume")
                .doesNotContain("delete the PVC");
    }

    @Test
    void joinAndRollingRestartNameTheRemedy() {
        ground.end(TARGET);
        ground.apply("replicas: 4");
        assertThat(ground.message(ConditionType.RING_STABLE))
                .contains("describe pod " + TARGET, "lower the number of nodes");

        ground.apply("image: other:1");
        assertThat(ground.message(ConditionType.PROGRESSING)).contains("describe pod " + TARGET);
    }

    @Test
    void retirementNamesTheNodeThatCannotBeDrained() {
        ground.apply("replicas: 4");
        ring.hold();
        ground.apply("replicas: 3");
        ring.finish();
        ground.nodes.stop(ground.address(TARGET));
        ground.passOnce();

        assertThat(ground.message(ConditionType.RING_STABLE))
                .contains(TARGET + " (cannot be drained", "delete its pod");
    }

    @ParameterizedTest
    @CsvSource({"0, 5", "3600, 1"})
    void retirementWaitsUntilServicesKnowThatThePodIsUnready(int kubeletAheadSeconds, int retiredAfterSeconds) {
        drainDownToThreeFrom(4);

        turnUnready(TARGET, ground.now().plusSeconds(kubeletAheadSeconds));

        assertFirstRetirementAfter(retiredAfterSeconds);
    }

    @Test
    void leaversWaitForTheLastThatBecameUnready() {
        drainDownToThreeFrom(5);

        turnUnready(TARGET, ground.now().minusSeconds(60));
        turnUnready("demo-zone-b-1", ground.now().minusSeconds(2));

        assertFirstRetirementAfter(3);
    }

    @Test
    void retirementWaitsUntilServicesKnowThatThePodIsDeleted() {
        drainDownToThreeFrom(4);

        ground.api.edit(Pod.class, TARGET, pod -> {
            pod.getMetadata().setDeletionTimestamp(ground.now().plusSeconds(30).toString());
            pod.getMetadata().setDeletionGracePeriodSeconds(30L);
        });

        assertFirstRetirementAfter(5);
    }

    private void drainDownToThreeFrom(int replicas) {
        ground.apply("replicas: " + replicas);
        ring.hold();
        ground.apply("replicas: 3");
        ring.finish();
        ground.passOnce();
    }

    private void turnUnready(String name, Instant since) {
        ground.api.edit(Pod.class, name, pod -> {
            PodCondition ready = pod.getStatus().getConditions().getFirst();
            ready.setStatus("False");
            ready.setLastTransitionTime(since.toString());
        });
    }

    private void assertFirstRetirementAfter(int seconds) {
        for (int second = 1; second <= seconds; second++) {
            assertThat(ground.events("Normal").map(Event::getReason)).doesNotContain("NodeRetired");
            ground.passOnce();
        }
        assertThat(ground.events("Normal").map(Event::getReason)).contains("NodeRetired");
    }

    @Test
    void nodeThatIsSilentBeforeItsPodTurnsUnreadyIsDown() {
        ground.nodes.stop(ground.address(OTHER));
        ground.passOnce();
        ground.runUntilIdle();

        assertThat(ground.condition(ConditionType.DEGRADED).reason()).isEqualTo("NodeDown");
    }

    @Test
    void nodeThatIsReadyBeforeItsPodIsNotCalledReady() {
        ground.end(OTHER);
        ground.runUntilIdle();
        ground.start(OTHER);
        ground.stopPods();
        ground.api.edit(Pod.class, OTHER, pod -> pod.getStatus().getConditions().clear());
        ground.passOnce();

        assertThat(ground.message(ConditionType.READY)).contains(OTHER, "does not pass the readiness probe");
    }

    @Test
    void deletedPodIsStoppingAndNotCounted() {
        ground.api.edit(Pod.class, OTHER, pod -> pod.getMetadata().setDeletionTimestamp(THEN));
        ground.passOnce();

        assertThat(ground.message(ConditionType.READY)).isEqualTo(OTHER + " is stopping");
        assertThat(ground.status().nodes()).isEqualTo("2/3");
        assertThat(ground.status().phase()).isEqualTo("Degraded");
    }

    @Test
    void claimThatIsDeletedUnderARunningNodeIsNamed() {
        ground.editClaim(OTHER, claim -> claim.getMetadata().setDeletionTimestamp(THEN));
        ground.runUntilIdle();

        assertThat(ground.condition(ConditionType.DEGRADED).reason()).isEqualTo("ClaimDeleted");
        assertThat(ground.message(ConditionType.DEGRADED)).contains("data-" + OTHER);
    }

    @Test
    void restartOnAReplacedVolumeIsPartOfTheRebuildUnlessItLasts() {
        ground.nodes.empty(ground.claimUid(OTHER));
        ground.runOnce();
        ground.nodes.fence(ground.claimUid(OTHER), "becomes node dd28");
        ground.runUntilIdle();
        ground.nodes.stop(ground.address(OTHER));
        ground.runUntilIdle();
        assertThat(ground.condition(ConditionType.DEGRADED).reason()).isEqualTo("Rebuilding");
        assertThat(ground.status().journal()).noneMatch(line -> line.matches(".*Node(Down|Fenced).*"));

        ground.letTimePass(now -> now.plus(Duration.ofMinutes(4)));
        ground.runUntilIdle();
        assertThat(ground.condition(ConditionType.DEGRADED).reason()).isEqualTo("NodeDown");
    }

    private void grow() {
        ring.hold();
        ground.apply("replicas: 4");
    }

    private void assertStandsStill(String... words) {
        ground.runUntilIdle();
        assertThat(ground.message(ConditionType.SCALING_LIMITED)).contains(words);
        assertThat(ground.message(ConditionType.RING_STABLE)).contains(words);
        assertThat(ground.message(ConditionType.DEGRADED)).contains(words);
        assertThat(ground.status().ring()).extracting("etaSeconds").isNull();
    }
}
