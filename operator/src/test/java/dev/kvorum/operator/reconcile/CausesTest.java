package dev.kvorum.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.KVCluster;
import dev.kvorum.crds.status.Condition;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.observe.Observer;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the KVCluster's conditions say what blocks it, and quote the component that reported the problem. */
class CausesTest {

    private static final String QUOTA =
            "pods \"demo-zone-a-0\" is forbidden: failed quota: q: must specify limits.cpu for: kv-node";

    private Ground ground = Ground.ofThree();

    @Test
    void quotaThatForbidsPodsIsNamed() {
        ground.refusePods(QUOTA);
        ground.runUntilIdle();

        ground.assertCondition(ConditionType.DEGRADED, "PodsRefused", "cannot be created: " + QUOTA);
        assertThat(ground.message(ConditionType.PROGRESSING)).contains(QUOTA);

        ground.allowPods();
        ground.runUntilIdle();

        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
        assertThat(ground.condition(ConditionType.DEGRADED).status()).isEqualTo("False");
    }

    @Test
    void nodeThatEndsAtEachStartIsWrongBeforeTheClusterEverServed() {
        ground.end("demo-zone-a-0");
        ground.runUntilIdle();

        ground.assertCondition(
                ConditionType.DEGRADED,
                "NodeFails",
                "demo-zone-a-0 crashes right after starting with exit code 2: kv-node: colour is no setting");
    }

    @Test
    void readyNamesTheFaultOfAnInvalidSpecOnce() {
        ground.runUntilIdle();
        ground.apply("replaceAfter: soon");

        assertThat(ground.message(ConditionType.READY)).containsOnlyOnce("spec.replaceAfter");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            VolumeElsewhere | delete the PVC data-demo-zone-a-0   | 1 node(s) had volume node affinity conflict
            VolumeMissing   | describe pvc data-demo-zone-a-0     | pod has unbound immediate PersistentVolumeClaims
            NoRoom          | lower spec.resources.requests       | 1 Insufficient cpu, 2 node(s) didn't match
            NoNodeInZone    | kubectl get nodes --show-labels     | 3 node(s) didn't match Pod's node affinity/selector
            """)
    void schedulersWordsLeadToWhatHelps(String reason, String remedy, String words) {
        ground.runOnce();
        ground.stopPods();
        ground.showUnscheduled("demo-zone-a-0", words, "2025-12-31T23:00:00Z");
        ground.letTimePass(now -> now.plus(Duration.ofMinutes(1)));

        ground.passOnce();

        ground.assertCondition(ConditionType.AVAILABLE, reason, remedy, words);
    }

    @Test
    void hostThatIsGoneWithItsVolumeIsNotCalledAnotherZone() {
        ground.runUntilIdle();
        ground.showUnscheduled("demo-zone-c-0", "volume node affinity conflict", "2025-12-31T23:00:00Z");

        ground.passOnce();

        assertThat(ground.message(ConditionType.DEGRADED))
                .contains("the volume's host is gone", "delete the PVC data-demo-zone-c-0 and the pod")
                .contains("the other replicas hold all data")
                .doesNotContain("another zone", "backups");

        ground.change("backup: {store: {claimName: shared}}");
        ground.passOnce();

        assertThat(ground.message(ConditionType.DEGRADED))
                .containsSubsequence("also mounts the PVC shared for backups", "the volume's host is gone");
    }

    @Test
    void zoneThatLeavesMayShareAHostWithItsSuccessor() {
        ground.runUntilIdle();
        ground.ring().hold();
        ground.apply("zones: [{name: zone-a}, {name: zone-b}, {name: zone-x}]");
        for (String pod : List.of("demo-zone-c-0", "demo-zone-x-0")) {
            ground.api.edit(Pod.class, pod, live -> live.getSpec().setNodeName("host-1"));
        }
        ground.runUntilIdle();

        assertThat(ground.condition(ConditionType.SCALING_LIMITED).status()).isEqualTo("False");
    }

    @Test
    void twoZonesOnOneHostAreNoTwoZones() {
        ground = Ground.of("""
                replicas: 3
                zones:
                - {name: zone-a, nodeSelector: {disktype: ssd}}
                - {name: zone-b, nodeSelector: {disktype: ssd}}
                - {name: zone-c, nodeSelector: {disktype: ssd}}
                """).runUntilIdle();
        ground.api.editAll(Pod.class, live -> live.getSpec().setNodeName("host-1"));
        ground.runUntilIdle();

        ground.assertCondition(
                ConditionType.SCALING_LIMITED, "ZonesShareAHost", "zone-a and zone-b and zone-c are both on host-1");
    }

    @Test
    void otherDurabilityIsNotTakenForWhatRuns() {
        ground.runUntilIdle();

        ground.apply("replication: {factor: 3, durability: os}");

        assertThat(ground.message(ConditionType.UPDATE_AVAILABLE)).contains("replication.durability fsync → os");
    }

    /** Objects without an owner remain when a KVCluster is deleted with {@code kubectl delete --cascade=orphan}. */
    @Test
    void objectsLeftByAnEarlierKVClusterOfThisNameAreTakenOver() {
        ground.runUntilIdle();
        List<String> pods = ground.podUids();
        Observer.OWNED.forEach(type -> ground.api.all(type).forEach(object -> orphan(ground, object)));
        ground.api.delete(KVCluster.class, "demo");

        ground.ask("uid-second", Ground.THREE);
        ground.runUntilIdle();

        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
        assertThat(ground.podUids()).isEqualTo(pods);
        assertThat(Observer.OWNED.stream().flatMap(type -> ground.api.all(type)))
                .filteredOn(object -> !object.getMetadata().getName().equals("demo-ca"))
                .allSatisfy(object -> assertThat(object.getMetadata()
                                .getOwnerReferences()
                                .getFirst()
                                .getUid())
                        .isEqualTo("uid-second"));
    }

    @Test
    void conditionThatIsNotAsItShouldBeAlwaysSaysWhy() {
        for (int pass = 0; pass < 8; pass++) {
            ground.runOnce();
            assertThat(ground.status().conditions())
                    .extracting(Condition::message)
                    .noneMatch(message -> message.isBlank() || message.endsWith(": "));
        }
    }

    @Test
    void availabilityIsUnknownWhileReadyPodsGiveTheOperatorNoAnswer() {
        ground.runUntilIdle();
        ground.api
                .all(Pod.class)
                .forEach(pod -> ground.nodes.stop(pod.getStatus().getPodIP()));

        ground.passOnce();
        assertThat(ground.condition(ConditionType.AVAILABLE).status()).isEqualTo("Unknown");

        ground.runUntilIdle();
        assertThat(ground.condition(ConditionType.AVAILABLE).status()).isEqualTo("False");
    }

    @Test
    void aClusterThatNeverBecomesAvailableIsDegraded() {
        ground.keepPending("demo-zone-a-0");
        ground.runUntilIdle().runAfter(Duration.ofMinutes(4));
        assertThat(ground.condition(ConditionType.DEGRADED).status()).isEqualTo("False");

        ground.runAfter(Duration.ofMinutes(1));
        ground.assertCondition(
                ConditionType.DEGRADED,
                ground.condition(ConditionType.AVAILABLE).reason(),
                "demo-zone-a-0");

        ground.start("demo-zone-a-0");
        assertThat(ground.runUntilIdle().status().phase()).isEqualTo("Ready");
    }

    @Test
    void aMistypedImageIsNotBlamedOnTheVolume() {
        ground.runUntilIdle();
        ground.breakImage("typo");

        ground.apply("image: typo");

        assertThat(ground.message(ConditionType.PROGRESSING))
                .contains("Correct spec.image")
                .doesNotContain("volume");
    }

    @ParameterizedTest
    @CsvSource({"CRASH", "PENDING"})
    void aPodThatFailsWithANewSpecIsNotBlamedOnTheVolume(Ground.PodFault fault) {
        ground.runUntilIdle();
        ground.failOtherPods(fault);

        ground.apply("resources: {requests: {cpu: '900'}}");

        assertThat(ground.message(ConditionType.PROGRESSING)).contains("revert").doesNotContain("volume");
    }

    @Test
    void requestedRestartIsCalledSo() {
        ground.runUntilIdle();
        ground.change("pod: {annotations: {kvorum.dev/restarted-at: now}}");
        ground.passOnce();
        assertThat(ground.message(ConditionType.PROGRESSING)).endsWith("a restart was requested");
    }

    /** The API server lets nobody set the number back. */
    @Test
    void shardsThatAreTooFewToSplitLeaveTheClusterReady() {
        ground.change("shards: 4");
        ground.runUntilIdle().change("shards: 8");
        assertThat(ground.runUntilIdle().status().phase()).isEqualTo("Ready");
        assertThat(ground.message(ConditionType.SCALING_LIMITED)).contains("at least 8 shards");
    }

    @Test
    void aLastingNoticeDoesNotHideAnUnlistedBucketOrAFailedRequest() {
        ground.change("buckets: [{name: default}, {name: orders, write: all}]");
        ground.api.volumes.limitTo("1Ti");
        ground.runUntilIdle().updateOperator("kvorum/kv-node:9.9.9");
        ground.change("storage: {size: 200Ti}");
        ground.runUntilIdle().change("storage: {size: 10Gi}\nbuckets: [{name: default}]");

        assertThat(ground.runUntilIdle().message(ConditionType.UPDATE_AVAILABLE))
                .contains("9.9.9", "requests 200Ti", "kvorum.dev/delete-buckets=orders.00000000");
    }

    @Test
    void beforeTheFirstLeaderNothingIsWrong() {
        ground.nodes.loseLeaders();

        ground.runUntilIdle();

        assertThat(ground.condition(ConditionType.DEGRADED).status()).isEqualTo("False");
        assertThat(Objects.requireNonNull(ground.status().ring()).leader()).isNull();
    }

    @Test
    void objectOfAnotherOwnerIsNotWrittenOver() {
        ground.api.put(new ServiceBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName("demo-kv")
                .endMetadata()
                .withNewSpec()
                .addToSelector("app", "shop")
                .endSpec()
                .build());

        ground.runUntilIdle();

        ground.assertCondition(ConditionType.DEGRADED, "NameTaken", "Service demo-kv");
        assertThat(ground.api.get(Service.class, "demo-kv").getSpec().getSelector())
                .containsOnlyKeys("app");
    }

    private static <T extends HasMetadata> void orphan(Ground ground, T object) {
        @SuppressWarnings("unchecked")
        Class<T> type = (Class<T>) object.getClass();
        ground.api.edit(
                type, object.getMetadata().getName(), live -> live.getMetadata().setOwnerReferences(List.of()));
    }
}
