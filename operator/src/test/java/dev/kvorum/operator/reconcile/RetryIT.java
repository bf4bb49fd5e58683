package dev.kvorum.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.kvorum.crds.KVCluster;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Tests that a failed pass is retried for ever. The operator is wired as in production, Prometheus included, and the
 * API server refuses its writes.
 */
@QuarkusTest
@QuarkusTestResource(RefusingServer.class)
class RetryIT {

    /**
     * The number of attempts after which the Java Operator SDK gives up by default: the first pass and five retries.
     */
    private static final int GIVEN_UP = 1 + 5;

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Inject
    KubernetesClient client;

    @Inject
    MeterRegistry meters;

    @Test
    void failedPassIsRepeatedWithPrometheusOn() {
        client.resource(Serialization.unmarshal("""
                        apiVersion: kvorum.dev/v1alpha1
                        kind: KVCluster
                        metadata: {name: demo, namespace: default}
                        spec:
                          replicas: 1
                          zones: [{name: zone-a}]
                          replication: {factor: 1}
                        """, KVCluster.class)).create();

        // Would time out with the Java Operator SDK's own metrics, which throw and so kill the SDK's retry timer.
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(failedPasses()).isGreaterThan(GIVEN_UP));
        assertThat(meters.get("kvorum.operator.writes").counter().count()).isPositive();
        assertThat(client.resources(Service.class).inNamespace("default").list().getItems())
                .isEmpty();
    }

    private double failedPasses() {
        return meters.get("kvorum.operator.reconcile.passes")
                .tag("outcome", "failed")
                .counter()
                .count();
    }
}
