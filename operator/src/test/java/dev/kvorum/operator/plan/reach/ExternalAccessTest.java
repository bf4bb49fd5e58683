package dev.kvorum.operator.plan.reach;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.status.Endpoints;
import dev.kvorum.keys.Credential;
import dev.kvorum.keys.Issuer;
import dev.kvorum.operator.fake.FakeKeys;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.ServiceStatus;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.security.cert.CertificateParsingException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Runs whole passes over a cluster that gets, and loses, its Service for clients outside Kubernetes. */
class ExternalAccessTest {

    private static final String CLOSED = "security: {tls: Required, anonymous: false}\n";
    private static final String NAMED = "external: {host: kv.example.com}";
    private static final String SERVICE = "demo-external";

    private final Ground ground = Ground.ofThree().runUntilIdle();

    @Test
    void serviceAndItsRuleWaitUntilTheLastNodeIsClosed() {
        ground.nodes.keys.delay(ground.address("demo-zone-b-0"));
        ground.apply(CLOSED + """
                clients: {from: [{podSelector: {}}]}
                external: {host: kv.example.com, from: [192.0.2.0/24], externalTrafficPolicy: Local}
                """);
        assertThat(ground.api.has(Service.class, SERVICE)).isFalse();
        assertThat(rules()).hasSize(3);
        assertThat(ground.message(ConditionType.READY)).contains("authentication: demo-zone-b-0");

        ground.nodes.keys.catchUp();
        ground.runUntilIdle();
        assertLeadsToTheSingleEndpoint(ground.api.get(Service.class, SERVICE).getSpec());
        assertThat(rules().getLast().getFrom())
                .map(peer -> peer.getIpBlock().getCidr())
                .containsExactly("192.0.2.0/24");
        assertThat(rules().getLast().getPorts())
                .map(port -> port.getPort().getIntVal())
                .containsExactly(8080, 6380);
        assertThat(endpoints().externalHttp()).isEqualTo("https://kv.example.com:8080");
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
    }

    @Test
    void addressOfTheBalancerIsFollowedWithoutARestart() throws CertificateParsingException {
        List<String> pods = ground.podUids();
        ground.apply(CLOSED + "external: {}");
        assertThat(ground.message(ConditionType.READY)).contains("has no address yet");

        assign("{ip: '2001:db8::7'}");
        assertThat(endpoints().externalResp()).isEqualTo("[2001:db8::7]:6379");
        assertThat(certified()).contains("2001:db8:0:0:0:0:0:7");

        assign("{hostname: lb.example.com}");
        assertThat(ground.keys().policy().external()).hasToString("lb.example.com:6379");
        assertThat(certified()).contains("lb.example.com").doesNotContain("2001:db8");
        assertThat(ground.podUids()).isEqualTo(pods);
    }

    @Test
    void nodePortIsAnnounced() {
        ground.apply(CLOSED + "external: {type: NodePort, host: 192.0.2.7}");
        ground.api.edit(
                Service.class,
                SERVICE,
                service -> service.getSpec().getPorts().getLast().setNodePort(30_379));
        assertThat(ground.runUntilIdle().keys().policy().external()).hasToString("192.0.2.7:30379");
    }

    @Test
    void silentNodeKeepsTheServiceAndAnOpenOneEndsIt() {
        ground.apply(CLOSED + NAMED);
        ground.end("demo-zone-a-0");
        ground.runUntilIdle();
        assertThat(endpoints().externalResp()).isEqualTo("kv.example.com:6379");

        ground.start("demo-zone-a-0");
        ground.nodes.keys.allowSplit();
        ground.apply("image: " + FakeKeys.WITHOUT_TLS);
        assertThat(ground.api.has(Service.class, SERVICE)).isFalse();
        assertThat(endpoints().externalResp()).isNull();
    }

    @Test
    void doorsOpenOnlyOnceTheBalancerIsGone() throws CertificateParsingException {
        ground.apply(CLOSED + NAMED);
        ground.beginDeletion(Service.class, SERVICE);
        ground.apply("security: {tls: Optional, anonymous: true}\nexternal: null");
        assertThat(ground.keys().policy().text()).endsWith("tls: Required, anonymous: false}\n");

        ground.api.delete(Service.class, SERVICE);
        assertThat(ground.runUntilIdle().keys().policy().isClosed()).isFalse();
        assertThat(certified()).doesNotContain("example.com");
    }

    @Test
    void usersCertificateMustNameTheHost() {
        List<String> names = List.of("demo-kv.default.svc", "*.demo-nodes.default.svc", "*.example.org");
        Credential own = Issuer.signed(Issuer.ca("company", ground.now()), names, ground.now(), Duration.ofDays(9));
        ground.api.putSecret("kv", Map.of("tls.crt", own.chainPem(), "tls.key", own.keyPem()));
        ground.annotate("switch-ca", "now");
        ground.apply("security: {tls: Required, anonymous: false, certificateSecret: kv}\n" + NAMED);
        assertThat(ground.message(ConditionType.READY)).contains("does not name kv.example.com");

        ground.apply("external: {host: kv.example.org}");
        assertThat(endpoints().externalResp()).isEqualTo("kv.example.org:6379");
    }

    @Test
    void serviceThatAPersonHasCopiedStaysAndClosesNothing() {
        Service copy = ground.api.get(Service.class, "demo-kv");
        copy.getMetadata().setName(SERVICE);
        copy.getMetadata().setOwnerReferences(List.of());
        ground.api.put(copy);
        assertThat(ground.runUntilIdle().api.has(Service.class, SERVICE)).isTrue();
        assertThat(ground.keys().policy().isClosed()).isFalse();
    }

    private static void assertLeadsToTheSingleEndpoint(ServiceSpec service) {
        assertThat(service.getType()).isEqualTo("LoadBalancer");
        assertThat(service.getLoadBalancerSourceRanges()).containsExactly("192.0.2.0/24");
        assertThat(service.getPorts())
                .map(port -> port.getPort() + " " + port.getTargetPort().getStrVal())
                .containsExactly("8080 http", "6379 resp-single");
    }

    private void assign(String ingress) {
        var status = Serialization.unmarshal("loadBalancer: {ingress: [" + ingress + "]}", ServiceStatus.class);
        ground.api.edit(Service.class, SERVICE, service -> service.setStatus(status));
        ground.runUntilIdle();
    }

    private String certified() throws CertificateParsingException {
        return String.valueOf(List.copyOf(
                Objects.requireNonNull(ground.keys().keys().doors()).leaf().getSubjectAlternativeNames()));
    }

    private Endpoints endpoints() {
        return Objects.requireNonNull(ground.status().endpoints());
    }

    private List<NetworkPolicyIngressRule> rules() {
        return ground.api.get(NetworkPolicy.class, "demo-nodes").getSpec().getIngress();
    }
}
