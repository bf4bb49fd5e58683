package dev.kvorum.operator.reconcile;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a changed pod template is rolled out zone by zone, one node at a time, and stops if nodes fail. */
@Tag("slow")
class RollingTest {

    private static final String PRESENT = "kvorum/kv-node:0.1.0";
    private static final String NEXT = "kvorum/kv-node:0.2.0";
    private static final String TYPO = "kvorum/kv-node:typo";
    private static final String OF_SIX = Ground.spec(6, PRESENT);

    @Test
    void oneZoneAfterTheOtherAndOneNodeAtATime() {
        Ground ground = Ground.of(OF_SIX).runUntilIdle();
        ground.change("image: " + NEXT);

        List<String> order = new ArrayList<>();
        for (int pass = 0; pass < 60; pass++) {
            ground.passOnce();
            Map<String, String> images = images(ground);
            assertThat(images).hasSizeGreaterThanOrEqualTo(5);
            images.forEach((pod, image) -> {
                if (image.equals(NEXT) && !order.contains(pod)) {
                    order.add(pod);
                }
            });
            ground.stopPods();
        }

        assertThat(order).hasSize(6).isSorted();
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).status()).isEqualTo("False");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "config: {requestTimeoutMs: 500}",
                "resources: {requests: {cpu: 2}}",
                "pod: {priorityClassName: high}",
                "pod: {annotations: {restarted: today}}"
            })
    void whateverNeedsARestartReachesAllNodes(String change) {
        Ground ground = Ground.of(OF_SIX).runUntilIdle();
        List<String> before = ground.podUids();

        ground.apply(change);

        assertThat(ground.podUids()).hasSize(6).doesNotContainAnyElementsOf(before);
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
    }

    @Test
    void aWrongClockIsNamedAndHoldsUpNoRestart() {
        Ground ground = Ground.ofThree().runUntilIdle();
        List<String> before = ground.podUids();
        ground.nodes.setClock(ground.address("demo-zone-c-0"), -45);

        ground.runUntilIdle();
        ground.assertCondition(ConditionType.DEGRADED, "ClocksDiffer", "demo-zone-c-0 is 45 s behind");

        ground.apply("image: " + NEXT);
        ground.runUntilIdle();
        assertThat(ground.podUids()).doesNotContainAnyElementsOf(before);
    }

    @Test
    void aNodeThatIsTooSlowForClientsIsNamedKeepsItsVolumeAndHoldsUpOtherRestarts() {
        Ground ground = Ground.ofThree().runUntilIdle();
        String slow = "demo-zone-c-0";
        String claim = ground.claimUid(slow);
        List<String> healthy = ground.podUids().subList(0, 2);
        ground.nodes.hangDisk(ground.address(slow));

        ground.runUntilIdle().runAfter(Duration.ofHours(2));
        ground.assertCondition(ConditionType.DEGRADED, "NodeSlow", slow + " has stepped back because its disk");
        assertThat(ground.claimUid(slow)).isEqualTo(claim);

        ground.apply("image: " + NEXT);
        assertThat(ground.podUids()).containsAll(healthy);
        ground.assertCondition(ConditionType.PROGRESSING, "Rolling", slow + " has stepped back");
        assertThat(images(ground)).containsEntry(slow, NEXT);

        ground.nodes.slowDisk(ground.address(slow));
        assertThat(images(ground.runUntilIdle()).values()).containsOnly(NEXT);
    }

    @Test
    void readyWaitsForTheSpecAndTheStatusSaysHowFarItIs() {
        Ground ground = Ground.ofThree().runUntilIdle();

        ground.change("image: " + NEXT);
        ground.passOnce();

        assertThat(ground.condition(ConditionType.READY).reason()).isEqualTo("SpecWaits");
        ground.assertCondition(
                ConditionType.PROGRESSING, "Rolling", "0 of 3 nodes are updated", "image " + PRESENT + " → " + NEXT);
        assertThat(ground.condition(ConditionType.DEGRADED).status()).isEqualTo("False");
        assertThat(ground.status().phase()).isEqualTo("Updating");
    }

    /**
     * The condition Ready must stay False for the whole rolling update. That includes the moment when the last zone's
     * template has changed, but its StatefulSet's status does not show it yet.
     */
    @Test
    void readyIsNotTrueBeforeTheLastNodeServesFromTheChangedTemplate() {
        Ground ground = Ground.ofThree().runUntilIdle();
        ground.change("image: " + NEXT);
        int passes = 0;
        do {
            ground.runOnce();
            passes++;
            if (images(ground).containsValue(PRESENT)) {
                assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("False");
            }
        } while (images(ground).containsValue(PRESENT) && passes < 100);
        assertThat(passes).isBetween(3, 99);
    }

    @Test
    void imageThatDoesNotWorkCostsOneNodeUntilItIsMended() {
        Ground ground = Ground.of(OF_SIX).runUntilIdle();
        ground.breakImage(TYPO);

        ground.apply("image: " + TYPO);
        assertThat(images(ground).values()).containsOnlyOnce(TYPO);
        assertThat(ground.message(ConditionType.DEGRADED)).contains("demo-zone-a-0 cannot pull image");

        ground.apply("image: " + NEXT);
        assertThat(images(ground).values()).containsOnly(NEXT);
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
    }

    @Test
    void changeThatIsTakenBackIsUndoneWhereItHadCome() {
        Ground ground = Ground.of(OF_SIX).runUntilIdle();
        ground.breakImage(TYPO);
        ground.apply("image: " + TYPO);
        List<String> untouched = ground.podUids();

        ground.apply("image: " + PRESENT);

        assertThat(images(ground).values()).containsOnly(PRESENT);
        assertThat(untouched).filteredOn(not(ground.podUids()::contains)).hasSize(1);
    }

    @Test
    void noNodeGoesWhileAnotherIsAway() {
        Ground ground = Ground.ofThree().runUntilIdle();
        ground.end("demo-zone-c-0");
        ground.runUntilIdle();
        List<String> before = ground.podUids();

        ground.apply("image: " + NEXT);
        Map<String, String> images = images(ground);
        assertThat(images).containsEntry("demo-zone-a-0", PRESENT).containsEntry("demo-zone-b-0", PRESENT);
        assertThat(ground.podUids()).hasSize(3).containsAnyElementsOf(before);

        ground.start("demo-zone-c-0");
        ground.runUntilIdle();
        assertThat(images(ground).values()).containsOnly(NEXT);
    }

    @Test
    void updateOfTheOperatorRestartsNothingByItself() {
        Ground ground = Ground.ofThree().runUntilIdle();
        List<String> before = ground.podUids();

        ground.updateOperator(NEXT);
        ground.runUntilIdle();
        assertThat(ground.podUids()).isEqualTo(before);
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).reason()).isEqualTo("OperatorChanged");

        ground.apply("config: {requestTimeoutMs: 500}");
        assertThat(images(ground).values()).containsOnly(NEXT);
        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).status()).isEqualTo("False");
    }

    /**
     * Removing {@code spec.image} is a change of the spec, so the nodes restart with the operator's default image. A
     * new default image alone restarts nothing.
     */
    @Test
    void imageThatIsNoLongerNamedIsThatOfTheOperator() {
        Ground ground = Ground.of(OF_SIX).runUntilIdle();
        ground.updateOperator(NEXT);
        ground.runUntilIdle();
        assertThat(images(ground).values()).containsOnly(PRESENT);
        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).status()).isEqualTo("False");

        ground.apply("image: null");

        assertThat(images(ground).values()).containsOnly(NEXT);
    }

    /**
     * {@code kubectl rollout restart} adds an annotation to a StatefulSet's pod template. The operator must then
     * restart the pods of that StatefulSet.
     */
    @Test
    void restartThatAPersonAsksOfAStatefulSetIsDone() {
        Ground ground = Ground.of(OF_SIX).runUntilIdle();
        List<String> before = ground.podUids();

        ground.editTemplate(
                "demo-zone-b",
                pod -> pod.getMetadata()
                        .getAnnotations()
                        .put("kubectl.kubernetes.io/restartedAt", "2026-01-01T00:00:00Z"));
        ground.runUntilIdle();

        assertThat(before).filteredOn(not(ground.podUids()::contains)).hasSize(2);
    }

    /**
     * During a rolling update the old settings file must stay in the ConfigMap. Pods of the old template mount it, and
     * could not restart without it.
     */
    @Test
    void settingsOfNodesThatWaitForTheirTurnStay() {
        Ground ground = Ground.of("""
                replicas: 3
                shards: 16
                zones: [{name: zone-a}]
                """).runUntilIdle();
        Set<String> before = files(ground);

        ground.change("config: {requestTimeoutMs: 500}");
        ground.passOnce();
        ground.runOnce();
        assertThat(files(ground)).containsAll(before).hasSizeGreaterThan(before.size());

        ground.runUntilIdle();
        assertThat(files(ground)).hasSameSizeAs(before).isNotEqualTo(before);
    }

    private static Set<String> files(Ground ground) {
        return ground.api.get(ConfigMap.class, "demo-config").getData().keySet().stream()
                .filter(key -> key.startsWith("kv-node"))
                .collect(Collectors.toSet());
    }

    private static Map<String, String> images(Ground ground) {
        return ground.api
                .all(Pod.class)
                .collect(Collectors.toMap(
                        pod -> pod.getMetadata().getName(),
                        pod -> pod.getSpec().getContainers().getFirst().getImage(),
                        (one, other) -> one,
                        TreeMap::new));
    }
}
