package dev.kvorum.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.status.RingStatus;
import dev.kvorum.operator.fake.Calls.Kind;
import dev.kvorum.operator.fake.Calls.Moment;
import dev.kvorum.operator.fake.Calls.Trouble;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Duration;
import java.util.List;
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

    private final Ground ground = Ground.ofThree().runUntilIdle();

    @Test
    void oneSessionIsOpenedForAsLongAsAnOperatorLeads() {
        assertThat(ground.nodes.authority().operators()).containsExactly("kvorum-operator");

        ground.passOnce();
        assertThat(ground.nodes.authority().operators()).hasSize(1);

        ground.restartOperator();
        ground.runUntilIdle();
        assertThat(ground.nodes.authority().operators()).hasSize(2);
    }

    @Test
    void aNewBucketIsDeclaredUnderTheSession() {
        ground.apply(TWO_BUCKETS);

        assertThat(ground.nodes.authority().buckets()).extracting(Bucket::name).containsExactly("default", "orders");
        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).status()).isEqualTo("False");
        assertThat(ground.api.all(Event.class)).extracting(Event::getReason).contains("BucketDeclared");
    }

    @Test
    void otherLevelsOfABucketTakeEffectWithoutARestart() {
        List<String> before = ground.podUids();

        ground.apply("buckets: [{name: default, read: all, write: one}]");

        assertThat(ground.nodes.authority().buckets())
                .containsExactly(new Bucket("default", "quorum", "siblings", "all", "one", false, null));
        assertThat(ground.podUids()).isEqualTo(before);
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
        assertThat(ground.api.all(Event.class)).extracting(Event::getReason).contains("BucketAltered");
    }

    @Test
    void aNewOperatorDeclaresInItsFirstPass() {
        ground.restartOperator();
        ground.change(TWO_BUCKETS);

        ground.passOnce();

        assertThat(ground.nodes.authority().buckets()).hasSize(2);
    }

    @Test
    void aBucketThatIsDroppedStaysAndIsTold() {
        ground.apply(TWO_BUCKETS);

        ground.apply("buckets: [{name: default}]");

        assertThat(ground.nodes.authority().buckets()).hasSize(2);
        ground.assertCondition(
                ConditionType.UPDATE_AVAILABLE,
                "BucketsUnlisted",
                "keep their data: orders",
                "kvorum.dev/delete-buckets=orders.00000000");
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
    }

    @Test
    void aMisspeltBucketCanBeTakenBackWithItsDatabaseNumber() {
        for (String name : List.of("shop", "shpo", "shop")) {
            ground.apply("buckets: [{name: default}, {name: " + name + ", database: 1}]");

            assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
            assertThat(ground.nodes.authority().buckets())
                    .filteredOn(bucket -> bucket.database() != null)
                    .map(Bucket::name)
                    .containsExactly(name);
        }
        assertThat(ground.status().buckets())
                .map(bucket -> bucket.name() + " " + bucket.listed())
                .containsExactly("default true", "shop true", "shpo false");
    }

    @Test
    void theAnnotationDeletesOnlyTheUnlistedBucketWithThatId() {
        ground.change(TWO_BUCKETS);
        ground.annotate("delete-buckets", "orders, orders.00000000");
        assertThat(ground.runUntilIdle().nodes.authority().buckets()).hasSize(2);

        ground.change("buckets: [{name: default}]");
        assertThat(ground.runUntilIdle().nodes.authority().buckets()).hasSize(1);
        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).status()).isEqualTo("False");
        assertThat(ground.status().journal()).anyMatch(line -> line.contains("BucketDeleted"));

        ground.change(TWO_BUCKETS);
        ground.runUntilIdle().change("buckets: [{name: default}]");
        assertThat(ground.runUntilIdle().nodes.authority().buckets()).hasSize(2);
    }

    @Test
    void aBucketThatIsDeclaredWithOtherSettingsStaysAndTheDifferenceIsTold() {
        ground.nodes.authority().put(new Bucket("orders", "quorum", "siblings", "quorum", "quorum", false, null));

        ground.apply("buckets: [{name: default}, {name: orders, write: all, conflict: lww}]");

        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).reason()).isEqualTo("BucketsFixed");
        assertThat(ground.message(ConditionType.UPDATE_AVAILABLE))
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
        // Of the operator's next two calls, the first stores the new spec in the ConfigMap. Make the second fail, which
        // asks a node to create the bucket.
        ground.plan(new Trouble(
                ground.calls().count() + 1,
                Moment.BEFORE,
                () -> new NodeAdminException("bucket orders is conflict lww; use another name", 409, "bucket_exists")));

        ground.change(TWO_BUCKETS);

        assertThat(ground.passOnce()).isFalse();
        ground.assertCondition(ConditionType.DEGRADED, "AuthorityRefused", "orders: bucket orders is conflict lww");
    }

    /**
     * Nodes report a bucket's read and write quorums as strings of digits, while the spec has numbers. The operator
     * must treat "2" and 2 as equal.
     */
    @Test
    void aLevelThatIsANumberIsNoDifference() {
        ground.nodes.authority().put(new Bucket("orders", "quorum", "siblings", "2", "3", false, null));

        ground.apply("buckets: [{name: default}, {name: orders, read: 2, write: 3}]");

        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).reason()).isEqualTo("UpToDate");
    }

    @Test
    void aLevelThatOnlyNewerNodesKnowStaysAndIsTold() {
        ground.nodes.authority().put(new Bucket("orders", "quorum", "siblings", "quorum", "two_zones", false, null));

        ground.apply("buckets: [{name: default}, {name: orders, write: one}]");

        ground.assertCondition(
                ConditionType.UPDATE_AVAILABLE, "BucketsFixed", "orders (write two_zones, requested one)");
        assertThat(ground.condition(ConditionType.READY).reason()).isEqualTo("SpecWaits");
        assertThat(ground.nodes.authority().buckets())
                .filteredOn(bucket -> bucket.name().equals("orders"))
                .extracting(Bucket::write)
                .containsExactly("two_zones");
    }

    @Test
    void whoIsSupersededSaysSoOnceAndAsksForNothingMore() {
        ground.nodes.authority().openSession("another");
        int calls = ground.calls().of(Kind.NODE).size();

        ground.apply(TWO_BUCKETS);

        assertThat(ground.calls().of(Kind.NODE)).hasSize(calls + 1);
        assertThat(ground.nodes.authority().operators()).containsExactly("kvorum-operator", "another");
        assertThat(ground.nodes.authority().buckets()).hasSize(1);
        ground.assertCondition(ConditionType.DEGRADED, "SessionSuperseded", "another opened session 2");
        assertThat(ground.condition(ConditionType.AVAILABLE).status()).isEqualTo("True");
        ground.assertCondition(ConditionType.READY, "SpecWaits", "being created or changed: orders");
        assertThat(ground.events("Warning")).extracting(Event::getReason).contains("SessionSuperseded");
    }

    @Test
    void whoIsSupersededChangesNothingEvenWhileNoNodeAnswersUntilItIsRestarted() {
        ground.nodes.authority().openSession("another");
        ground.apply(TWO_BUCKETS);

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
        ground.nodes.authority().fallSilent();
        ground.change(TWO_BUCKETS);

        assertThat(ground.passOnce()).isFalse();
        assertThat(ground.condition(ConditionType.PROGRESSING).reason()).isEqualTo("AuthoritySilent");
        assertThat(ground.condition(ConditionType.AVAILABLE).status()).isEqualTo("True");
        ground.assertCondition(ConditionType.READY, "SpecWaits", "being created or changed: orders");

        ground.nodes.authority().speakAgain();
        ground.runUntilIdle();
        assertThat(ground.nodes.authority().buckets()).hasSize(2);
        assertThat(ground.condition(ConditionType.PROGRESSING).status()).isEqualTo("False");
    }

    @Test
    void withoutALeaderNothingIsAskedAndNewBucketsWait() {
        ground.nodes.authority().loseLeader();
        ground.restartOperator();
        ground.runUntilIdle();
        assertThat(ground.nodes.authority().operators()).hasSize(1);
        assertThat(ground.condition(ConditionType.PROGRESSING).status()).isEqualTo("False");
        assertThat(ground.condition(ConditionType.DEGRADED).status())
                .as("during an election")
                .isEqualTo("False");
        ground.runAfter(Duration.ofSeconds(10)).restartOperator();
        ground.passOnce();
        assertThat(ground.condition(ConditionType.DEGRADED).reason()).isEqualTo("NoLeader");
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
        assertThat(ring().leader()).isEqualTo("demo-zone-a-0");

        ground.apply(TWO_BUCKETS);
        assertThat(ground.condition(ConditionType.PROGRESSING).reason()).isEqualTo("AuthoritySilent");
        assertThat(ground.message(ConditionType.PROGRESSING)).endsWith("cannot be created or changed yet: orders");

        ground.nodes.authority().findLeader();
        ground.runUntilIdle();
        assertThat(ground.nodes.authority().operators()).hasSize(2);
        assertThat(ground.nodes.authority().buckets()).hasSize(2);
        assertThat(ground.condition(ConditionType.PROGRESSING).status()).isEqualTo("False");
        assertThat(ground.condition(ConditionType.DEGRADED).status()).isEqualTo("False");
    }

    @Test
    void votersAndLeaderAreInTheStatus() {
        RingStatus ring = ring();
        assertThat(ring.epoch()).isEqualTo(1);
        assertThat(ring.voters()).containsExactly("demo-zone-a-0", "demo-zone-b-0", "demo-zone-c-0");
        assertThat(ring.leader()).isEqualTo("demo-zone-a-0");

        PODS.forEach(pod -> ground.nodes.stop(ground.address(pod)));
        ground.runUntilIdle();
        assertThat(ring()).isEqualTo(ring);
    }

    @Test
    void aPausedOperatorAsksForNothing() {
        ground.restartOperator();
        ground.change("paused: true");
        ground.apply(TWO_BUCKETS);

        assertThat(ground.nodes.authority().operators()).hasSize(1);
        assertThat(ground.nodes.authority().buckets()).hasSize(1);
    }

    private RingStatus ring() {
        return Objects.requireNonNull(ground.status().ring());
    }
}
