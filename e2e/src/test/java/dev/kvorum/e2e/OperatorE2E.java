package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.e2e.ground.PodLog;
import dev.kvorum.testkit.Http;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;

/**
 * Tests that the operator restores deleted or edited Kubernetes objects and restarts no node needlessly, and that
 * invalid specs are refused.
 */
class OperatorE2E {

    private static final Duration LEASE = Duration.ofSeconds(60);
    private static final Duration REPAIR_LIMIT = Duration.ofMinutes(1);
    private static final String OPERATORS = "kvorum-system";

    private final Ground ground = Grounds.shared();

    @Test
    void aDeletedPodComesBackWithItsData() throws Exception {
        List<Node> nodes = ground.nodes("demo");
        nodes.get(1).call("SET", "before-delete", "kept");

        ground.run("delete", "pod", nodes.get(0).name());

        Node back = ground.awaitAnother("demo", nodes.get(0), REPAIR_LIMIT);
        assertThat(back.call("GET", "before-delete")).isEqualTo("kept");
    }

    @Test
    void aDeletedServiceIsMadeAgain() {
        ground.run("delete", "service", "demo-kv");

        ground.awaitObject("service/demo-kv", REPAIR_LIMIT);
    }

    @Test
    void aDeletedStatefulSetIsMadeAgainOverTheSameVolumes() {
        String claim = ground.read("{.metadata.uid}", "pvc/data-demo-zone-b-0");
        Node former = ground.nodes("demo").get(1);

        ground.run("delete", "statefulset", "demo-zone-b");

        ground.awaitObject("statefulset/demo-zone-b", REPAIR_LIMIT);
        ground.awaitAnother("demo", former, REPAIR_LIMIT);
        assertThat(ground.read("{.metadata.uid}", "pvc/data-demo-zone-b-0")).isEqualTo(claim);
    }

    @Test
    void aHandEditedServiceIsPutRight() {
        ground.edit("service/demo-kv", "{'op':'replace','path':'/spec/ports/0/port','value':8099}");

        await().until(() ->
                !ground.peek("{.spec.ports[*].port}", "service/demo-kv").contains("8099"));
    }

    @Test
    @Needs(Ability.KILL_OPERATOR)
    void aRestartedOperatorChangesNothingThatRuns() {
        List<Node> before = ground.nodes("demo");
        String resources = versions();
        String operator = ground.operator();

        ground.killOperator();

        ground.awaitOperatorAfter(operator, LEASE.plus(REPAIR_LIMIT));
        ground.awaitReady("demo", REPAIR_LIMIT);
        assertThat(ground.nodes("demo")).isEqualTo(before);
        assertThat(versions()).isEqualTo(resources);
    }

    /**
     * An operator that gets SIGTERM must release its leader Lease. Otherwise the standby operator would have to wait 60
     * s for the Lease to expire.
     */
    @Test
    @Needs({Ability.TWO_OPERATORS, Ability.CONTAINERS})
    void aLeaderAskedToStopGivesTheLeaseBack() throws Exception {
        String leader = await().until(ground::operator, now -> !now.isEmpty());
        PodLog log = ground.follow(OPERATORS, leader);
        long askedNs = System.nanoTime();

        ground.run("delete", "pod", leader, "-n", OPERATORS, "--wait=false");

        ground.awaitOperatorAfter(leader, REPAIR_LIMIT);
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

        ground.edit("kvc/demo", "{'op':'remove','path':'/spec/zones/2'}");
        try {
            await().until(() -> reason("ScalingLimited").equals("TooFewZones"));
            assertThat(ground.nodes("demo")).isEqualTo(before);
        } finally {
            ground.apply(ground.example("demo", 3));
        }
        await().until(() -> !reason("ScalingLimited").equals("TooFewZones"));
    }

    /**
     * Non-ASCII characters in a KVCluster must not break the operator's watch on it. The test writes such annotations,
     * then changes the spec and checks that the operator still reacts.
     */
    @Test
    void theOperatorHearsWhatIsWrittenInAnyLanguage() {
        for (String word : List.of("größer …", "größte …")) {
            ground.run("annotate", "--overwrite", "kvc/demo", "e2e/note=" + word);
        }
        tooFewZonesAreRefused();
        ground.run("annotate", "kvc/demo", "e2e/note-");
    }

    @Test
    void durabilityAndTimeoutsChangeWithoutARestart() {
        List<Node> before = ground.nodes("demo");
        try {
            ground.patchSpec("demo", "{'replication':{'durability':'os'},'config':{'requestTimeoutMs':1800}}");
            await().until(() ->
                    before.stream().allMatch(node -> durability(node).equals("os")));
            ground.awaitReady("demo", REPAIR_LIMIT);
            assertThat(ground.nodes("demo")).isEqualTo(before);
        } finally {
            ground.patchSpec("demo", "{'replication':{'durability':'fsync'},'config':null}");
        }
        await().until(() ->
                before.stream().allMatch(node -> durability(node).equals("fsync")) && !files().contains("live.json"));
    }

    /**
     * The cluster's ConfigMaps as YAML. When running nodes have accepted a new setting, the operator also writes it
     * there, so that nodes that start later get it too.
     */
    private String files() {
        return ground.run("get", "configmaps", "-l", "kvorum.dev/cluster=demo", "-o", "yaml");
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
        return ground.peek("{.status.conditions[?(@.type=='" + condition + "')].reason}", "kvc/demo");
    }

    /**
     * Name, uid and {@code metadata.generation} of the Kubernetes objects that the operator manages. The result differs
     * if one of them was recreated or its spec was changed.
     */
    private String versions() {
        return ground.read(
                "{range .items[*]}{.kind}/{.metadata.name}:{.metadata.uid}:{.metadata.generation} {end}",
                "statefulset,service,configmap,secret,pvc");
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(REPAIR_LIMIT);
    }
}
