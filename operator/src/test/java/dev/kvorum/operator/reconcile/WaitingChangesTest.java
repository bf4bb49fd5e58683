package dev.kvorum.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests spec changes that this release cannot carry out: the cluster stays as it is, and a condition says so. */
class WaitingChangesTest {

    private Ground ground = Ground.ofThree().runUntilIdle();

    @Test
    void oldNodesKeepTheirNumber() {
        ground.nodes.beOld();
        List<String> before = running(ground);

        ground.apply("replicas: 6");

        assertThat(running(ground)).isEqualTo(before);
        ground.assertCondition(ConditionType.SCALING_LIMITED, "RingChangeUnavailable", "zone-a 2, zone-b 2, zone-c 2");
        ground.assertCondition(ConditionType.READY, "SpecWaits", "zone-a 2, zone-b 2, zone-c 2");

        ground.apply("replicas: 3");
        assertThat(ground.condition(ConditionType.SCALING_LIMITED).status()).isEqualTo("False");
    }

    @Test
    void oldNodesKeepTheirZones() {
        ground.nodes.beOld();
        List<String> before = running(ground);

        ground.apply("zones: [{name: zone-a}, {name: zone-b}, {name: zone-d}]");

        assertThat(running(ground)).isEqualTo(before);
        assertThat(ground.condition(ConditionType.SCALING_LIMITED).reason()).isEqualTo("RingChangeUnavailable");
    }

    @Test
    void sizeMayChangeUntilThereIsData() {
        ground = Ground.ofThree();
        ground.passOnce();

        ground.apply("replicas: 6");

        assertThat(ground.status().nodes()).isEqualTo("6/6");
    }

    @Test
    void writeLevelThatRisesWaits() {
        ground.apply("buckets: [{name: default, read: one, write: all}]");

        ground.assertCondition(
                ConditionType.UPDATE_AVAILABLE,
                "BucketsFixed",
                "default (read quorum, requested one; write quorum, requested all)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"replication: {factor: 3, durability: os}"})
    void whatThisReleaseCannotChangeStays(String change) {
        List<String> before = running(ground);

        ground.apply(change);

        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).reason()).isEqualTo("TemplateChanged");
        assertThat(ground.condition(ConditionType.READY).reason()).isEqualTo("SpecWaits");
        assertThat(running(ground)).isEqualTo(before);
    }

    @Test
    void correctedImageTakesEffectWhileNothingRuns() {
        ground = Ground.of("""
                replicas: 3
                image: kvorum/kv-node:typo
                zones: [{name: zone-a}, {name: zone-b}, {name: zone-c}]
                """);
        ground.breakImage("kvorum/kv-node:typo");
        ground.runUntilIdle();
        assertThat(ground.message(ConditionType.PROGRESSING)).contains("cannot pull image");

        ground.apply("image: kvorum/kv-node:0.1.0");

        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
    }

    @Test
    void pausedOperatorLooksOn() {
        ground.apply("paused: true");

        ground.api.delete(Service.class, "demo-kv");
        ground.runUntilIdle();
        assertThat(ground.api.has(Service.class, "demo-kv")).isFalse();
        assertThat(ground.condition(ConditionType.PAUSED).reason()).isEqualTo("PausedBySpec");

        ground.apply("paused: false");
        assertThat(ground.api.has(Service.class, "demo-kv")).isTrue();
    }

    @Test
    void specThatOnlyAnOldDefinitionLetsThroughIsNotActedOn() {
        ground = Ground.of("""
                replicas: 2
                zones: [{name: zone-a}, {name: zone-b}]
                """).runUntilIdle();

        assertThat(ground.condition(ConditionType.DEGRADED).reason()).isEqualTo("InvalidSpec");
        assertThat(ground.api.all(StatefulSet.class)).isEmpty();
    }

    /**
     * The uid and generation of each pod, StatefulSet and ConfigMap, to show later that none was replaced or got
     * another spec.
     */
    private static List<String> running(Ground ground) {
        return Stream.concat(ground.running().stream(), ground.api.generations(ConfigMap.class))
                .toList();
    }
}
