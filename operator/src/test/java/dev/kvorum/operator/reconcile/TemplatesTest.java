package dev.kvorum.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.fake.Ground.Beside;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests from which template a pod is made, and that a pod is replaced only when that is safe. */
class TemplatesTest {

    private static final String[] ALL = {"demo-zone-a-0", "demo-zone-b-0", "demo-zone-c-0"};
    private static final String PRESENT = "kvorum/kv-node:0.1.0";
    private static final String NEXT = "kvorum/kv-node:0.2.0";
    private static final String TYPO = "kvorum/kv-node:typo";

    private Ground ground = Ground.ofThree().runUntilIdle();

    /**
     * The kubelet sorts container statuses by name, so a service mesh's sidecar comes before the node's container. The
     * operator must not take a failing sidecar for a broken node and replace the pod.
     */
    @Test
    void failingContainerOfAMeshCostsNoServingNodeWhileAChangeWaits() {
        ground.change("image: " + NEXT);
        List<String> before = ground.podUids();

        ground.putBeside("istio-proxy", Beside.FAILS);
        ground.runUntilIdle();

        assertThat(ground.podUids()).isEqualTo(before);
        assertThat(ground.images()).containsOnly(PRESENT);
        assertThat(ground.message(ConditionType.READY)).contains("lacks its container istio-proxy");
    }

    @Test
    void correctedImageReachesANodeBesideAContainerThatRuns() {
        ground = Ground.of("""
                replicas: 3
                image: kvorum/kv-node:typo
                zones: [{name: zone-a}, {name: zone-b}, {name: zone-c}]
                """);
        ground.putBeside("istio-proxy", Beside.RUNS);
        ground.breakImage(TYPO);
        ground.runUntilIdle();

        ground.apply("image: " + PRESENT);

        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
    }

    @Test
    void nodesThatAllFailAtOnceTryAChangeInOneZone() {
        List<String> before = ground.podUids();

        ground.end(ALL);
        ground.apply("image: " + NEXT);
        assertThat(ground.podUids()).endsWith(before.get(1), before.get(2));
        assertThat(ground.images()).containsExactly(NEXT, PRESENT, PRESENT);

        ground.start(ALL);
        ground.runUntilIdle();
        assertThat(ground.images()).containsOnly(NEXT);
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
    }

    /**
     * All pods are recreated at once in a rolling update, as after {@code kubectl delete pods --all} or the loss of
     * every host. Zones that the update has not reached must come back with their old template.
     */
    @Test
    void podsThatAreAllMadeAnewAreMadeAsTheyRanThoughAChangeWaits() {
        ground.end("demo-zone-a-0");
        ground.apply("image: " + NEXT);

        Stream.of(ALL).forEach(pod -> ground.api.delete(Pod.class, pod));
        ground.passOnce();
        ground.passOnce();
        ground.runUntilIdle();

        assertThat(ground.images()).containsSubsequence(PRESENT, PRESENT);
        assertThat(ground.condition(ConditionType.PROGRESSING).reason()).isEqualTo("Rolling");
    }

    @Test
    void overKeptVolumesACorrectedImageIsTriedInOneZoneFirst() {
        ground.deleteCluster();
        ground.breakImage(TYPO);
        ground.breakImage("kvorum/kv-node:typo-too");
        ground.ask("uid-second", Ground.spec(3, TYPO));
        ground.runUntilIdle();
        assertThat(ground.images()).containsOnly(TYPO);

        ground.apply("image: kvorum/kv-node:typo-too");
        assertThat(ground.images()).containsExactly("kvorum/kv-node:typo-too", TYPO, TYPO);

        ground.apply("image: " + PRESENT);
        assertThat(ground.images()).containsOnly(PRESENT);
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
    }

    /**
     * A bad setting can make a node exit at its start. So while one zone tries new settings, the other zones must keep
     * their former settings file.
     */
    @Test
    void settingsThatOneZoneTriesAreNotThoseOfTheOthers() {
        ground.deleteCluster();
        ground.breakImage(TYPO);
        ground.ask("uid-second", Ground.spec(3, TYPO));
        ground.runUntilIdle();
        List<String> before = settingsKeys(ground);

        ground.apply("config: {requestTimeoutMs: 500}");

        assertThat(settingsKeys(ground).getFirst()).isNotEqualTo(before.getFirst());
        assertThat(settingsKeys(ground).subList(1, 3)).isEqualTo(before.subList(1, 3));
    }

    /**
     * The operator's stale cache still shows a pod that never started. That pod has since been replaced by a healthy
     * one of the same name, which the operator must not delete.
     */
    @Test
    void passOnAnOldCacheLeavesThePodAloneThatHasTheNameByNow() {
        ground = Ground.of(Ground.spec(3, TYPO));
        ground.breakImage(TYPO);
        ground.runUntilIdle();
        ground.change("image: " + PRESENT);
        ground.passOnce();
        ground.stopPods();
        ground.api.stopWatches();
        Stream.of(ALL).forEach(pod -> ground.api.delete(Pod.class, pod));
        ground.stopPods();
        List<String> successors = ground.podUids();

        ground.passOnce();

        assertThat(ground.api.takeWrites()).contains("remove Pod/demo-zone-a-0");
        assertThat(ground.podUids()).isEqualTo(successors);
    }

    private static List<String> settingsKeys(Ground ground) {
        return ground.templates().stream()
                .map(template -> template.getSpec().getVolumes().getFirst())
                .map(volume -> volume.getConfigMap().getItems().getFirst().getKey())
                .toList();
    }
}
