package dev.kvorum.operator.plan.replace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.fake.FakeHosts;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSystemInfoBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the operator concludes from the host on which a node last ran. */
class HostsTest {

    private static final String POD = "demo-zone-c-0";

    private final FakeHosts hosts = FakeHosts.ofThree();
    private final Ground ground = hosts.ground();
    private final String uid = ground.claimUid(POD);

    @Test
    void lostLocalVolumeNeedsNoSpareWhereHostsAreMadeOnDemand() {
        loseAllHostsOfTheZone();
        assertThat(ground.claimUid(POD)).isEqualTo(uid);

        ground.apply("hostsOnDemand: true");
        assertThat(ground.claimUid(POD)).as(degraded()).isNotEqualTo(uid);
    }

    @Test
    void networkDiskOutlivesAZoneWithoutHostsOnDemandUnlessAPersonGivesItUp() {
        hosts.tie(POD, "topology.kubernetes.io/zone", "zone-c");
        ground.apply("hostsOnDemand: true");
        loseAllHostsOfTheZone();
        assertThat(ground.claimUid(POD)).isEqualTo(uid);

        ground.giveUp(POD);
        assertThat(ground.runUntilIdle().claimUid(POD)).isNotEqualTo(uid);
    }

    @Test
    void anotherMachineUnderTheSameNameProvesThatALocalVolumeIsGone() {
        runOn("first");
        dieOn("second");
        assertThat(ground.claimUid(POD)).as(degraded()).isNotEqualTo(uid);
        assertThat(ground.status().phase()).isEqualTo("Ready");
    }

    @ParameterizedTest
    @CsvSource({"first, first", "'', second", "first, ''"})
    void sameOrUnknownMachineProvesNothing(String before, String after) {
        runOn(before);
        dieOn(after);
        assertThat(ground.claimUid(POD)).isEqualTo(uid);
        assertThat(degraded()).contains("is ready", "kvorum.dev/replace=true").doesNotContain("taint");
    }

    @Test
    void networkDiskOutlivesTheOnlyMachineOfItsZone() {
        hosts.tie(POD, "topology.kubernetes.io/zone", "zone-c");
        ground.api.delete(Node.class, "zone-c");
        runOn("first");
        dieOn("second");
        assertThat(ground.claimUid(POD)).isEqualTo(uid);
    }

    @Test
    void machineThatWasReinstalledAroundItsDiskIsNotedAgain() {
        runOn("first");
        runOn("second");
        dieOn("second");
        assertThat(ground.claimUid(POD)).isEqualTo(uid);
    }

    @Test
    void hostIsAskedForOnceEvenWithoutThePermission() {
        ground.api.hideHosts();
        runOn("first");
        int reads = ground.api.reads();
        ground.runUntilIdle();
        assertThat(ground.api.reads()).isEqualTo(reads);
        assertThat(ground.status().phase()).isEqualTo("Ready");
    }

    @Test
    void podOfASilentHostIsNotCalledStopping() {
        ground.beginDeletion(Pod.class, POD);
        show("{type: Ready, status: 'False'}, {type: ContainersReady, status: 'True'}");
        assertThat(degraded()).contains("its host is not ready").doesNotContain("stopping");
    }

    @Test
    void hostIsCalledCordonedOnlyIfItIsTheOneWithTheVolume() {
        String pending = "{type: PodScheduled, status: 'False', lastTransitionTime: '2025-01-01T00:00:00Z', message: '"
                + "1 node(s) were unschedulable, 3 node(s) had volume node affinity conflict. preemption: 0/4 nodes'}";
        runOn("first");
        hosts.cordon("zone-c");
        show(pending);
        assertThat(degraded()).contains("node affinity conflict").doesNotContain("cordoned", "preemption");

        hosts.cordon(POD);
        show(pending);
        assertThat(degraded())
                .contains("its host is cordoned", "kubectl uncordon " + POD)
                .doesNotContain("replace");
    }

    private void loseAllHostsOfTheZone() {
        ground.api.delete(Node.class, "zone-c");
        hosts.vanish(POD);
        ground.runUntilIdle().runAfter(Duration.ofMinutes(2));
    }

    private void show(String conditions) {
        PodStatus status = Serialization.unmarshal("conditions: [" + conditions + "]", PodStatus.class);
        ground.api.edit(Pod.class, POD, pod -> pod.setStatus(status));
        ground.passOnce();
    }

    /** The container starts on this machine, in the same pod. */
    private void runOn(String machine) {
        become(machine);
        ground.api.edit(Pod.class, POD, pod -> {
            pod.getSpec().setNodeName(POD);
            pod.getStatus().getContainerStatuses().getFirst().setContainerID("on-" + machine);
        });
        ground.passOnce();
        ground.runUntilIdle();
    }

    private void dieOn(String machine) {
        ground.end(POD);
        become(machine);
        ground.runUntilIdle().runAfter(Duration.ofMinutes(2));
    }

    private void become(String machine) {
        ground.api.edit(
                Node.class,
                POD,
                node -> node.getStatus()
                        .setNodeInfo(new NodeSystemInfoBuilder()
                                .withMachineID(machine)
                                .build()));
    }

    private String degraded() {
        return ground.message(ConditionType.DEGRADED);
    }
}
