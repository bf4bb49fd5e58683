package dev.kvorum.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.KVCluster;
import dev.kvorum.crds.status.RingStatus;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.fake.Calls.Kind;
import dev.kvorum.operator.fake.Calls.Moment;
import dev.kvorum.operator.fake.Calls.Trouble;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the operator's requests to the authority, and how the operator stops when another one takes over the cluster.
 */
@Tag("slow")
class AuthorityStepsTest {

    private static final List<String> PODS = List.of("demo-zone-a-0", "demo-zone-b-0", "demo-zone-c-0");
    private static final String TWO_BUCKETS = "buckets: [{name: default}, {name: orders, write: all}]";

    @Test
    void oneSessionIsOpenedForAsLongAsAnOperatorLeads() {
        Ground ground = Ground.ofThree().runUntilIdle();
        assertThat(ground.nodes.authority().operators()).containsExactly("kvorum-operator");

        ground.passOnce();
        assertThat(ground.nodes.authority().operators()).hasSize(1);

        ground.restartOperator();
        ground.runUntilIdle();
        assertThat(ground.nodes.authority().operators()).hasSize(2);
    }

    @Test
    void aNewBucketIsDeclaredUnderTheSession() {
        Ground ground = Ground.ofThree().runUntilIdle();

        ground.change(TWO_BUCKETS);
        ground.runUntilIdle();

        assertThat(ground.nodes.authority().buckets()).extracting(Bucket::name).containsExactly("default", "orders");
        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).status()).isEqualTo("False");
        assertThat(ground.api.all(Event.class)).extracting(Event::getReason).contains("BucketDeclared");
    }

    @Test
    void otherLevelsOfABucketTakeEffectWithoutARestart() {
        Ground ground = Ground.ofThree().runUntilIdle();
        List<String> before = uids(ground);

        ground.change("buckets: [{name: default, read: all, write: one}]");
        ground.runUntilIdle();

        assertThat(ground.nodes.authority().buckets())
                .containsExactly(new Bucket("default", "quorum", "siblings", "all", "one", false, null));
        assertThat(uids(ground)).isEqualTo(before);
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
        assertThat(ground.api.all(Event.class)).extracting(Event::getReason).contains("BucketAltered");
    }

    private static List<String> uids(Ground ground) {
        return ground.api.all(Pod.class).map(pod -> pod.getMetadata().getUid()).toList();
    }

    @Test
    void aNewOperatorDeclaresInItsFirstPass() {
        Ground ground = Ground.ofThree().runUntilIdle();
        ground.restartOperator();
        ground.change(TWO_BUCKETS);

        ground.passOnce();

        assertThat(ground.nodes.authority().buckets()).hasSize(2);
    }

    @Test
    void aBucketThatIsDroppedStaysAndIsTold() {
        Ground ground = Ground.ofThree().runUntilIdle();
        ground.change(TWO_BUCKETS);
        ground.runUntilIdle();

        ground.change("buckets: [{name: default}]");
        ground.runUntilIdle();

        assertThat(ground.nodes.authority().buckets()).hasSize(2);
        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).reason()).isEqualTo("BucketsUnlisted");
        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).message())
                .contains("keep their data: orders", "kvorum.dev/delete-buckets=orders.00000000");
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
    }

    @Test
    void aLastingNoticeDoesNotHideAnUnlistedBucketOrAFailedRequest() {
        Ground ground = Ground.ofThree();
        ground.change(TWO_BUCKETS);
        ground.api.volumes.limitTo("1Ti");
        ground.runUntilIdle().updateOperator("kvorum/kv-node:9.9.9");
        ground.change("storage: {size: 200Ti}");
        ground.runUntilIdle().change("storage: {size: 10Gi}\nbuckets: [{name: default}]");

        assertThat(ground.runUntilIdle()
                        .condition(ConditionType.UPDATE_AVAILABLE)
                        .message())
                .contains("9.9.9", "requests 200Ti", "kvorum.dev/delete-buckets=orders.00000000");
    }

    @Test
    void aMisspeltBucketCanBeTakenBackWithItsDatabaseNumber() {
        Ground ground = Ground.ofThree().runUntilIdle();
        for (String name : List.of("shop", "shpo", "shop")) {
            ground.change("buckets: [{name: default}, {name: " + name + ", database: 1}]");
            ground.runUntilIdle();

            assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
            assertThat(ground.nodes.authority().buckets())
                    .filteredOn(bucket -> bucket.database() != null)
                    .map(Bucket::name)
                    .containsExactly(name);
        }
        assertThat(ground.cluster().getStatus().buckets())
                .map(bucket -> bucket.name() + " " + bucket.listed())
                .containsExactly("default true", "shop true", "shpo false");
    }

    @Test
    void theAnnotationDeletesOnlyTheUnlistedBucketWithThatId() {
        Ground ground = Ground.ofThree().runUntilIdle();
        ground.change(TWO_BUCKETS);
        ground.api.edit(
                KVCluster.class,
                "demo",
                cluster -> cluster.getMetadata()
                        .setAnnotations(Map.of(ClusterRef.DELETE_BUCKETS, "orders, orders.00000000")));
        assertThat(ground.runUntilIdle().nodes.authority().buckets()).hasSize(2);

        ground.change("buckets: [{name: default}]");
        assertThat(ground.runUntilIdle().nodes.authority().buckets()).hasSize(1);
        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).status()).isEqualTo("False");
        assertThat(ground.cluster().getStatus().journal()).anyMatch(line -> line.contains("BucketDeleted"));

        ground.change(TWO_BUCKETS);
        ground.runUntilIdle().change("buckets: [{name: default}]");
        assertThat(ground.runUntilIdle().nodes.authority().buckets()).hasSize(2);
    }

    @Test
    void aBucketThatIsDeclaredWithOtherSettingsStaysAndTheDifferenceIsTold() {
        Ground ground = Ground.ofThree().runUntilIdle();
        ground.nodes.authority().put(new Bucket("orders", "quorum", "siblings", "quorum", "quorum", false, null));

        ground.change("buckets: [{name: default}, {name: orders, write: all, conflict: lww}]");
        ground.runUntilIdle();

        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).reason()).isEqualTo("BucketsFixed");
        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).message())
                .contains("orders (conflict siblings, requested lww; write quorum, requested all)")
                .contains("revert spec.buckets");
        assertThat(ground.nodes.authority().buckets())
                .filteredOn(bucket -> bucket.name().equals("orders"))
                .extracting(Bucket::write)
                .containsExactly("quorum");
    }

    /**
     * The cluster can refuse a new bucket if an administrator has just created one of that name, and the operator's
     * last poll did not show it.
     */
    @Test
    void aBucketThatTheAuthorityRefusesIsTold() {
        Ground ground = Ground.ofThree().runUntilIdle();
        // Of the operator's next two calls, the first stores the new spec in the ConfigMap. Make the second fail, which
        // asks a node to create the bucket.
        ground.plan(new Trouble(
                ground.calls().count() + 1,
                Moment.BEFORE,
                () -> new NodeAdminException("bucket orders is conflict lww; use another name", 409, "bucket_exists")));

        ground.change(TWO_BUCKETS);

        assertThat(ground.passOnce()).isFalse();
        assertThat(ground.condition(ConditionType.DEGRADED).reason()).isEqualTo("AuthorityRefused");
        assertThat(ground.condition(ConditionType.DEGRADED).message())
                .contains("orders: bucket orders is conflict lww");
    }

    /**
     * Nodes report a bucket's read and write quorums as strings of digits, while the spec has numbers. The operator
     * must treat "2" and 2 as equal.
     */
    @Test
    void aLevelThatIsANumberIsNoDifference() {
        Ground ground = Ground.ofThree().runUntilIdle();
        ground.nodes.authority().put(new Bucket("orders", "quorum", "siblings", "2", "3", false, null));

        ground.change("buckets: [{name: default}, {name: orders, read: 2, write: 3}]");
        ground.runUntilIdle();

        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).reason()).isEqualTo("UpToDate");
    }

    @Test
    void aLevelThatOnlyNewerNodesKnowStaysAndIsTold() {
        Ground ground = Ground.ofThree().runUntilIdle();
        ground.nodes.authority().put(new Bucket("orders", "quorum", "siblings", "quorum", "two_zones", false, null));

        ground.change("buckets: [{name: default}, {name: orders, write: one}]");
        ground.runUntilIdle();

        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).reason()).isEqualTo("BucketsFixed");
        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).message())
                .contains("orders (write two_zones, requested one)");
        assertThat(ground.condition(ConditionType.READY).reason()).isEqualTo("SpecWaits");
        assertThat(ground.nodes.authority().buckets())
                .filteredOn(bucket -> bucket.name().equals("orders"))
                .extracting(Bucket::write)
                .containsExactly("two_zones");
    }

    @Test
    void whoIsSupersededSaysSoOnceAndAsksForNothingMore() {
        Ground ground = Ground.ofThree().runUntilIdle();
        ground.nodes.authority().openSession("another");
        int calls = ground.calls().of(Kind.NODE).size();

        ground.change(TWO_BUCKETS);
        ground.runUntilIdle();

        assertThat(ground.calls().of(Kind.NODE)).hasSize(calls + 1);
        assertThat(ground.nodes.authority().operators()).containsExactly("kvorum-operator", "another");
        assertThat(ground.nodes.authority().buckets()).hasSize(1);
        assertThat(ground.condition(ConditionType.DEGRADED).reason()).isEqualTo("SessionSuperseded");
        assertThat(ground.condition(ConditionType.DEGRADED).message()).contains("another opened session 2");
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
        assertThat(ground.api.all(Event.class).filter(event -> event.getType().equals("Warning")))
                .extracting(Event::getReason)
                .contains("SessionSuperseded");
    }

    @Test
    void whoIsSupersededChangesNothingEvenWhileNoNodeAnswersUntilItIsRestarted() {
        Ground ground = Ground.ofThree().runUntilIdle();
        ground.nodes.authority().openSession("another");
        ground.change(TWO_BUCKETS);
        ground.runUntilIdle();

        PODS.forEach(pod -> ground.nodes.stop(ground.address(pod)));
        ground.api.delete(Service.class, "demo-kv");
        ground.runUntilIdle();
        assertThat(ground.api.has(Service.class, "demo-kv")).isFalse();

        PODS.forEach(pod -> ground.nodes.resume(ground.address(pod)));
        ground.restartOperator();
        ground.runUntilIdle();
        assertThat(ground.api.has(Service.class, "demo-kv")).isTrue();
        assertThat(ground.nodes.authority().buckets()).hasSize(2);
        assertThat(ground.condition(ConditionType.DEGRADED).status()).isEqualTo("False");
    }

    @Test
    void aSessionThatTheAuthorityKnowsNothingOfIsFollowedByAnother() {
        Ground ground = Ground.ofThree().runUntilIdle();
        ground.nodes.authority().forgetSessions();
        ground.change(TWO_BUCKETS);

        assertThat(ground.passOnce()).isFalse();
        assertThat(ground.condition(ConditionType.PROGRESSING).reason()).isEqualTo("AuthoritySilent");

        ground.runUntilIdle();
        assertThat(ground.nodes.authority().operators()).hasSize(1);
        assertThat(ground.nodes.authority().buckets()).hasSize(2);
    }

    @Test
    void whoDoesNotHoldTheLeaseAsksForNothing() {
        Ground ground = Ground.ofThree().runUntilIdle();
        ground.loseLease();
        ground.change(TWO_BUCKETS);
        assertThat(ground.passOnce()).isFalse();

        ground.restartOperator();
        assertThat(ground.passOnce()).isFalse();

        assertThat(ground.nodes.authority().operators()).hasSize(1);
        assertThat(ground.nodes.authority().buckets()).hasSize(1);
    }

    @Test
    void withoutAMajorityTheOperatorWaitsAndGoesOn() {
        Ground ground = Ground.ofThree().runUntilIdle();
        ground.nodes.authority().fallSilent();
        ground.change(TWO_BUCKETS);

        assertThat(ground.passOnce()).isFalse();
        assertThat(ground.condition(ConditionType.PROGRESSING).reason()).isEqualTo("AuthoritySilent");
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");

        ground.nodes.authority().speakAgain();
        ground.runUntilIdle();
        assertThat(ground.nodes.authority().buckets()).hasSize(2);
        assertThat(ground.condition(ConditionType.PROGRESSING).status()).isEqualTo("False");
    }

    @Test
    void withoutALeaderNothingIsAskedAndNewBucketsWait() {
        Ground ground = Ground.ofThree().runUntilIdle();
        ground.nodes.authority().loseLeader();
        ground.restartOperator();
        ground.runUntilIdle();
        assertThat(ground.nodes.authority().operators()).hasSize(1);
        assertThat(ground.condition(ConditionType.PROGRESSING).status()).isEqualTo("False");
        assertThat(ground.condition(ConditionType.DEGRADED).reason()).isEqualTo("NoLeader");
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
        assertThat(ring(ground).leader()).isEqualTo("demo-zone-a-0");

        ground.change(TWO_BUCKETS);
        ground.runUntilIdle();
        assertThat(ground.condition(ConditionType.PROGRESSING).reason()).isEqualTo("AuthoritySilent");
        assertThat(ground.condition(ConditionType.PROGRESSING).message())
                .endsWith("cannot be created or changed yet: orders");

        ground.nodes.authority().findLeader();
        ground.runUntilIdle();
        assertThat(ground.nodes.authority().operators()).hasSize(2);
        assertThat(ground.nodes.authority().buckets()).hasSize(2);
        assertThat(ground.condition(ConditionType.PROGRESSING).status()).isEqualTo("False");
        assertThat(ground.condition(ConditionType.DEGRADED).status()).isEqualTo("False");
    }

    @Test
    void beforeTheFirstLeaderNothingIsWrong() {
        Ground ground = Ground.ofThree();
        ground.nodes.loseLeaders();

        ground.runUntilIdle();

        assertThat(ground.condition(ConditionType.DEGRADED).status()).isEqualTo("False");
        assertThat(ring(ground).leader()).isNull();
    }

    @Test
    void votersAndLeaderAreInTheStatus() {
        Ground ground = Ground.ofThree().runUntilIdle();

        RingStatus ring = ring(ground);
        assertThat(ring.epoch()).isEqualTo(1);
        assertThat(ring.voters()).containsExactly("demo-zone-a-0", "demo-zone-b-0", "demo-zone-c-0");
        assertThat(ring.leader()).isEqualTo("demo-zone-a-0");

        PODS.forEach(pod -> ground.nodes.stop(ground.address(pod)));
        ground.runUntilIdle();
        assertThat(ring(ground)).isEqualTo(ring);
    }

    @Test
    void aPausedOperatorAsksForNothing() {
        Ground ground = Ground.ofThree().runUntilIdle();
        ground.restartOperator();
        ground.change("paused: true");
        ground.change(TWO_BUCKETS);
        ground.runUntilIdle();

        assertThat(ground.nodes.authority().operators()).hasSize(1);
        assertThat(ground.nodes.authority().buckets()).hasSize(1);
    }

    private static RingStatus ring(Ground ground) {
        return Objects.requireNonNull(ground.cluster().getStatus().ring());
    }
}
