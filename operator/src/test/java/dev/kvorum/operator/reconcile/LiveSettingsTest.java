package dev.kvorum.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.desired.NodeConfigMap;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests changes of the settings that nodes accept without a restart, such as timeouts and the durability of writes. */
class LiveSettingsTest {

    private static final List<String> PODS = List.of("demo-zone-a-0", "demo-zone-b-0", "demo-zone-c-0");

    private final Ground ground = Ground.ofThree().runUntilIdle();

    LiveSettingsTest() {
        ground.nodes.takeLive("requestTimeoutMs", "durability");
        ground.runUntilIdle();
    }

    @Test
    void timeoutsAndDurabilityReachEveryNodeAndRestartNone() {
        List<String> before = ground.podUids();

        ground.change("config: {requestTimeoutMs: 500}\nreplication: {factor: 3, durability: os}");
        ground.passOnce();
        assertThat(ground.condition(ConditionType.READY).reason()).isEqualTo("SpecWaits");
        ground.runUntilIdle();

        assertThat(ground.podUids()).isEqualTo(before);
        assertThat(held("requestTimeoutMs")).containsOnly("500");
        assertThat(held("durability")).containsOnly("os");
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).status()).isEqualTo("False");
        assertThat(files()).contains("requestTimeoutMs: 500\n").contains("durability: os\n");
    }

    @Test
    void aSettingThatLeavesTheSpecGetsItsDefault() {
        ground.apply("config: {requestTimeoutMs: 500}");

        ground.apply("config: {}");

        assertThat(held("requestTimeoutMs")).containsOnlyNulls();
        assertThat(files()).doesNotContain("requestTimeoutMs");
    }

    /**
     * A value that running nodes refuse must not reach the settings file in the ConfigMap. Otherwise a restarted node
     * would exit at once.
     */
    @Test
    void aValueThatNodesRefuseIsNamedAndKeptFromThoseThatStart() {
        ground.change("config: {requestTimeoutMs: 0}");
        // Nodes refuse a timeout of 0 and the operator keeps resending it, so runUntilIdle() would fail here.
        ground.passOnce();
        ground.passOnce();

        ground.assertCondition(ConditionType.DEGRADED, "SettingRefused", "requestTimeoutMs is \"0\"");
        assertThat(files()).doesNotContain("requestTimeoutMs");
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("False");
    }

    @Test
    void anotherSettingStillRestartsNodesAndTakesTheTimeoutAlong() {
        List<String> before = ground.podUids();

        ground.apply("config: {requestTimeoutMs: 500, respPipelineDepth: 64}");

        assertThat(ground.podUids()).hasSize(3).doesNotContainAnyElementsOf(before);
        assertThat(held("requestTimeoutMs")).containsOnly("500");
        assertThat(files()).contains("requestTimeoutMs: 500\n").contains("respPipelineDepth: 64\n");
    }

    private List<@Nullable String> held(String name) {
        Stream<@Nullable String> values = PODS.stream().map(pod -> ground.nodes.setting(ground.address(pod), name));
        return values.toList();
    }

    /** The text of all the nodes' settings files in the ConfigMap, concatenated. */
    private String files() {
        StringBuilder files = new StringBuilder();
        ground.api
                .all(ConfigMap.class)
                .forEach(map -> map.getData().forEach((key, text) -> {
                    if (NodeConfigMap.isFile(key)) {
                        files.append(text);
                    }
                }));
        return files.toString();
    }
}
