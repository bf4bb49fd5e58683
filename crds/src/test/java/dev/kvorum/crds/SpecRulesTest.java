package dev.kvorum.crds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.spec.KVClusterSpec;
import dev.kvorum.crds.spec.SpecRules;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the operator's validation of specs. {@code CorpusTest} in module {@code local} checks that the operator and the
 * CRD refuse the same specs.
 */
class SpecRulesTest {

    @Test
    void requestAboveItsLimitIsRefusedWhateverTheirUnits() {
        assertThat(broken("resources: {requests: {memory: 2Gi}, limits: {memory: 1024Mi}}"))
                .singleElement()
                .asString()
                .contains("spec.resources.requests.memory is 2Gi", "1024Mi");
    }

    @Test
    void cpuIsAnyNumberAndNothingElse() {
        assertThat(broken("resources: {requests: {cpu: 0.25}, limits: {cpu: 250m}}"))
                .isEmpty();
        assertThat(broken("resources: {requests: {cpu: 1.75}, limits: {cpu: 1500m}}"))
                .singleElement()
                .asString()
                .contains("spec.resources.requests.cpu is 1.75", "1500m");
        assertThat(broken("resources: {requests: {cpu: true}, limits: {cpu: {}}}"))
                .hasSize(2);
    }

    @Test
    void boundsOfTheDefinitionHoldForSpecsThatCameInThroughAnOlderOne() {
        assertThat(broken("rolling: {maxUnavailable: 65}"))
                .containsExactly("spec.rolling.maxUnavailable is 65; use at most 64");
    }

    @Test
    void pullSecretIsNamedPlainlyOrAsInAPod() {
        assertThat(broken("pod: {imagePullSecrets: [regcred, {name: other}]}")).isEmpty();
        assertThat(broken("pod: {imagePullSecrets: [{name: Bad_Name}]}")).hasSize(1);
    }

    @Test
    void securityNeedsOnlyGoodNames() {
        String closed = "security: {tls: Required, anonymous: false, ";
        assertThat(broken(closed + "certificateSecret: kv, userNamespaces: [{name: a, buckets: [a]}]}"))
                .isEmpty();
        assertThat(broken("security: {tls: Required}")).isEmpty();
        assertThat(broken(closed + "clientCaSecret: other/ca}")).hasSize(1);
        assertThat(broken(closed + "userNamespaces: [{name: a, buckets: [a]}, {name: a, buckets: [b]}]}"))
                .hasSize(1);
    }

    @Test
    void oneSlotNeedsALeaderAndPairsHaveBounds() {
        assertThat(broken("buckets: [{name: default, oneSlot: true, maxPairBytes: 131073}]"))
                .hasSize(2);
        assertThat(broken("buckets: [{name: default, mode: leader, oneSlot: true, maxPairBytes: 67117056}]"))
                .isEmpty();
    }

    @Test
    void crossSlotNeedsAPlainLeaderBucketAndAnOrderNeedsCrossSlot() {
        String crossing = "mode: leader, crossSlot: true, ";
        assertThat(broken("buckets: [{name: default, " + crossing + "pipelineOrder: key}]"))
                .isEmpty();
        for (String wrong : List.of(
                "crossSlot: true",
                "mode: leader, pipelineOrder: key",
                crossing + "oneSlot: true",
                "crossSlot: true, redis: true, oneSlot: true",
                crossing + "splitTransactions: true")) {
            assertThat(broken("buckets: [{name: default, " + wrong + "}]"))
                    .singleElement()
                    .asString()
                    .contains("crossSlot: true");
        }
    }

    @Test
    void anEntryRefinesTheClustersRedisButDoesNotChangeItsKind() {
        String entry = "\nbuckets: [{name: default}, {name: redis, redis: true, maxBytes: 1Gi, crossSlot: %s}]";
        assertThat(broken("shardedRedis: true" + entry.formatted("true, pipelineOrder: key")))
                .isEmpty();
        assertThat(broken("shardedRedis: true" + entry.formatted("false")))
                .singleElement()
                .asString()
                .contains("without redis: true and crossSlot: true");
        assertThat(broken("redis: true" + entry.formatted("true")))
                .singleElement()
                .asString()
                .contains("use spec.shardedRedis");
        assertThat(broken("redis: true\nshardedRedis: true"))
                .singleElement()
                .asString()
                .contains("keep one");
    }

    @Test
    void environmentCannotReplaceTheOperatorsVariablesOrNameOneTwice() {
        assertThat(broken("pod: {env: [{name: KV_NODE_TLS, value: jdk}, {name: TZ}]}"))
                .isEmpty();
        assertThat(broken("pod: {env: [{name: KVORUM_DATA_DIR}, {name: KV_NODE_KEYS}, {name: a=b}]}"))
                .hasSize(3);
        assertThat(broken("pod: {env: [{name: TZ}, {name: TZ}]}")).hasSize(1);
    }

    private static List<String> broken(String field) {
        return SpecRules.broken(
                Serialization.unmarshal("replicas: 3\nzones: [{name: zone-a}]\n" + field, KVClusterSpec.class));
    }
}
