package dev.kvorum.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.operator.desired.ZoneSettings;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which CPU architecture the nodes' pods ask for, and that an update of the operator restarts none of them. */
class ArchitectureTest {

    private static final String PRESENT = "kvorum/kv-node:0.1.0";
    private static final String NEXT = "kvorum/kv-node:0.2.0";
    private static final String RESTART = "pod: {annotations: {restarted: today}}";
    private static final String ANY = "any";

    private final Ground ground = Ground.ofThree();

    ArchitectureTest() {
        ground.updateOperator(PRESENT, "arm64");
    }

    @Test
    void podsAskForTheArchitectureBesideWhatTheSpecAsksFor() {
        ground.apply("""
                zones:
                - {name: zone-a}
                - {name: zone-b, nodeSelector: {}}
                - {name: zone-c, nodeSelector: {kubernetes.io/arch: amd64}}
                """);

        assertThat(asked()).containsExactly("arm64", "arm64", "amd64");
        assertThat(ground.api.get(Pod.class, "demo-zone-a-0").getSpec().getNodeSelector())
                .containsEntry("topology.kubernetes.io/zone", "zone-a");
    }

    @Test
    void nothingIsKnownOfAnotherImage() {
        ground.runUntilIdle().apply("image: example.org/own:1");
        assertThat(asked()).containsOnly(ANY);

        ground.apply("image: " + PRESENT);
        assertThat(asked()).containsOnly("arm64");
    }

    @Test
    void runningPodsGetTheArchitectureWithTheirNextRestart() {
        ground.updateOperator(PRESENT);
        List<String> before = ground.runUntilIdle().podUids();

        ground.updateOperator(PRESENT, "amd64");
        assertThat(ground.runUntilIdle().podUids()).isEqualTo(before);
        assertThat(ground.message(ConditionType.UPDATE_AVAILABLE)).contains("CPU architecture");

        ground.apply(RESTART);
        assertThat(asked()).containsOnly("amd64");
    }

    @Test
    void theArchitectureStaysAsLongAsTheImage() {
        List<String> before = ground.runUntilIdle().podUids();

        ground.updateOperator(NEXT);
        assertThat(ground.runUntilIdle().podUids()).isEqualTo(before);
        assertThat(asked()).containsOnly("arm64");

        ground.apply("image: " + NEXT);
        assertThat(asked()).containsOnly(ANY);
    }

    @Test
    void aNamedImageKeepsItsArchitectureUnderALaterOperator() {
        ground.apply("image: " + PRESENT).updateOperator(NEXT, "amd64");
        assertThat(ground.runUntilIdle()
                        .condition(ConditionType.UPDATE_AVAILABLE)
                        .status())
                .isEqualTo("False");

        ground.apply(RESTART);
        assertThat(asked()).containsOnly("arm64");
    }

    @Test
    void eitherCopyOfTheSettingsKeepsIt() {
        List<String> before = ground.runUntilIdle().podUids();
        ground.updateOperator(NEXT);

        ground.api.delete(ConfigMap.class, "demo-config");
        assertThat(ground.runUntilIdle().podUids()).isEqualTo(before);
        ground.api.delete(StatefulSet.class, "demo-zone-a");
        ground.runUntilIdle();

        assertThat(asked()).containsOnly("arm64");
    }

    @Test
    void releasedOperatorsFindNoUnknownFieldInTheSettings() {
        StatefulSet set = ground.runUntilIdle().api.get(StatefulSet.class, "demo-zone-a");

        assertThat(set.getMetadata().getAnnotations().get(ZoneSettings.KEY)).doesNotContain("architecture");
    }

    @Test
    void podsWithoutAHostNameItAndAreFreedWhenTheOperatorDropsIt() {
        String[] pods = {"demo-zone-a-0", "demo-zone-b-0", "demo-zone-c-0"};
        ground.keepPending(pods);
        ground.runUntilIdle().runAfter(Duration.ofMinutes(10));
        assertThat(ground.message(ConditionType.AVAILABLE)).contains("kubernetes.io/arch=arm64");

        ground.updateOperator(PRESENT);
        ground.runUntilIdle();

        assertThat(asked()).containsOnly(ANY);
    }

    @Test
    void anUnknownArchitectureIsRefused() {
        assertThatThrownBy(() -> ground.updateOperator(PRESENT, "x86_64"))
                .hasMessageContainingAll("KVORUM_OPERATOR_NODE_ARCHITECTURE", "x86_64", "amd64");
    }

    private List<String> asked() {
        return Stream.of("a", "b", "c")
                .map(zone -> ground.api.get(Pod.class, "demo-zone-" + zone + "-0"))
                .map(pod -> pod.getSpec().getNodeSelector().getOrDefault("kubernetes.io/arch", ANY))
                .toList();
    }
}
