package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.testkit.Shell;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;

/** Tests the pods of the store's nodes under a real kubelet: their security settings, probes and shutdown. */
@Needs(Ability.CONTAINERS)
class PodsE2E {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final Ground ground = Grounds.shared();

    @Test
    void podsMeetTheRestrictedProfile() {
        Shell.Result asked = ground.kubectl(
                        "label",
                        "--dry-run=server",
                        "--overwrite",
                        "namespace",
                        "default",
                        "pod-security.kubernetes.io/enforce=restricted")
                .mustSucceed();

        assertThat(asked.err()).doesNotContain("Warning");
    }

    @Test
    void everyPodHasTheThreeProbesAndNoTokenOfTheApi() {
        for (Node node : ground.nodes("demo")) {
            JsonNode spec = ground.get("pod", node.name()).path("spec");
            JsonNode container = spec.at("/containers/0");
            assertThat(container.at("/startupProbe/httpGet/path").asText()).isEqualTo("/health/started");
            assertThat(container.at("/livenessProbe/httpGet/path").asText()).isEqualTo("/health/live");
            assertThat(container.at("/readinessProbe/httpGet/path").asText()).isEqualTo("/health/ready");
            assertThat(container.at("/securityContext/readOnlyRootFilesystem").asBoolean())
                    .isTrue();
            assertThat(spec.path("automountServiceAccountToken").asBoolean(true))
                    .isFalse();
            assertThat(spec.path("volumes").toString()).doesNotContain("serviceAccountToken");
        }
    }

    /** A node that gets SIGTERM must shut down gracefully and exit by itself with code 0. */
    @Test
    @Needs(Ability.KILL_NODE)
    void aNodeAskedToEndDrainsAndEndsWithZero() {
        Node node = ground.nodes("demo").get(2);

        ground.askToEnd(node);

        ground.awaitAnother("demo", node, LIMIT);
        JsonNode ended = ground.get("pod", node.name()).at("/status/containerStatuses/0/lastState/terminated");
        assertThat(ended.path("exitCode").asInt(-1)).as(ended.toString()).isZero();
    }

    @Test
    void aDeletedPodTakesAtLeastItsPreStopAndFarLessThanItsGrace() {
        Node node = ground.nodes("demo").get(2);
        long beganNs = System.nanoTime();

        ground.run("delete", "pod", node.name(), "--timeout=90s");

        Duration took = Duration.ofNanos(System.nanoTime() - beganNs);
        System.out.println("a deleted pod was gone after " + took.toMillis() + " ms");
        assertThat(took).isBetween(Duration.ofSeconds(5), Duration.ofSeconds(30));
        ground.awaitAnother("demo", node, LIMIT);
    }

    @Test
    void aPodThatWasReplacedIsInTheServiceAgain() {
        await().until(
                        () -> ground.read(
                                        "{.items[*].endpoints[?(@.conditions.ready==true)].targetRef.name}",
                                        "endpointslices",
                                        "-l",
                                        "kubernetes.io/service-name=demo-kv")
                                .split(" ", -1)
                                .length,
                        ready -> ready == 3);
    }

    @Test
    void aChangeBeyondAQuotaRemovesNoPod() {
        ground.awaitReady("demo", LIMIT);
        String pods = podUids();
        String memory = ground.get("kvcluster", "demo")
                .at("/spec/resources/limits/memory")
                .asText();
        ground.run("create", "quota", "memory", "--hard=limits.memory=32Gi");
        try {
            await().until(() -> ground.get("quota", "memory").path("status").has("used"));
            limitMemory("64Gi");
            await().untilAsserted(() -> assertThat(ground.get("kvcluster", "demo")
                            .at("/status/conditions")
                            .toString())
                    .contains("PodsRefused", "is not restarted", "limits.memory of the ResourceQuota memory"));
        } finally {
            limitMemory(memory);
            try {
                ground.awaitReady("demo", LIMIT);
            } finally {
                ground.run("delete", "quota", "memory");
            }
        }
        assertThat(podUids()).isEqualTo(pods);
    }

    private void limitMemory(String amount) {
        ground.patchSpec("demo", "{\"resources\":{\"limits\":{\"memory\":\"" + amount + "\"}}}");
    }

    private String podUids() {
        return ground.read("{.items[*].metadata.uid}", "pods", "-l", "kvorum.dev/cluster=demo");
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(LIMIT);
    }
}
