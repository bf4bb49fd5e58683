package dev.kvorum.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.KVCluster;
import dev.kvorum.crds.spec.KVClusterSpec;
import dev.kvorum.crds.status.KVClusterStatus;
import dev.kvorum.operator.fake.FakeStats;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how the autoscaler's decisions reach pods, status and Events in each mode. */
@Tag("slow")
class AutoscalingTest {
    private final Ground ground = Ground.ofThree().runUntilIdle();

    @Test
    void autoFollowsTheLoadAndLeavesTheSpecAlone() {
        mode("Auto");
        KVClusterSpec spec = ground.cluster().getSpec();

        serve(480);
        assertThat(status().nodes()).isEqualTo("6/6");
        serve(30);
        assertThat(status().nodes()).isEqualTo("3/3");

        assertThat(ground.cluster().getSpec()).isEqualTo(spec);
        assertThat(ground.api.all(Event.class).map(Event::getMessage))
                .anyMatch(text -> text.matches("wants 6 nodes. OpsHigh.*480 ops/s.*"))
                .anyMatch(text -> text.startsWith("wants 3 nodes. LoadLow"));
    }

    @Test
    void otherFiguresWithTheSameDecisionWakeNobody() {
        mode("Auto");
        assertThat(serve(100)).isPositive();

        assertThat(serve(90)).isZero();
    }

    @Test
    void recommendChangesOnlyTheStatus() {
        mode("Recommend");
        serve(480);
        assertThat(status().autoscaler()).extracting("targetReplicas").isEqualTo(6);
        assertThat(status().nodes()).isEqualTo("3/3");

        mode("Off");
        assertThat(status().autoscaler()).isNull();
        assertThat(serve(30)).isZero();
    }

    @Test
    void sizeOutlivesTheOperatorAndTheStatus() {
        mode("Auto");
        serve(480);

        ground.restartOperator();
        ground.api.edit(KVCluster.class, "demo", cluster -> cluster.setStatus(null));
        ground.runUntilIdle().sample(5);

        assertThat(status().nodes()).isEqualTo("6/6");
        assertThat(ground.nodes.authority().ring().orders()).hasSize(1);
    }

    @Test
    void growthThatIsHeldUpIsTakenBackWhenTheLoadFalls() {
        mode("Auto");
        ground.refusePods("exceeded quota");
        serve(480);
        assertThat(status().nodes()).isEqualTo("3/6");

        serve(30);
        assertThat(status().nodes()).isEqualTo("3/3");
    }

    @Test
    void ignoredReplicasAndTheMaximumAreReported() {
        mode("Auto");
        ground.change("replicas: 9");
        assertThat(ground.runUntilIdle()
                        .condition(ConditionType.SCALING_LIMITED)
                        .reason())
                .isEqualTo("ReplicasIgnored");
        assertThat(status().nodes()).isEqualTo("3/3");

        serve(900);
        assertThat(ground.condition(ConditionType.SCALING_LIMITED).message()).contains("raise maxReplicas");
    }

    @Test
    void claimCountsWhereTheVolumeIsTheHostsDiskAlsoAfterItWasEnlarged() {
        ground.change("""
                autoscaling: {mode: Recommend, minReplicas: 3, maxReplicas: 6, targets: {storageUtilization: 60},
                  scaleUp: {stabilizationSeconds: 10}, scaleDown: {stabilizationSeconds: 20}}
                """);
        ground.nodes.report(() -> FakeStats.onHostsDisk(7L << 30, 500L << 30));
        ground.runUntilIdle().sample(90);
        assertThat(status().autoscaler()).extracting("targetReplicas").isEqualTo(6);

        for (String zone : List.of("a", "b", "c")) {
            ground.api.edit(
                    PersistentVolumeClaim.class,
                    "data-demo-zone-" + zone + "-0",
                    claim -> claim.getSpec().getResources().setRequests(Map.of("storage", new Quantity("20Gi"))));
        }
        ground.runUntilIdle().sample(90);
        assertThat(status().autoscaler()).extracting("targetReplicas").isEqualTo(3);
    }

    @Test
    void figuresInTheStatusNameTheirTime() {
        mode("Auto");
        serve(100);
        serve(10);
        var shown = Objects.requireNonNull(status().autoscaler());
        assertThat(shown.reason()).contains("(at " + shown.since() + ": 100 ops/s");
    }

    @Test
    void annotationComparesTablesWithTheWholeVolumeButAFullNodeStillCounts() {
        ground.change("autoscaling: {mode: Recommend, maxReplicas: 6, targets: {storageUtilization: 60}}");
        ground.annotate("utilization-of-whole-volume", "true");
        ground.nodes.report(() -> FakeStats.onHostsDisk(20L << 30, 500L << 30));
        ground.runUntilIdle().sample(120);
        assertThat(status().autoscaler()).extracting("targetReplicas").isEqualTo(3);

        ground.nodes.report(() -> FakeStats.onHostsDisk(20L << 30, 1L << 30));
        ground.sample(120);
        assertThat(status().autoscaler()).extracting("targetReplicas").isEqualTo(6);
    }

    private void mode(String mode) {
        ground.change("""
                autoscaling: {mode: "%s", minReplicas: 3, maxReplicas: 6, targets: {opsPerNode: 100},
                  scaleUp: {stabilizationSeconds: 10}, scaleDown: {stabilizationSeconds: 20}}
                """.formatted(mode));
        ground.runUntilIdle();
    }

    private int serve(double perSecond) {
        ground.nodes.report(() -> FakeStats.serving(
                perSecond / ground.nodes.authority().ring().members().size()));
        return ground.sample(90);
    }

    private KVClusterStatus status() {
        return ground.cluster().getStatus();
    }
}
