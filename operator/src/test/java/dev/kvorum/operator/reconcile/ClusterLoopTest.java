package dev.kvorum.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.status.Condition;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.fake.Calls;
import dev.kvorum.operator.fake.FakeCluster;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Reason;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests whole passes: how a cluster is created, and what its status and events say. */
class ClusterLoopTest {

    private Ground ground = Ground.ofThree().runUntilIdle();

    @Test
    void newClusterBecomesReady() {
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
        assertThat(ground.condition(ConditionType.AVAILABLE).reason()).isEqualTo("EveryShardServes");
        assertThat(ground.condition(ConditionType.PROGRESSING).status()).isEqualTo("False");
        assertThat(ground.status().phase()).isEqualTo("Ready");
        assertThat(ground.status().nodes()).isEqualTo("3/3");
        assertThat(ground.status().clusterId()).isEqualTo("uid-first");
        assertThat(ground.nodes.accepted().values().stream().distinct()).hasSize(1);
    }

    @Test
    void everyConditionIsThereAndJudgesThePresentGeneration() {
        assertThat(ground.status().conditions())
                .extracting(Condition::type)
                .containsExactlyInAnyOrderElementsOf(Stream.of(ConditionType.values())
                        .filter(type -> !type.word().matches("Back.*|Archiving|Restored")) // only with these fields
                        .map(ConditionType::word)
                        .toList());
        assertThat(ground.status().conditions())
                .extracting(Condition::observedGeneration)
                .containsOnly(ground.cluster().getMetadata().getGeneration());
        assertThat(Stream.of(Reason.values()).map(Reason::word))
                .containsAll(ground.status().conditions().stream()
                        .map(Condition::reason)
                        .toList());
    }

    @Test
    void whatWasDoneAndWhatChangedIsToldInEventsOfTheCluster() {
        assertThat(ground.api
                        .all(Event.class)
                        .filter(event -> event.getMetadata().getName().startsWith("demo.")))
                .allSatisfy(
                        event -> assertThat(event.getInvolvedObject().getUid()).isEqualTo("uid-first"))
                .extracting(Event::getReason)
                .contains("Created", "Founded", "ClaimsMarked", "AllNodesServe", "EveryShardServes");

        ground.nodes.stop(ground.address("demo-zone-a-0"));
        ground.runUntilIdle();
        assertThat(ground.events("Warning")).extracting(Event::getReason).contains("NodeDown", "NodesMissing");
    }

    @Test
    void claimsRememberWhoseDataTheyHold() {
        assertThat(ground.api.all(PersistentVolumeClaim.class)).hasSize(3).allSatisfy(claim -> {
            assertThat(claim.getMetadata().getAnnotations()).containsEntry(ClusterRef.CLUSTER_ID, "uid-first");
            assertThat(claim.getMetadata().getAnnotations()).containsKey(ClusterRef.NODE_ID);
            assertThat(claim.getMetadata().getOwnerReferences()).isEmpty();
        });
    }

    @Test
    void claimsBelongToTheClusterExactlyWhileTheyAreToGoWithIt() {
        ground.apply("storage: {whenDeleted: Delete}");
        assertThat(ground.api.all(PersistentVolumeClaim.class))
                .flatExtracting(claim -> claim.getMetadata().getOwnerReferences())
                .extracting(OwnerReference::getUid)
                .containsExactly("uid-first", "uid-first", "uid-first");

        ground.apply("storage: {whenDeleted: Retain}");
        assertThat(ground.api.all(PersistentVolumeClaim.class))
                .flatExtracting(claim -> claim.getMetadata().getOwnerReferences())
                .isEmpty();
        assertThat(ground.api.all(PersistentVolumeClaim.class))
                .allSatisfy(claim -> assertThat(claim.getMetadata().getAnnotations())
                        .containsEntry(ClusterRef.CLUSTER_ID, "uid-first"));
    }

    /**
     * The disruption budget's {@code minAvailable} is one below the number of nodes. So while one node is down,
     * Kubernetes itself refuses to evict another, even if the operator is paused or down.
     */
    @Test
    void budgetKeepsAllNodesButOneAndNeedsNoWritingWhenOneIsDown() {
        PodDisruptionBudgetSpec budget = ground.budget();
        assertThat(budget.getMinAvailable()).isEqualTo(new IntOrString(2));
        assertThat(budget.getMaxUnavailable()).isNull();

        ground.nodes.stop(ground.address("demo-zone-a-0"));
        ground.runUntilIdle();

        assertThat(ground.budget()).isEqualTo(budget);
        assertThat(ground.condition(ConditionType.DEGRADED).reason()).isEqualTo("NodeDown");
        assertThat(ground.condition(ConditionType.AVAILABLE).status()).isEqualTo("True");
    }

    @Test
    void nodeThatDoesNotServeMayAlwaysLeaveItsHost() {
        assertThat(Ground.ofThree().runUntilIdle().budget().getUnhealthyPodEvictionPolicy())
                .isEqualTo("AlwaysAllow");
    }

    @Test
    void withoutAQuorumTheClusterIsNotAvailable() {
        ground.nodes.stop(ground.address("demo-zone-a-0"));
        ground.nodes.stop(ground.address("demo-zone-b-0"));
        ground.runUntilIdle();

        assertThat(ground.condition(ConditionType.AVAILABLE).reason()).isEqualTo("QuorumMissing");
    }

    @Test
    void clusterOfOneHasNoBudget() {
        ground = Ground.of("""
                replicas: 1
                zones: [{name: zone-a}]
                replication: {factor: 1}
                """).runUntilIdle();

        assertThat(ground.api.all(PodDisruptionBudget.class)).isEmpty();
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
    }

    @Test
    void refusalOfTheApiServerIsToldAndRepeated() {
        ground = Ground.ofThree();
        ground.plan(new Calls.Trouble(3, Calls.Moment.BEFORE, () -> FakeCluster.refused(403, "services is forbidden")));

        assertThat(ground.passOnce()).isFalse();
        ground.assertCondition(ConditionType.DEGRADED, "ApiRefused", "services is forbidden");

        ground.runUntilIdle();
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
    }
}
