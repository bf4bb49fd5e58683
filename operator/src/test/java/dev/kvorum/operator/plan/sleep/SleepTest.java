package dev.kvorum.operator.plan.sleep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.status.Condition;
import dev.kvorum.operator.fake.FakeRing;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.observe.ClaimSize;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code spec.asleep} with whole passes. */
@Tag("slow")
class SleepTest {

    private static final String ASLEEP = "asleep: true\n";
    private static final String AWAKE = "asleep: false\n";

    private final Ground ground = Ground.ofThree().runUntilIdle();
    private final FakeRing ring = ground.nodes.authority().ring();

    @Test
    void sleepKeepsVolumesAndRingWhateverThePolicies() {
        change("storage: {whenScaled: Delete, whenDeleted: Delete}\nreplaceWhen: Unreachable\nreplaceAfter: 1m");
        List<PersistentVolumeClaim> claims = claims();
        long warnings = warnings();

        change(ASLEEP);
        ground.restartOperator();
        ground.runAfter(Duration.ofHours(10));
        assertAsleep();
        assertThat(warnings()).isEqualTo(warnings);
        assertThat(ground.api.all(PodDisruptionBudget.class)).isEmpty();

        ground.change(AWAKE);
        ground.passOnce();
        assertThat(ground.cluster().getStatus().phase()).isEqualTo("Starting");
        assertWakesWith(3);
        assertThat(claims()).isEqualTo(claims);
        assertThat(ring.orders()).isEmpty();
    }

    @Test
    void nightDoesNotCountTowardsAReplacement() {
        String claim = ground.claimUid("demo-zone-a-0");
        change("replicas: 4\nreplaceWhen: Unreachable");
        ground.end("demo-zone-a-0");
        ground.runUntilIdle();
        change(ASLEEP);
        ground.runAfter(Duration.ofHours(10));
        change(AWAKE);

        assertThat(ground.claimUid("demo-zone-a-0")).isEqualTo(claim);
    }

    @ParameterizedTest
    @CsvSource({"3, 4, 1", "3, 4, 2", "3, 4, 5", "4, 3, 2"})
    void ringChangeGoesOnAfterASleepAtAnyPass(int from, int to, int passes) {
        change("storage: {whenScaled: Delete}\nreplicas: " + from);
        ring.hold();
        ground.change("replicas: " + to);
        IntStream.range(0, passes).forEach(_ -> ground.runOnce());
        change(ASLEEP);
        assertAsleep();
        assertThat(claims()).hasSize(4);

        ground.change(AWAKE);
        ground.passOnce();
        assertThat(ground.api.get(StatefulSet.class, "demo-zone-a").getSpec().getReplicas())
                .isEqualTo(2);
        ground.runUntilIdle();
        ring.finish();
        assertWakesWith(to);
    }

    @Test
    void volumesGrowInSleepAndOtherEditsWaitForTheFormerNodes() {
        change(ASLEEP);
        change("storage: {size: 20Gi}\nimage: kvorum/kv-node:0.2.0\n"
                + "zones: [{name: zone-a}, {name: zone-b}, {name: zone-x}]");
        assertAsleep();
        assertThat(claims()).map(claim -> ClaimSize.of(claim).gotBytes() >> 30).containsExactly(20L, 20L, 10L);

        ground.change(AWAKE);
        ground.passOnce();
        ground.stopPods();
        assertThat(images()).hasSize(3).containsOnly("kvorum/kv-node:0.1.0");
        assertThat(ground.api.has(Pod.class, "demo-zone-c-0")).isTrue();

        assertWakesWith(3);
        assertThat(images()).containsOnly("kvorum/kv-node:0.2.0");
        assertThat(ground.api.has(Pod.class, "demo-zone-x-0")).isTrue();
    }

    @Test
    void certificateIsRenewedInSleepAndThePeerKeyAfterIt() {
        change(ASLEEP);
        ground.runAfter(Duration.ofDays(400));
        assertThat(Objects.requireNonNull(ground.keys().keys().doors()).leaf().getNotAfter())
                .isAfter(ground.now());
        assertThat(ground.keys().policy().accept()).containsExactly(1);

        assertWakesWith(3);
        assertThat(ground.keys().policy().accept()).containsExactly(2);
    }

    @Test
    void autoscalerKeepsItsSize() {
        change("replicas: 6");
        change("replicas: 3\nautoscaling: {mode: Auto, minReplicas: 3, maxReplicas: 9, targets: {opsPerNode: 100}}");
        ground.sample(5);
        change(ASLEEP);

        assertThat(ground.sample(7_200)).isZero();
        assertWakesWith(6);
    }

    @Test
    void retentionPolicyTakesEffectInSleep() {
        change(ASLEEP + "storage: {whenDeleted: Delete}");
        assertThat(claims())
                .noneMatch(claim -> claim.getMetadata().getOwnerReferences().isEmpty());
        change("storage: {whenDeleted: Retain}");
        assertThat(claims())
                .allMatch(claim -> claim.getMetadata().getOwnerReferences().isEmpty());
    }

    @Test
    void deletedClaimKeepsTheClusterAwake() {
        ground.api.edit(
                PersistentVolumeClaim.class,
                "data-demo-zone-b-0",
                claim -> claim.getMetadata().setDeletionTimestamp(ground.now().toString()));
        change(ASLEEP);

        assertThat(images()).hasSize(3);
        assertThat(ground.condition(ConditionType.DEGRADED).message()).contains("spec.asleep is postponed");
    }

    @Test
    void podThatDoesNotEndIsNamed() {
        ground.loseHost("demo-zone-c-0");
        change(ASLEEP);

        assertThat(ground.cluster().getStatus().phase()).isEqualTo("Stopping");
        assertThat(ground.condition(ConditionType.ASLEEP).message())
                .isEqualTo("waiting for pods to stop: demo-zone-c-0");
    }

    @Test
    void pauseHoldsASleepButAnInvalidSpecDoesNot() {
        change(ASLEEP + "paused: true");
        assertThat(ground.condition(ConditionType.ASLEEP).status()).isEqualTo("False");
        change("paused: false\nstorage: {size: 10 GB}");
        assertThat(images()).isEmpty();
        change(AWAKE + "paused: true");
        assertThat(ground.condition(ConditionType.ASLEEP).status()).isEqualTo("True");
        change("paused: false");
        assertThat(images()).hasSize(3);
    }

    @Test
    void clusterThatIsMadeAsleepIsFoundedWhenItWakes() {
        Ground fresh = Ground.ofThree();
        fresh.change(ASLEEP);
        assertThat(fresh.runUntilIdle().cluster().getStatus().phase()).isEqualTo("Asleep");
        fresh.change(AWAKE);
        assertThat(fresh.runUntilIdle().cluster().getStatus().phase()).isEqualTo("Ready");
    }

    private void assertAsleep() {
        assertThat(images()).isEmpty();
        assertThat(ground.cluster().getStatus())
                .extracting("phase", "nodes", "ring.leader")
                .containsExactly("Asleep", "0/0", null);
        assertThat(ground.cluster().getStatus().conditions())
                .filteredOn(condition -> condition.status().equals("True"))
                .map(Condition::type)
                .containsExactly("Asleep");
    }

    private void assertWakesWith(int nodes) {
        change(AWAKE);
        assertThat(ground.cluster().getStatus())
                .extracting("phase", "readyReplicas")
                .containsExactly("Ready", nodes);
        assertThat(ground.api.all(PodDisruptionBudget.class)).hasSize(1);
    }

    private void change(String fragment) {
        ground.change(fragment);
        ground.runUntilIdle();
    }

    private List<PersistentVolumeClaim> claims() {
        return ground.api.all(PersistentVolumeClaim.class).toList();
    }

    private List<String> images() {
        return ground.api
                .all(Pod.class)
                .map(pod -> pod.getSpec().getContainers().getFirst().getImage())
                .toList();
    }

    private long warnings() {
        return ground.api
                .all(Event.class)
                .filter(event -> event.getType().equals("Warning"))
                .count();
    }
}
