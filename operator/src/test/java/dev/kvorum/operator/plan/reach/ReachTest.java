package dev.kvorum.operator.plan.reach;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.operator.desired.monitor.ServiceMonitor;
import dev.kvorum.operator.fake.FakeCluster;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Runs whole passes over the settings of the client Service, and over the ServiceMonitor. */
class ReachTest {

    private final Ground ground = Ground.ofThree().runUntilIdle();

    @Test
    void olderServiceKeepsItsHttpRoutingInAMeshUntilTlsIsRequired() {
        ground.apply("service: {httpAppProtocol: ''}").apply("service: {}");
        assertThat(service("demo-kv").getPorts().getFirst().getAppProtocol()).isNull();

        ground.apply("security: {tls: Required, anonymous: false}\nexternal: {}\nmonitoring: {serviceMonitor: true}");
        for (String name : List.of("demo-kv", "demo-external", "demo-metrics")) {
            assertThat(service(name).getPorts())
                    .map(ServicePort::getAppProtocol)
                    .containsOnly("tcp");
        }
    }

    @Test
    void clientServiceTakesItsSettingsAndGivesThemUp() {
        ServiceSpec before = service("demo-kv");
        ground.apply("service: {type: LoadBalancer, nodePorts: {http: 30080, single: 30380}, from: [10.0.0.0/8],"
                + " externalTrafficPolicy: Local, ipFamilyPolicy: PreferDualStack,"
                + " trafficDistribution: PreferSameZone, httpAppProtocol: http}");
        assertThat(service("demo-kv").getTrafficDistribution()).isEqualTo("PreferClose");
        assertThat(service("demo-kv").getPorts().getFirst().getAppProtocol()).isEqualTo("http");
        assertThat(service("demo-kv").getPorts()).map(ServicePort::getNodePort).containsExactly(30_080, null, 30_380);
        assertThat(service("demo-kv").getLoadBalancerSourceRanges()).containsExactly("10.0.0.0/8");
        assertThat(service("demo-kv").getExternalTrafficPolicy()).isEqualTo("Local");
        assertThat(service("demo-nodes").getIpFamilyPolicy()).isEqualTo("PreferDualStack");

        ground.apply("service: {}");
        assertThat(service("demo-kv")).isEqualTo(before);
    }

    @Test
    void apiServerThatDropsTheTrafficDistributionIsNotAskedForEver() {
        ground.api.webhook = object -> {
            if (object.get("spec") instanceof ObjectNode spec) {
                spec.remove("trafficDistribution");
            }
        };
        ground.apply("service: {trafficDistribution: PreferClose}");
        assertThat(service("demo-kv").getTrafficDistribution()).isNull();
        assertThat(ground.condition(ConditionType.PROGRESSING).status()).isEqualTo("False");
    }

    @Test
    void refusedServiceHoldsUpNoRepair() {
        ground.api.delete(Service.class, "demo-kv");
        ground.api.delete(StatefulSet.class, "demo-zone-a");
        ground.failCall(0, () -> FakeCluster.refused(422, "port is already allocated"));
        assertThat(ground.passOnce()).isFalse();
        assertThat(ground.message(ConditionType.DEGRADED)).contains("Service demo-kv", "already allocated");
        assertThat(ground.api.has(StatefulSet.class, "demo-zone-a")).isTrue();
    }

    @Test
    void monitorComesOnceItsKindIsInstalledFollowsTlsAndGoes() {
        ground.change("monitoring: {serviceMonitor: true}");
        assertThat(ground.runUntilIdle().message(ConditionType.UPDATE_AVAILABLE))
                .contains("is not installed");
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");

        ground.api.install(ServiceMonitor.class);
        assertThat(monitor().at("/endpoints/0").has("scheme")).isFalse();
        assertMonitorSelectsItsService();
        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).status()).isEqualTo("False");

        ground.change("security: {tls: Required, anonymous: false}");
        JsonNode ca = monitor().at("/endpoints/0/tlsConfig/ca/secret");
        assertThat(ground.api.get(Secret.class, ca.path("name").asText()).getData())
                .containsKey(ca.path("key").asText());

        ground.change("monitoring: {}");
        assertThat(ground.runUntilIdle().api.all(ServiceMonitor.class)).isEmpty();
        assertThat(ground.api.has(Service.class, "demo-metrics")).isFalse();
    }

    private void assertMonitorSelectsItsService() {
        Map<String, String> labels =
                ground.api.get(Service.class, "demo-metrics").getMetadata().getLabels();
        assertThat(monitor().at("/selector/matchLabels").properties())
                .isNotEmpty()
                .allMatch(label -> label.getValue().asText().equals(labels.get(label.getKey())));
    }

    private JsonNode monitor() {
        return ground.runUntilIdle()
                .api
                .get(ServiceMonitor.class, "demo-metrics")
                .getSpec();
    }

    private ServiceSpec service(String name) {
        return ground.api.get(Service.class, name).getSpec();
    }
}
