package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goes through a new user's steps: apply a manifest that says nothing of security or buckets, write and read a value
 * with the generated Secret, and delete the cluster and its volumes. The namespace enforces the Pod Security Standard
 * "restricted".
 */
@Needs(Ability.CLIENT_POD)
@Order(Grounds.AFTER_DEMO)
class FirstValueE2E {

    private static final String NAMESPACE = "newcomer";
    private static final String CLUSTER = "first";
    private static final int READY_SECONDS = 60;
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final Ground ground = Grounds.empty();
    private final String client =
            ground.home().resolve("e2e/src/test/resources/client.yaml").toString();

    @TempDir
    private Path directory;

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
        awaitReady();
        System.out.println("in a restricted namespace: ready "
                + Duration.ofNanos(System.nanoTime() - beganNs).toMillis() + " ms after apply");

        Map<String, String> secret = secret();
        assertThat(redis(secret, "MSET", "user:1", "ada", "user:2", "grace")).isEqualTo("OK");
        assertThat(redis(secret, "EVAL", "return redis.call('GET', 'user:1')", "0"))
                .isEqualTo("ada");
        withoutTheSecretNoPortGivesAKey(secret);
        descriptionTellsTheStory();
        aDeletedClusterLeavesItsVolumesAndFindsThemAgain(secret);
        withTheOtherPolicyNothingIsLeft();
    }

    private void applyTheExample() {
        ground.apply(ShortLivedNodes.in(ground.plainExample(CLUSTER, 3))
                .replace("namespace: default", "namespace: " + NAMESPACE));
    }

    private void withoutTheSecretNoPortGivesAKey(Map<String, String> secret) throws IOException {
        there("wait", "pod/client", "--for=condition=Ready", "--timeout=60s");
        String get = "GET /v1/buckets/default/keys/user:1 HTTP/1.1\\r\\nHost: a\\r\\nConnection: close\\r\\n\\r\\n";
        assertThat(told(8080, get)).contains("tls_required");
        assertThat(told(6379, "GET user:1\\r\\n")).contains("tls_required");
        assertThat(told(6380, "GET user:1\\r\\n")).contains("tls_required");
        Map<String, String> onlyCa = Map.of("ca.crt", secret.getOrDefault("ca.crt", ""));
        assertThat(redis(onlyCa, "GET", "user:1")).contains("NOAUTH");
    }

    private Map<String, String> secret() {
        var texts = new TreeMap<String, String>();
        Ground.json(there("get", "secret", CLUSTER + "-app-kvuser", "-o", "json"))
                .path("data")
                .forEachEntry((key, value) ->
                        texts.put(key, new String(Base64.getDecoder().decode(value.asText()), StandardCharsets.UTF_8)));
        return texts;
    }

    /** Runs redis-cli through a port-forward, with the CA and any password of a Secret. */
    private String redis(Map<String, String> secret, String... command) throws IOException {
        Path ca = Files.writeString(directory.resolve("ca.crt"), secret.get("ca.crt"));
        try (var forward = ground.forward(NAMESPACE, "service/" + CLUSTER + "-kv")) {
            Shell client = Shell.of("redis-cli", "--tls", "--cacert", ca.toString(), "--no-auth-warning")
                    .arguments("-h", forward.address());
            String password = secret.get("password");
            return (password == null ? client : client.arguments("-a", password))
                    .arguments(command)
                    .runWithin(LIMIT)
                    .both()
                    .strip();
        }
    }

    private void descriptionTellsTheStory() {
        String told = there("describe", "kvcluster", CLUSTER);
        assertThat(told)
                .contains("Available", "Ready Replicas:", "Cluster Id:", "Epoch:", "Events:")
                .containsPattern("Normal +\\S+ .*kvorum-operator");
    }

    private void aDeletedClusterLeavesItsVolumesAndFindsThemAgain(Map<String, String> secret) throws IOException {
        String volumes = volumes();
        there("delete", "kvuser", CLUSTER + "-app");
        delete();
        assertThat(volumes()).isEqualTo(volumes).isNotEmpty();

        applyTheExample();
        awaitReady();
        assertThat(redis(secret, "GET", "user:2")).isEqualTo("grace");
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

    private void awaitReady() {
        there("wait", "kvcluster/" + CLUSTER, "--for=condition=Ready", "--timeout=" + READY_SECONDS + "s");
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
