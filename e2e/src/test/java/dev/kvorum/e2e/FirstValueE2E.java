package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.testkit.RedisTalk;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * Goes through a new user's steps: apply the example manifest, write and read a value, and delete the cluster and its
 * volumes. The namespace enforces the Pod Security Standard "restricted".
 */
@Needs(Ability.CLIENT_POD)
@Order(Grounds.AFTER_DEMO)
class FirstValueE2E {

    private static final String NAMESPACE = "newcomer";
    private static final String CLUSTER = "first";
    private static final int AVAILABLE_SECONDS = 60;
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final Ground ground = Grounds.empty();
    private final String client =
            ground.home().resolve("e2e/src/test/resources/client.yaml").toString();

    @BeforeEach
    void aRestrictedNamespaceWithAClient() {
        ground.run("create", "namespace", NAMESPACE);
        ground.run("label", "namespace", NAMESPACE, "pod-security.kubernetes.io/enforce=restricted");
        there("apply", "-f", client);
    }

    @AfterEach
    void nothingStays() {
        ground.deleteNamespace(NAMESPACE);
    }

    @Test
    void fromTheExampleToTheLastVolume() throws Exception {
        long beganNs = System.nanoTime();
        applyTheExample();
        awaitAvailable();
        System.out.println("in a restricted namespace: available "
                + Duration.ofNanos(System.nanoTime() - beganNs).toMillis() + " ms after apply");

        aPodReachesTheServiceByBothProtocols();
        aPersonReachesItByPortForward();
        descriptionTellsTheStory();
        aDeletedClusterLeavesItsVolumesAndFindsThemAgain();
        withTheOtherPolicyNothingIsLeft();
    }

    private void applyTheExample() {
        ground.apply(ShortLivedNodes.in(ground.example(CLUSTER, 3))
                .replace("namespace: default", "namespace: " + NAMESPACE));
    }

    private void aPodReachesTheServiceByBothProtocols() {
        there("wait", "pod/client", "--for=condition=Ready", "--timeout=60s");
        String put = "PUT /v1/buckets/default/keys/user:1 HTTP/1.1\\r\\nHost: " + CLUSTER + "-kv\\r\\n"
                + "Content-Length: 3\\r\\nConnection: close\\r\\n\\r\\nada";
        assertThat(told(8080, put)).startsWith("HTTP/1.1 201");
        assertThat(inPod("wget -q -O - http://" + CLUSTER + "-kv:8080/v1/buckets/default/keys/user:1"))
                .isEqualTo("ada");
        assertThat(told(6379, "GET user:1\\r\\nQUIT\\r\\n")).isEqualTo("$3\r\nada\r\n+OK\r\n");
        assertThat(told(6380, "CLUSTER NODES\\r\\nGET user:1\\r\\nQUIT\\r\\n"))
                .contains(" " + CLUSTER + "-kv." + NAMESPACE + ".svc:6380@0 myself,master ")
                .endsWith("$3\r\nada\r\n+OK\r\n");
    }

    private void aPersonReachesItByPortForward() throws IOException {
        try (var forward = ground.forward(NAMESPACE, "service/" + CLUSTER + "-kv");
                RedisTalk resp = new RedisTalk(forward.address(), Duration.ofSeconds(5))) {
            assertThat(resp.call("GET", "user:1")).isEqualTo("ada");
            assertThat(resp.call("SET", "user:2", "grace")).isEqualTo("OK");
        }
    }

    private void descriptionTellsTheStory() {
        String told = there("describe", "kvcluster", CLUSTER);
        assertThat(told)
                .contains("Available", "Ready Replicas:", "Cluster Id:", "Epoch:", "Events:")
                .containsPattern("Normal +\\S+ .*kvorum-operator");
    }

    private void aDeletedClusterLeavesItsVolumesAndFindsThemAgain() {
        String volumes = volumes();
        delete();
        assertThat(volumes()).isEqualTo(volumes).isNotEmpty();

        applyTheExample();
        awaitAvailable();
        assertThat(inPod("wget -q -O - http://" + CLUSTER + "-kv:8080/v1/buckets/default/keys/user:2"))
                .isEqualTo("grace");
        assertThat(volumes()).isEqualTo(volumes);
    }

    private void withTheOtherPolicyNothingIsLeft() {
        ground.patchSpec(CLUSTER, "{'storage':{'whenDeleted':'Delete'}}", "-n", NAMESPACE);
        Awaitility.await()
                .atMost(LIMIT)
                .until(() -> there("get", "pvc", "-o", "jsonpath={.items[*].metadata.ownerReferences[*].kind}")
                        .equals("KVCluster KVCluster KVCluster"));
        delete();
        Awaitility.await().atMost(LIMIT).until(() -> volumes().isEmpty());
    }

    private void delete() {
        there("delete", "kvcluster", CLUSTER, "--timeout=60s");
        Awaitility.await()
                .atMost(LIMIT)
                .until(() -> there(
                                "get",
                                "pods,services,statefulsets",
                                "-l",
                                "kvorum.dev/cluster=" + CLUSTER,
                                "-o",
                                "name")
                        .isBlank());
    }

    private void awaitAvailable() {
        there("wait", "kvcluster/" + CLUSTER, "--for=condition=Available", "--timeout=" + AVAILABLE_SECONDS + "s");
    }

    /** Names and uids of the volume claims. */
    private String volumes() {
        return there("get", "pvc", "-o", "jsonpath={.items[*]['metadata.name','metadata.uid']}");
    }

    /**
     * Sends text from the client pod to this port of the cluster's Service, and returns the reply. The sleep keeps
     * {@code nc} from closing the connection before the reply arrives.
     */
    private String told(int port, String said) {
        return inPod("(printf '" + said + "'; sleep 2) | nc " + CLUSTER + "-kv " + port);
    }

    private String inPod(String command) {
        return there("exec", "client", "--", "sh", "-c", command);
    }

    /** Runs kubectl in the namespace, and returns its output. */
    private String there(String... arguments) {
        return ground.run(
                Stream.concat(Stream.of("-n", NAMESPACE), Stream.of(arguments)).toArray(String[]::new));
    }
}
