package dev.kvorum.operator.plan.spec;

import static dev.kvorum.operator.plan.step.ConditionType.PROGRESSING;
import static dev.kvorum.operator.plan.step.ConditionType.READY;
import static dev.kvorum.operator.plan.step.ConditionType.SECURE;
import static dev.kvorum.operator.plan.step.ConditionType.UPDATE_AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.KVUser;
import dev.kvorum.crds.spec.RedisConfig;
import dev.kvorum.crds.status.Condition;
import dev.kvorum.crds.user.KVUserStatus;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a KVCluster gets if its spec is silent about security and buckets. */
class DefaultsTest {

    private static final String OPEN = "security: {tls: Optional, anonymous: true}\n";
    private static final String RESTORE =
            "restore: {backup: latest, store: {s3: {bucket: backups, region: eu, workloadIdentity: true}}}";

    private Ground ground = Ground.withDefaults(Ground.THREE);

    @Test
    void aNewClusterIsAClosedShardedRedisThatIsReadyOnceItsFirstUserIs() {
        ground.runUntilIdle();
        ground.assertCondition(SECURE, "Closed", "TLS");
        assertThat(ground.api.get(ConfigMap.class, "demo-config").getData().get("accepted.json"))
                .contains("\"tls\":\"Required\"", "\"anonymous\":false");
        assertThat(buckets()).containsExactly("default sharded");
        assertThat(firstUser().getSpec().defaultBucket()).isEqualTo("default");
        ground.assertCondition(READY, "SpecWaits", "waiting for the KVUser demo-app");

        reportUser("True");
        ground.assertCondition(READY, "AllNodesServe", "ready");
        reportUser("False");
        ground.assertCondition(READY, "AllNodesServe", "ready");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            buckets: [{name: default}]                         | default quorum                | default
            buckets: [{name: locks, mode: leader}]             | default sharded, locks leader | default
            buckets: [{name: two, mode: leader, database: 2}]  | default quorum, two leader 2  | default
            shardedRedis: true                                 | default quorum, redis sharded 0 | redis
            """)
    void declaredBucketsStayWhatTheyAre(String spec, String buckets, String ofFirstUser) {
        start(spec);

        assertThat(String.join(", ", buckets())).isEqualTo(buckets);
        assertThat(firstUser().getSpec().defaultBucket()).isEqualTo(ofFirstUser);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {tls: Required, anonymous: false} | Closed           | true
            {anonymous: true}                 | AnonymousAllowed | false
            {tls: Optional, anonymous: true}  | AnonymousAllowed | false
            {tls: Optional, anonymous: false} | PlainAllowed     | true
            """)
    void removingSecurityChangesNoPolicy(String security, String reason, boolean getsUser) {
        start("security: " + security);
        var policy = ground.keys().policy();
        assertThat(ground.api.has(KVUser.class, "demo-app")).isFalse();

        ground.apply("security: null");

        assertThat(ground.keys().policy()).isEqualTo(policy);
        assertThat(ground.condition(SECURE).reason()).isEqualTo(reason);
        assertThat(ground.api.has(KVUser.class, "demo-app")).isEqualTo(getsUser);
    }

    @Test
    void retainedVolumesKeepTheirPolicyAndBucketsUnderAManifestThatSaysNothing() {
        start(OPEN + "buckets: [{name: default, maxPairBytes: 20000}]");
        applyAgain("replication: {read: one}");

        ground.assertCondition(SECURE, "AnonymousAllowed", "no credentials");
        ground.assertCondition(READY, "AllNodesServe", "ready");
        assertThat(ground.nodes.authority().buckets()).singleElement().satisfies(bucket -> {
            assertThat(bucket.maxPairBytes()).isEqualTo(20_000);
            assertThat(bucket.read()).isEqualTo("one");
        });
    }

    @Test
    void theSecretOfAFormerOpenClusterOpensNoNewOne() {
        start(OPEN);
        Secret ca = ground.api.get(Secret.class, "demo-ca");
        ground.deleteCluster();
        ground.api.deleteAll(PersistentVolumeClaim.class);
        ground.api.put(ca);
        ground.askExactly("demo", "uid-second", Ground.THREE);
        ground.runUntilIdle();

        assertThat(ground.keys().policy().anonymous()).isFalse();
    }

    @Test
    void lostSecretsOpenNoCluster() {
        ground.runUntilIdle();
        ground.nodes.keys.allowSplit();
        ground.api.deleteAll(Secret.class);
        ground.restartOperator();
        ground.runUntilIdle();

        assertThat(ground.keys().policy().anonymous()).isFalse();
    }

    @Test
    void anOpenClusterGetsNoExternalService() {
        start(OPEN);
        ground.apply("security: null\nexternal: {type: LoadBalancer}");

        ground.assertCondition(UPDATE_AVAILABLE, "ExternalWaits", "set spec.security");
    }

    @Test
    void aRestoredClusterHasTheBucketsOfItsBackupAndIsClosed() {
        ground = Ground.withDefaults(Ground.THREE + "buckets: [{name: default, mode: leader}]\n" + RESTORE);
        ground.nodes.loads.latest = "20270105T080000Z-0001";
        ground.nodes.loads.stored = List.of(
                new Bucket("default", "quorum", "lww", "quorum", "quorum", false, null),
                new Bucket("wide", "quorum", "siblings", "5", "one", false, null),
                Founding.bucket(dev.kvorum.crds.spec.Bucket.shardedRedisNamed("redis"), "quorum", "quorum")
                        .withDatabase(0));
        ground.runUntilIdle().apply("buckets: []");
        ground.assertCondition(PROGRESSING, "Restoring", "loading");
        ground.nodes.loads.restartFirst();
        ground.runUntilIdle();
        ground.nodes.loads.finish(1, 1, 1);
        ground.runUntilIdle();

        assertThat(buckets()).containsExactlyInAnyOrder("default quorum", "wide quorum", "redis sharded 0");
        assertThat(ground.nodes.authority().buckets())
                .extracting(bucket -> bucket.conflict() + " " + bucket.read())
                .contains("lww quorum", "siblings all");
        assertThat(firstUser().getSpec().defaultBucket()).isEqualTo("redis");
        ground.assertCondition(SECURE, "Closed", "TLS");
    }

    @Test
    void aRestoredClusterKeepsWhatClientsHadSetUnlessItsSpecDeclaresThatDifferently() {
        String listed = "buckets: [{name: default, config: {slowlog-max-len: 3, notify-keyspace-events: Eg}}]\n";
        ground = Ground.withDefaults(Ground.THREE + listed + RESTORE);
        ground.nodes.loads.latest = "20270105T080000Z-0001";
        String stored = """
                {name: default, mode: quorum, conflict: siblings, read: quorum, write: quorum,
                 config: {notify-keyspace-events: Eg}, configSet: {notify-keyspace-events: xE, slowlog-max-len: 9}}""";
        ground.nodes.loads.stored = List.of(Serialization.unmarshal("---\n" + stored, Bucket.class));
        ground.runUntilIdle().nodes.loads.finish(1, 1, 1);
        ground.runUntilIdle();

        assertThat(ground.nodes.authority().buckets())
                .extracting(Bucket::configSet)
                .containsExactly(new RedisConfig("xE", null, null, null, null));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestoreGivesNoEmptyRedisThePlaceOfTheBackupsKeys(boolean isOpen) {
        ground = Ground.withDefaults(Ground.THREE + (isOpen ? OPEN : "") + "shardedRedis: true\n" + RESTORE);
        ground.nodes.loads.latest = "20270105T080000Z-0001";
        ground.nodes.loads.stored = List.of(new Bucket("default", "quorum", "lww", "quorum", "quorum", false, null));
        ground.nodes.withKeys = Set.of("default");
        ground.runUntilIdle().nodes.loads.finish(1, 1, 1);
        ground.runUntilIdle();

        if (isOpen) {
            assertThat(buckets()).containsExactly("default quorum", "redis sharded");
        } else {
            assertThat(firstUser().getSpec().defaultBucket()).isEqualTo("default");
        }
    }

    @Test
    void aRecoveryAfterAnUndoDoesNotGuessTheApplicationsBucket() {
        recover("default", "restored");

        assertThat(ground.api.has(KVUser.class, "demo-app")).isFalse();
        ground.assertCondition(READY, "SpecWaits", "(default, restored)", "user create demo-app");
    }

    @Test
    void aUsersRedisFromTheBackupIsNotOfferedForDeletionBeforeItsUserIsApplied() {
        String own = UserRedis.shardedNameFor("cart");
        recover("default", own);
        reportUser("True");

        ground.assertCondition(UPDATE_AVAILABLE, "BucketsUnlisted", own + " came with the backup", "its KVUser");
        assertThat(ground.message(UPDATE_AVAILABLE)).doesNotContain("permanently");
    }

    private void recover(String... redisBuckets) {
        ground = Ground.withDefaults(Ground.THREE + RESTORE);
        ground.nodes.loads.latest = "20270105T080000Z-0001";
        ground.nodes.loads.buckets = List.of(redisBuckets);
        ground.nodes.loads.stored = Stream.of(redisBuckets)
                .map(name -> Founding.bucket(dev.kvorum.crds.spec.Bucket.shardedRedisNamed(name), "quorum", "quorum"))
                .toList();
        ground.runUntilIdle().nodes.loads.finish(1, 1, 1);
        ground.runUntilIdle();
    }

    private void start(String spec) {
        ground = Ground.withDefaults(Ground.THREE + spec).runUntilIdle();
    }

    private void applyAgain(String spec) {
        Secret ca = ground.api.get(Secret.class, "demo-ca");
        ground.deleteCluster();
        ground.api.put(ca);
        ground.askExactly("demo", "uid-second", Ground.THREE + spec);
        ground.runUntilIdle();
    }

    private KVUser firstUser() {
        return ground.api.get(KVUser.class, "demo-app");
    }

    private void reportUser(String truth) {
        var ready = new Condition("Ready", truth, 1L, ground.now().toString(), "Active", "");
        ground.api.edit(
                KVUser.class,
                "demo-app",
                user -> user.setStatus(new KVUserStatus(1L, null, List.of(ready), null, null)));
        ground.runUntilIdle();
    }

    private List<String> buckets() {
        return ground.nodes.authority().buckets().stream()
                .map(bucket -> (bucket.name() + " " + (bucket.spansSlots() ? "sharded" : bucket.mode()) + " "
                                + Objects.toString(bucket.database(), ""))
                        .strip())
                .toList();
    }
}
