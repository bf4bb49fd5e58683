package dev.kvorum.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.KVCluster;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what the operator does with existing volumes after the KVCluster, its status or a volume's content is lost. */
@Tag("slow")
class AdoptionTest {

    private static final String THREE = """
            replicas: 3
            zones: [{name: zone-a}, {name: zone-b}, {name: zone-c}]
            """;

    private Ground ground = Ground.of(THREE).runUntilIdle();

    @Test
    void clusterMadeAgainOverKeptVolumesFindsItsRing() {
        var documents = ground.nodes.accepted();

        ground.deleteCluster();
        ground.ask("uid-second", THREE);
        ground.runUntilIdle();

        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
        assertThat(ground.status().clusterId()).isEqualTo("uid-first");
        assertThat(ground.nodes.accepted()).isEqualTo(documents);
    }

    @Test
    void clusterMadeAgainWithAnotherSizeStartsTheNodesOfItsRing() {
        ground.deleteCluster();
        ground.ask("uid-second", THREE.replace("replicas: 3", "replicas: 6"));
        ground.runOnce();
        ground.stopPods();
        assertThat(ground.api.all(Pod.class)).hasSize(3);

        assertThat(ground.runUntilIdle().status().nodes()).isEqualTo("6/6");
    }

    @Test
    void clusterMadeAgainStartsJoinedNodesButNoRetiredOnes() {
        ground.change("replicas: 6");
        ground.runUntilIdle().change("replicas: 4");
        ground.runUntilIdle().deleteCluster();

        ground.ask("uid-second", THREE);
        ground.runOnce();
        ground.stopPods();

        assertThat(ground.api.all(Pod.class)).hasSize(4);
        assertThat(ground.runUntilIdle().status().nodes()).isEqualTo("3/3");
    }

    @Test
    void emptyVolumeAmongOldNodesGetsTheBootstrapDocument() {
        int sent = ground.nodes.sent();
        ground.nodes.beOld();

        ground.nodes.empty(ground.claimUid("demo-zone-b-0"));

        assertThat(ground.runUntilIdle().nodes.sent()).isEqualTo(sent + 1);
    }

    @Test
    void lostStatusIsRebuilt() {
        ground.api.edit(KVCluster.class, "demo", cluster -> cluster.setStatus(null));
        ground.runUntilIdle();

        assertThat(ground.status().clusterId()).isEqualTo("uid-first");
        assertThat(ground.status().phase()).isEqualTo("Ready");
    }

    @Test
    void lostMemoryOfEverythingButTheNodesIsRebuilt() {
        int sent = ground.nodes.sent();

        ground.api.edit(KVCluster.class, "demo", cluster -> cluster.setStatus(null));
        ground.api.edit(ConfigMap.class, "demo-config", map -> map.getData().clear());
        ground.api.editAll(
                PersistentVolumeClaim.class, live -> live.getMetadata().setAnnotations(null));
        ground.runUntilIdle();

        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
        assertThat(ground.nodes.sent()).isEqualTo(sent);
        assertThat(ground.claims())
                .allSatisfy(claim -> assertThat(claim.getMetadata().getAnnotations())
                        .containsEntry(ClusterRef.CLUSTER_ID, "uid-first"));
    }

    @Test
    void volumesOfDifferentClustersStopEverything() {
        ground = Ground.of(THREE);
        ground.runOnce();
        ground.runOnce();
        BootstrapDocument other = document("uid-other", "demo-zone-a-0");
        ground.nodes.foreign(ground.claimUid("demo-zone-a-0"), "demo-zone-a-0", other);
        ground.nodes.foreign(ground.claimUid("demo-zone-b-0"), "demo-zone-b-0", document("uid-third", "demo-zone-b-0"));

        ground.runUntilIdle();

        ground.assertCondition(
                ConditionType.DEGRADED,
                "ForeignVolumes",
                "demo-zone-a-0 says uid-other",
                "demo-zone-b-0 says uid-third");
        assertThat(ground.nodes.sent()).isZero();
        assertThat(ground.claims())
                .allSatisfy(claim ->
                        assertThat(claim.getMetadata().getAnnotations()).isNullOrEmpty());
    }

    @Test
    void emptyVolumeInAFoundedRingIsToldItsPlace() {
        ground.nodes.empty(ground.claimUid("demo-zone-b-0"));
        ground.runUntilIdle();

        assertThat(ground.nodes.accepted()).hasSize(3);
    }

    @Test
    void ringIsNotFoundedAgainOverVolumesThatAllCameBackEmpty() {
        Stream.of("demo-zone-a-0", "demo-zone-b-0", "demo-zone-c-0")
                .forEach(pod -> ground.nodes.empty(ground.claimUid(pod)));
        ground.runUntilIdle();

        assertThat(ground.condition(ConditionType.DEGRADED).reason()).isEqualTo("NoDataToCopy");
        assertThat(ground.nodes.accepted()).isEmpty();
    }

    @Test
    void fencedNodeIsNamedWithItsReason() {
        ground.nodes.fence(ground.claimUid("demo-zone-c-0"), "000017.sst is damaged");
        ground.runUntilIdle();

        ground.assertCondition(ConditionType.DEGRADED, "NodeFenced", "demo-zone-c-0", "000017.sst");
    }

    @Test
    void keptVolumesWaitForAQuorumOfTheirVoters() {
        ground.deleteCluster();
        ground.ask("uid-second", THREE);
        ground.nodes.stop(ground.address("demo-zone-a-0"));
        ground.nodes.stop(ground.address("demo-zone-b-0"));

        ground.runUntilIdle();

        ground.assertCondition(ConditionType.PROGRESSING, "VotersMissing", "demo-zone-a-0", "demo-zone-b-0");
    }

    @Test
    void volumeLostBeforeAnyNodeAcceptedIsFoundedAnew() {
        ground = Ground.of(THREE);
        ground.runOnce();
        ground.runOnce();
        ground.nodes.empty(ground.claimUid("demo-zone-a-0"));

        ground.runUntilIdle();

        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
    }

    private static BootstrapDocument document(String clusterId, String pod) {
        Ground other = Ground.of(THREE).runUntilIdle();
        BootstrapDocument founding =
                Objects.requireNonNull(other.nodes.accepted().get(other.claimUid(pod)));
        return new BootstrapDocument(
                clusterId,
                founding.generation(),
                founding.shards(),
                founding.factor(),
                founding.read(),
                founding.write(),
                founding.durability(),
                founding.nodes(),
                founding.voters(),
                founding.buckets(),
                null);
    }
}
