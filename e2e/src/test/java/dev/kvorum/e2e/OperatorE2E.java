package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.e2e.ground.PodLog;
import dev.kvorum.testkit.Http;
import dev.kvorum.testkit.RedisTalk;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/**
 * Tests that the operator restores deleted or edited Kubernetes objects and restarts no node needlessly, and that
 * invalid specs are refused.
 */
class OperatorE2E {

    private static final Duration REPAIR_LIMIT = Duration.ofMinutes(1);
    private static final String OPERATORS = "kvorum-system";

    private final Ground ground = Grounds.shared();

    @Test
    void aDeletedPodComesBackWithItsData() throws Exception {
        List<Node> nodes = ground.nodes("demo");
        try (RedisTalk resp = new RedisTalk(nodes.get(1).address(), Duration.ofSeconds(5))) {
            resp.call("SET", "before-delete", "kept");
        }

        ground.kubectl("delete", "pod", nodes.get(0).name()).mustSucceed();

        Node back = ground.awaitAnother("demo", nodes.get(0), REPAIR_LIMIT);
        try (RedisTalk resp = new RedisTalk(back.address(), Duration.ofSeconds(5))) {
            assertThat(resp.call("GET", "before-delete")).isEqualTo("kept");
        }
    }

    @Test
    void aDeletedServiceIsMadeAgain() {
        ground.kubectl("delete", "service", "demo-kv").mustSucceed();

        Awaitility.await()
                .atMost(REPAIR_LIMIT)
                .until(() -> ground.kubectl("get", "service", "demo-kv").code() == 0);
    }

    @Test
    void aDeletedStatefulSetIsMadeAgainOverTheSameVolumes() {
        String claim = uid("pvc/data-demo-zone-b-0");
        Node former = ground.nodes("demo").get(1);

        ground.kubectl("delete", "statefulset", "demo-zone-b").mustSucceed();

        Awaitility.await()
                .atMost(REPAIR_LIMIT)
                .until(() -> ground.kubectl("get", "statefulset", "demo-zone-b").code() == 0);
        ground.awaitAnother("demo", former, REPAIR_LIMIT);
        assertThat(uid("pvc/data-demo-zone-b-0")).isEqualTo(claim);
    }

    @Test
    void aHandEditedServiceIsPutRight() {
        ground.kubectl(
                        "patch",
                        "service",
                        "demo-kv",
                        "--type=json",
                        "-p",
                        "[{\"op\":\"replace\",\"path\":\"/spec/ports/0/port\",\"value\":8099}]")
                .mustSucceed();

        Awaitility.await()
                .atMost(REPAIR_LIMIT)
                .until(() -> !ground.kubectl("get", "service", "demo-kv", "-o", "jsonpath={.spec.ports[*].port}")
                        .out()
                        .contains("8099"));
    }

    @Test
    @Needs(Ability.KILL_OPERATOR)
    void aRestartedOperatorChangesNothingThatRuns() {
        List<Node> before = ground.nodes("demo");
        String resources = versions();
        String operator = ground.operator();

        ground.killOperator();

        Awaitility.await().atMost(REPAIR_LIMIT).until(ground::operator, now -> !now.isEmpty() && !now.equals(operator));
        ground.awaitReady("demo", REPAIR_LIMIT);
        assertThat(ground.nodes("demo")).isEqualTo(before);
        assertThat(versions()).isEqualTo(resources);
    }

    /**
     * An operator that gets SIGTERM must release its leader Lease. Otherwise the standby operator would have to wait 15
     * s for the Lease to expire.
     */
    @Test
    @Needs({Ability.TWO_OPERATORS, Ability.CONTAINERS})
    void aLeaderAskedToStopGivesTheLeaseBack() throws Exception {
        String leader = Awaitility.await().atMost(REPAIR_LIMIT).until(ground::operator, now -> !now.isEmpty());
        PodLog log = ground.follow(OPERATORS, leader);
        long askedNs = System.nanoTime();

        ground.kubectl("delete", "pod", leader, "-n", OPERATORS, "--wait=false").mustSucceed();

        Awaitility.await().atMost(REPAIR_LIMIT).until(ground::operator, now -> !now.isEmpty() && !now.equals(leader));
        Duration took = Duration.ofNanos(System.nanoTime() - askedNs);
        System.out.println("another operator led " + took.toMillis() + " ms after the leader was asked to stop");
        assertThat(log.toItsEnd()).contains("released the Lease " + OPERATORS + "/kvorum-operator");
    }

    @Test
    void tooFewZonesChangeNothingAndTheStatusSaysWhy() {
        tooFewZonesAreRefused();
    }

    private void tooFewZonesAreRefused() {
        List<Node> before = ground.nodes("demo");

        ground.kubectl("patch", "kvc/demo", "--type=json", "-p", "[{\"op\":\"remove\",\"path\":\"/spec/zones/2\"}]")
                .mustSucceed();
        try {
            Awaitility.await()
                    .atMost(REPAIR_LIMIT)
                    .until(() -> reason("ScalingLimited").equals("TooFewZones"));
            assertThat(ground.nodes("demo")).isEqualTo(before);
        } finally {
            ground.apply(ground.example("demo", 3));
        }
        Awaitility.await()
                .atMost(REPAIR_LIMIT)
                .until(() -> !reason("ScalingLimited").equals("TooFewZones"));
    }

    /**
     * Non-ASCII characters in a KVCluster must not break the operator's watch on it. The test writes such annotations,
     * then changes the spec and checks that the operator still reacts.
     */
    @Test
    void theOperatorHearsWhatIsWrittenInAnyLanguage() {
        for (String word : List.of("größer …", "größte …")) {
            ground.kubectl("annotate", "--overwrite", "kvc/demo", "e2e/note=" + word)
                    .mustSucceed();
        }
        tooFewZonesAreRefused();
        ground.kubectl("annotate", "kvc/demo", "e2e/note-").mustSucceed();
    }

    @Test
    void durabilityAndTimeoutsChangeWithoutARestart() {
        List<Node> before = ground.nodes("demo");
        try {
            patch("{\"replication\":{\"durability\":\"os\"},\"config\":{\"requestTimeoutMs\":1800}}");
            Awaitility.await()
                    .atMost(REPAIR_LIMIT)
                    .until(() ->
                            before.stream().allMatch(node -> durability(node).equals("os")));
            ground.awaitReady("demo", REPAIR_LIMIT);
            assertThat(ground.nodes("demo")).isEqualTo(before);
        } finally {
            patch("{\"replication\":{\"durability\":\"fsync\"},\"config\":null}");
        }
        Awaitility.await()
                .atMost(REPAIR_LIMIT)
                .until(() -> before.stream().allMatch(node -> durability(node).equals("fsync"))
                        && !files().contains("live.json"));
    }

    /**
     * The cluster's ConfigMaps as YAML. When running nodes have accepted a new setting, the operator also writes it
     * there, so that nodes that start later get it too.
     */
    private String files() {
        return ground.kubectl("get", "configmaps", "-l", "kvorum.dev/cluster=demo", "-o", "yaml")
                .mustSucceed()
                .out();
    }

    private void patch(String spec) {
        ground.kubectl("patch", "kvc/demo", "--type=merge", "-p", "{\"spec\":" + spec + "}")
                .mustSucceed();
    }

    /**
     * Writes a key without requesting a durability level, and returns the default level that the node reports in its
     * reply.
     */
    private static String durability(Node node) {
        String key = "http://" + node.address() + ":8080/v1/buckets/default/keys/durability";
        try {
            return Http.once("PUT", key, "v")
                    .headers()
                    .firstValue("Kvorum-Durability")
                    .orElse("none");
        } catch (UncheckedIOException e) {
            return "none: " + e.getCause();
        }
    }

    @Test
    void aBadSpecIsRefusedWithItsRemedy() throws IOException {
        Path manifest = Files.createTempFile("bad-", ".yaml");
        Files.writeString(
                manifest,
                Files.readString(ground.home().resolve("examples/kvcluster.yaml"))
                        .replace("name: demo", "name: bad")
                        .replaceFirst("replicas: 3", "replicas: 2"));

        Shell.Result refused = ground.kubectl("apply", "-f", manifest.toString());

        assertThat(refused.code()).isNotZero();
        assertThat(refused.err()).contains("replicas").contains("factor");
        assertThat(ground.kubectl("get", "kvc", "bad").code()).isNotZero();
        Files.delete(manifest);
    }

    private String reason(String condition) {
        return ground.kubectl(
                        "get",
                        "kvc",
                        "demo",
                        "-o",
                        "jsonpath={.status.conditions[?(@.type=='" + condition + "')].reason}")
                .out();
    }

    private String uid(String object) {
        return ground.kubectl("get", object, "-o", "jsonpath={.metadata.uid}")
                .mustSucceed()
                .out();
    }

    /**
     * Name, uid and {@code metadata.generation} of the Kubernetes objects that the operator manages. The result differs
     * if one of them was recreated or its spec was changed.
     */
    private String versions() {
        return ground.kubectl(
                        "get",
                        "statefulset,service,configmap,secret,pvc",
                        "-o",
                        "jsonpath={range .items[*]}{.kind}/{.metadata.name}:{.metadata.uid}:{.metadata.generation} {end}")
                .mustSucceed()
                .out();
    }
}
