package dev.kvorum.operator.plan.replace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.fake.FakeHosts;
import dev.kvorum.operator.fake.FakeRing;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.RingOrder;
import dev.kvorum.operator.observe.host.HostSeen;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests each rule of a replacement: that it holds the deletion up, and that the status names it. */
@Tag("slow")
class ReplacementTest {

    private static final String POD = "demo-zone-c-0";
    private static final String CLAIM = "data-" + POD;
    private static final String OTHER = "demo-zone-b-0";

    private final FakeHosts hosts = FakeHosts.ofThree();
    private final Ground ground = hosts.ground();
    private final FakeRing ring = ground.ring();
    private final String uid = ground.claimUid(POD);

    @Test
    void goneNodeIsReplacedAfterItsTimeAlsoByAnotherOperator() {
        ground.change("replaceAfter: 7m");
        hosts.vanish(POD);
        pass(2);
        ground.restartOperator();
        assertHeld("has not been dead for spec.replaceAfter (7m)");
        assertThat(degraded()).contains("`kubectl -n default annotate pvc " + CLAIM + " kvorum.dev/replace=true`");

        assertReplaced();
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
        assertThat(ground.api.all(Event.class)).map(Event::getReason).contains("NodeGone", "NodeReplaced");
        assertThat(notes()).doesNotContainKeys(ClusterRef.DEAD, ClusterRef.REPLACING);
    }

    @Test
    void claimIsMarkedBeforeItAndThenThePodAreDeleted() {
        ground.giveUp(POD);
        ground.passOnce();

        assertThat(ground.api.takeWrites())
                .startsWith(
                        "overwrite PersistentVolumeClaim/" + CLAIM,
                        "remove PersistentVolumeClaim/" + CLAIM,
                        "remove Pod/" + POD);
        assertReplaced();
        assertThat(notes()).doesNotContainKey(ClusterRef.REPLACE);
    }

    @Test
    void noOtherNodeIsRestartedWhileARunningOneIsReplaced() {
        ground.change("image: kvorum/kv-node:0.2.0");
        ground.passOnce();
        ground.giveUp(POD);
        ground.runOnce();

        assertThat(ground.api.takeWrites()).contains("remove Pod/" + POD).noneMatch(write -> write.startsWith("evict"));
    }

    @Test
    void withoutReplaceAfterOnlyAPersonReplaces() {
        ground.change("replaceAfter: 0");
        hosts.vanish(POD);
        pass(1);
        assertHeld("spec.replaceAfter is 0");

        ground.giveUp(POD);
        assertReplaced();
    }

    @Test
    void nodeThatReturnsLosesItsNote() {
        ground.change("replaceAfter: 7d");
        hosts.switchOff(POD);
        assertThat(notes()).containsKey(ClusterRef.DEAD);

        ground.start(POD);
        ground.runUntilIdle();
        assertThat(notes()).doesNotContainKey(ClusterRef.DEAD);
    }

    @Test
    void clockThatJumpsOrANoteThatIsGarbledBeginsTheWaitAnew() {
        hosts.vanish(POD);
        ground.runAfter(Duration.ofHours(5)).runAfter(Duration.ofHours(-4));
        for (String note : List.of("soon/never", Instant.MIN + "/" + Instant.MAX, Instant.MAX + "/" + ground.now())) {
            ground.editClaim(POD, claim -> claim.getMetadata().getAnnotations().put(ClusterRef.DEAD, note));
            ground.runUntilIdle();
        }
        assertKept();
        assertReplaced();
    }

    @ParameterizedTest
    @ValueSource(strings = {"paused", "asleep"})
    void timeAtAStandstillDoesNotCount(String field) {
        hosts.vanish(POD);
        ground.change(field + ": true");
        pass(2);
        ground.apply(field + ": false");
        assertKept();
        assertReplaced();
    }

    @Test
    void cordonedHostKeepsItsVolumeUntilItIsOutOfService() {
        hosts.cordon(POD);
        hosts.switchOff(POD);
        assertHeld("its host is not proven gone: Node " + POD);

        hosts.taint(POD, HostSeen.OUT_OF_SERVICE);
        assertReplaced();
    }

    @Test
    void networkDiskIsKept() {
        hosts.tie(POD, "topology.kubernetes.io/zone", "zone-c");
        hosts.vanish(POD);
        assertHeld("its host is not proven gone: Node zone-c");

        hosts.tie(POD, "failure-domain.beta.kubernetes.io/zone", "zone-c");
        assertHeld("no Node at all has the label");

        hosts.tie(POD, "topology.kubernetes.io/zone", "renamed");
        ground.api.edit(Pod.class, POD, pod -> pod.getSpec().setNodeName("zone-c"));
        assertHeld("its host is not proven gone: Node zone-c");

        ground.api.edit(PersistentVolume.class, POD, volume -> volume.getSpec().setNodeAffinity(null));
        assertHeld("no volume that is tied to a host");
    }

    @Test
    void unreachableNeedsNoProofButAZoneThatIsThere() {
        ground.change("replaceWhen: Unreachable");
        hosts.switchOff(POD);
        hosts.cordon("zone-c");
        hosts.add("special", "zone-c", Instant.EPOCH);
        hosts.taint("special", "gpu");
        assertHeld("no ready, schedulable host");

        hosts.add("zone-c", "zone-c", ground.now());
        ground.runUntilIdle();
        assertThat(degraded()).contains("only just become ready");
        assertKept();
        assertReplaced();
    }

    @Test
    void onlyNodeOfAZoneThatRunsButIsCutOffIsKept() {
        ground.change("replaceWhen: Unreachable");
        ground.api.edit(Pod.class, POD, pod -> pod.getSpec().setNodeName(POD));
        ground.nodes.stop(ground.address(POD));
        ground.runUntilIdle();

        assertHeld("its whole zone is down");
    }

    @Test
    void whollyDeadZoneIsKept() {
        ground.change("replicas: 6");
        ground.runUntilIdle().loseHost("demo-zone-c-1");
        hosts.vanish(POD);

        assertHeld("its whole zone is down");
    }

    @Test
    void deadOrIncompleteReplicaHoldsUpAPersonToo() {
        hosts.vanish(POD);
        ground.end(OTHER);
        assertHeld("other replicas of its shards are not alive and complete: " + OTHER);

        ground.giveUp(POD);
        ground.start(OTHER);
        ring.lack(OTHER);
        assertHeld("other replicas of its shards are not alive and complete: " + OTHER);

        ring.complete(OTHER);
        assertReplaced();
    }

    @ParameterizedTest
    @ValueSource(strings = {"write: one", "sloppy: true"})
    void writeThatMayLieOnOneReplicaKeepsTheVolume(String setting) {
        ground.change("buckets: [{name: default}, {name: carts, " + setting + "}]");
        hosts.vanish(POD);

        assertHeld("writes could be lost: bucket carts");
    }

    @Test
    void leaderBucketNeedsNothingMoreThanAnAuthorityThatIsLed() {
        ground.change("buckets: [{name: default}, {name: locks, mode: leader}]");
        ground.runUntilIdle().nodes.authority().loseLeader();
        ground.giveUp(POD);
        pass(1);
        assertThat(degraded()).contains(POD + " is not replaced: no metadata leader");
        assertKept();

        ground.nodes.authority().findLeader();
        assertReplaced();
    }

    @Test
    void rebuildOfOtherShardsGoesFirst() {
        ground.apply("replicas: 6");
        ring.lack("demo-zone-a-1");
        hosts.vanish(POD);

        assertHeld("another replacement or rebuild is running: demo-zone-a-1");
    }

    @Test
    void voterIsKeptWhileTheMajorityNeedsIt() {
        ground.change("replicas: 9");
        ground.runUntilIdle().end(OTHER);
        ground.giveUp(POD);

        assertHeld("no majority without its vote");
    }

    @Test
    void twoRequestsAreMetOneAfterTheOther() {
        ground.giveUp(OTHER);
        ground.giveUp(POD);
        ground.runUntilIdle();
        assertThat(ground.claimUid(POD)).isEqualTo(uid);

        ring.complete(OTHER);
        ground.runUntilIdle();
        assertThat(ground.claimUid(POD)).isNotEqualTo(uid);
    }

    @Test
    void withoutTheRightToReadNodesOnlyAPersonReplaces() {
        ground.change("replaceWhen: Unreachable");
        hosts.switchOff(POD);
        ground.api.deleteAll(Node.class);
        assertHeld("Kubernetes lists no Nodes");

        ground.api.hideHosts();
        assertHeld("rbac.readNodes");

        ground.giveUp(POD);
        assertReplaced();
    }

    @Test
    void nodesThatCannotCheckAreNotAsked() {
        ground.nodes.keys.raiseFeatureLevel(9);
        hosts.vanish(POD);

        assertHeld("below feature level 10");
    }

    @Test
    void nothingIsDeletedUnlessTheAuthorityAgrees() {
        ground.giveUp(POD);
        for (int status : List.of(0, 400, 409, 503)) {
            ground.failCall(1, () -> new NodeAdminException("no " + status, status));
            ground.passOnce();

            assertKept();
            assertThat(degraded()).contains(POD + " is not replaced: no " + status);
        }
    }

    @Test
    void answersThatAreOutdatedDeleteNothing() {
        hosts.vanish(POD);
        ground.nodes.stopPolls();
        ground.letTimePass(now -> now.plusSeconds(90));
        ground.end(OTHER);
        ground.passOnce();
        assertThat(degraded()).containsPattern("is not replaced: [^ ]+ does not answer");

        ground.start(OTHER, POD);
        ground.passOnce();
        assertThat(degraded()).contains("can still reach it");
        assertKept();
    }

    @Test
    void requestThatOnlyTheCacheStillShowsDeletesNothing() {
        ground.giveUp(POD);
        ground.api.stopWatches();
        ground.editClaim(POD, claim -> claim.getMetadata().getAnnotations().remove(ClusterRef.REPLACE));
        ground.passOnce();

        assertKept();
    }

    @Test
    void podThatWaitsForTheDeletedClaimIsDeletedAgain() {
        hosts.vanish(POD);
        Pod early = ground.api.get(Pod.class, POD);
        early.getMetadata().setUid(null);
        ground.giveUp(POD);
        ground.passOnce();
        ground.api.delete(PersistentVolumeClaim.class, CLAIM);
        ground.api.put(early);
        ground.passOnce();

        assertThat(ground.api.has(Pod.class, POD)).isFalse();
    }

    @Test
    void newPodThatCannotStartKeepsItsNewClaim() {
        ground.change("replaceWhen: Unreachable");
        ground.editClaim(POD, claim -> claim.getMetadata().setFinalizers(List.of()));
        hosts.switchOff(POD);
        assertReplaced();
        String second = ground.claimUid(POD);
        pass(2);

        assertThat(ground.claimUid(POD)).isEqualTo(second);
        assertThat(degraded()).contains(POD + " is being replaced, and its new pod has not started");
    }

    @Test
    void leavingNodeWhoseMachineIsGoneIsGivenUp() {
        String fourth = "demo-zone-a-1";
        ground.apply("replicas: 4");
        hosts.tie(fourth, "kubernetes.io/hostname", "gone");
        ring.hold();
        ground.change("replicas: 3");
        ground.runUntilIdle().loseHost(fourth);
        ring.standIn("copying", fourth, "demo-zone-a-0");
        pass(2);

        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
        assertThat(ground.api.has(PersistentVolumeClaim.class, "data-" + fourth))
                .isFalse();
    }

    /** Lets this many times two minutes pass. */
    private void pass(int times) {
        for (int time = 0; time < times; time++) {
            ground.runAfter(Duration.ofMinutes(2));
        }
    }

    private Map<String, String> notes() {
        return ground.api.get(PersistentVolumeClaim.class, CLAIM).getMetadata().getAnnotations();
    }

    private String degraded() {
        return ground.message(ConditionType.DEGRADED);
    }

    private void assertHeld(String rule) {
        pass(1);
        assertKept();
        assertThat(degraded()).contains(POD + " is not replaced: ", rule);
        assertThat(ground.condition(ConditionType.DEGRADED).reason()).isEqualTo("NodeGone");
    }

    private void assertKept() {
        assertThat(ring.isLost(ring.id(POD))).isFalse();
        assertThat(ground.claimUid(POD)).isEqualTo(uid);
        assertThat(ground.api.get(PersistentVolumeClaim.class, CLAIM).isMarkedForDeletion())
                .isFalse();
    }

    private void assertReplaced() {
        pass(1);
        assertThat(ground.claimUid(POD)).as(degraded()).isNotEqualTo(uid);
        assertThat(ring.orders()).containsExactly(new RingOrder.LoseIfSafe(ring.id(POD), "volume-of-" + ring.id(POD)));
    }
}
