package dev.kvorum.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.spec.KVClusterSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizingTest {

    @Test
    void roundsCountZonesAndCoresAreThoseOfTheSmallestPool() {
        var policy = Sizing.policy(new KubernetesSerialization().unmarshal("""
                replicas: 6
                resources: {requests: {cpu: 4}}
                zones: [{name: a}, {name: b}, {name: c}, {name: small, inZone: a, resources: {requests: {cpu: 2}}}]
                """, KVClusterSpec.class));

        assertThat(policy.round()).isEqualTo(3);
        assertThat(policy.min()).isEqualTo(6);
        assertThat(policy.cpuCores()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "false, 3, 4, 4",
        "true, 3, 3, 3",
        "true, 3, 4, 6",
        "true, 3, 6, 6",
        "true, 2, 4, 4",
        "true, 3, 512, 510"
    })
    void wholeRoundsCountWhereEachZoneHasOneCopy(boolean whole, int factor, int replicas, int nodes) {
        String spec = """
                replicas: %d
                zones: [{name: a}, {name: b}, {name: c}]
                replication: {factor: %d}
                autoscaling: {wholeRounds: %b}
                """.formatted(replicas, factor, whole);
        assertThat(Sizing.asked(new KubernetesSerialization().unmarshal(spec, KVClusterSpec.class)))
                .isEqualTo(nodes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                        | 1
            {limits: {cpu: 500m}}                     | 0.5
            {requests: {cpu: 250m}, limits: {cpu: 2}} | 0.25
            """)
    void limitOfCpuCountsWhereThereIsNoRequest(String resources, double cores) {
        KVClusterSpec spec =
                new KubernetesSerialization().unmarshal("replicas: 3\nresources: " + resources, KVClusterSpec.class);
        assertThat(Sizing.policy(spec).cpuCores()).isEqualTo(cores);
    }
}
