package dev.kvorum.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the operator refuses an invalid spec, and still maintains the running cluster. */
@Tag("slow")
class RefusedSpecTest {

    private static final String BAD_AFFINITY =
            "pod: {affinity: {nodeAffinity:" + " {requiredDuringSchedulingIgnoredDuringExecution: [{key: a}]}}}";

    private static final String BAD_CHANGES = """
            resources: {requests: {memory: 2Gi}, limits: {memory: 256Mi}}
            resources: {requests: {memory: much}}
            replicas: 1
            zones: []
            zones: [{name: zone-a}, {name: zone-a}, {name: zone-c}]
            zones: [{name: Zone_A}, {name: zone-b}, {name: zone-c}]
            shards: 17
            replication: {factor: 3, read: most, write: 9}
            buckets: [{name: a}, {name: a}]
            buckets: [{name: default, write: one, conflict: lww}]
            storage: {size: 10 GB}
            config: {dataDir: /tmp}
            clients: {from: [{ipBlock: {cidr: everywhere}}]}
            rebalance: {bytesPerSecondPerNode: fast}
            replaceAfter: soon
            pod: {labels: {app.kubernetes.io/name: shop}}
            """ + BAD_AFFINITY;

    private Ground ground = Ground.ofThree().runUntilIdle();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = BAD_CHANGES)
    void whatRunsIsRepairedAndOnlyTheChangeIsRefused(String change) {
        List<String> before = ground.running();

        ground.apply(change);
        ground.api.delete(Service.class, "demo-kv");
        ground.api.delete(StatefulSet.class, "demo-zone-b");
        ground.runUntilIdle();

        assertThat(ground.api.has(Service.class, "demo-kv")).isTrue();
        assertThat(ground.condition(ConditionType.READY).reason()).isEqualTo("SpecWaits");
        ground.assertCondition(ConditionType.DEGRADED, "InvalidSpec", "keeps the previous configuration: ");
        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).reason()).isEqualTo("InvalidSpec");
        assertThat(ground.running()).filteredOn(set -> !set.contains("zone-b")).isSubsetOf(before);
    }

    @Test
    void correctedSpecIsTakenUpAgain() {
        ground.apply("service: {type: NodePort}\nresources: {requests: {memory: much}}");
        assertThat(ground.api.get(Service.class, "demo-kv").getSpec().getType()).isEqualTo("ClusterIP");

        ground.apply("resources: {}");

        assertThat(ground.api.get(Service.class, "demo-kv").getSpec().getType()).isEqualTo("NodePort");
        assertThat(ground.condition(ConditionType.DEGRADED).status()).isEqualTo("False");
    }

    /**
     * The spec is invalid and no valid one is stored. This happens when a newer operator with stricter rules replaces
     * one that did not store the last valid spec.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "resources: {requests: {memory: 2Gi}, limits: {memory: 256Mi}}",
                "zones: [{name: zone-a}, {name: zone-a}, {name: zone-c}]",
                "replication: {factor: 3, read: most, write: 9}",
                "buckets: [{name: a}, {name: a}]",
                "shards: 17",
                "replicas: 1",
                "storage: {size: 10 GB}",
                "clients: {from: [{ipBlock: {cidr: everywhere}}]}",
                BAD_AFFINITY
            })
    void specThatBrokeNoRuleBeforeTheOperatorWasUpdatedStopsNoRepair(String change) {
        ground.api.edit(ConfigMap.class, "demo-config", map -> map.getData().remove("accepted.json"));
        ground.change(change);
        ground.api.delete(Service.class, "demo-kv");

        ground.runUntilIdle();

        assertThat(ground.api.has(Service.class, "demo-kv")).isTrue();
        assertThat(ground.condition(ConditionType.DEGRADED).reason()).isEqualTo("InvalidSpec");
    }

    /**
     * The KVCluster was deleted with all its objects except the volumes, and is applied again with an invalid spec. No
     * valid spec is left to fall back on, so the operator must create nothing.
     */
    @Test
    void nothingIsMadeFromABadSpecOverKeptVolumes() {
        ground.deleteCluster();

        ground.ask("uid-second", "replicas: 1\nzones: [{name: zone-a}, {name: zone-b}, {name: zone-c}]\n");
        ground.runUntilIdle();

        assertThat(ground.condition(ConditionType.DEGRADED).reason()).isEqualTo("InvalidSpec");
        assertThat(ground.api.all(StatefulSet.class)).isEmpty();
    }

    @Test
    void brokenNodeIsStillNamedBesideARefusedSpec() {
        ground.apply("resources: {requests: {memory: much}}");

        ground.end("demo-zone-a-0");
        ground.runUntilIdle();

        assertThat(ground.message(ConditionType.DEGRADED)).contains("demo-zone-a-0", "memory much");
    }

    @ParameterizedTest
    @ValueSource(strings = {BAD_AFFINITY, "resources: {requests: {memory: much}}", "zones: []"})
    void newClusterWithABadSpecIsToldSo(String field) {
        ground = Ground.of("replicas: 3\nzones: [{name: zone-a}, {name: zone-b}, {name: zone-c}]\n");

        ground.apply(field);

        assertThat(ground.condition(ConditionType.DEGRADED).reason()).isEqualTo("InvalidSpec");
        assertThat(ground.api.all(StatefulSet.class)).isEmpty();
    }
}
