package dev.kvorum.operator.plan.spec;

import static dev.kvorum.operator.plan.step.ConditionType.DEGRADED;
import static dev.kvorum.operator.plan.step.ConditionType.READY;
import static dev.kvorum.operator.plan.step.ConditionType.UPDATE_AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.status.BucketStatus;
import dev.kvorum.operator.fake.FakeAuthority;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the cluster's own Redis, and what passes over a cluster do with the Redis buckets of its KVUsers. */
class RedisBucketsTest {

    private static final String SHOP = UserRedis.nameFor("shop");
    private static final String SHARDED = UserRedis.shardedNameFor("shop");
    private static final String BY_HAND = "mode: leader, oneSlot: true, scripts: true, maxPairBytes: 67117056";

    private final Ground ground = Ground.ofThree();

    @Test
    void oneLineBootstrapsARedisThatAnEntryRefinesAndThatOutlivesTheLine() {
        ground.apply("redis: true");
        assertThat(Serialization.asJson(held("redis"))).isEqualTo("""
                {"name":"redis","mode":"leader","conflict":"siblings","read":"quorum","write":"quorum","sloppy":false,\
                "database":0,"oneSlot":true,"maxPairBytes":67117056,"scripts":true,"redis":true}""");
        List<String> pods = ground.podUids();

        ground.apply("buckets: [{name: default}, {name: redis, redis: true, maxBytes: 1Mi}, {name: a, redis: true}]");
        assertThat(held("redis").maxBytes()).isEqualTo(1 << 20);
        assertThat(held("redis").database()).isZero();
        assertThat(held("a")).isEqualTo(UserRedis.named("a"));

        ground.apply("redis: false\nbuckets: [{name: default}, {name: a, redis: true}]");
        assertThat(held("redis").database()).isZero();
        ground.assertCondition(UPDATE_AVAILABLE, "BucketsUnlisted", "keep their data: redis;");
        assertThat(ground.podUids()).isEqualTo(pods);
    }

    @Test
    void oneLineBootstrapsAShardedRedisThatAnEntryRefines() {
        ground.apply("shardedRedis: true");
        assertThat(Serialization.asJson(held("redis"))).isEqualTo("""
                {"name":"redis","mode":"leader","conflict":"siblings","read":"quorum","write":"quorum","sloppy":false,\
                "database":0,"maxPairBytes":67117056,"scripts":true,"redis":true,"crossSlot":true}""");

        ground.apply("buckets: [{name: default}, {name: redis, redis: true, crossSlot: true, pipelineOrder: key}]");
        assertThat(held("redis").pipelineOrder()).isEqualTo("key");
        assertThat(held("redis").database()).isZero();
        assertThat(ground.status().buckets().getLast())
                .matches(bucket -> bucket.redis() && bucket.crossSlot() && !bucket.oneSlot());
    }

    /** The API server refuses the switch, but not if the KVCluster is deleted and created again on its volumes. */
    @ParameterizedTest
    @CsvSource({"redis, shardedRedis", "shardedRedis, redis"})
    void aSwitchToTheOtherKindLeavesClientsWithTheirKeys(String former, String other) {
        ground.apply(former + ": true");
        List<Bucket> before = authority().buckets();

        ground.apply(former + ": false\n" + other + ": true");

        assertThat(authority().buckets()).isEqualTo(before);
        ground.assertCondition(READY, "SpecWaits", "redis (oneSlot", "revert spec." + other + " or", "copy the keys");
    }

    @Test
    void aShardedRedisWaitsForItsLevelAndTakesDatabaseZeroOnlyWhenAsked() {
        String large = "buckets: [{name: default}, {name: large, redis: true, crossSlot: true%s}]";
        ground.apply("redis: true");
        authority().lowerFeatureLevel();
        ground.nodes.keys.raiseFeatureLevel(17);
        ground.apply(large.formatted(""));
        ground.assertCondition(READY, "SpecWaits", "need feature level 20", "release 0.4.0 or later: large");
        ground.assertCondition(DEGRADED, "Healthy", "nothing");

        authority().raiseFeatureLevel();
        ground.runUntilIdle().runUntilIdle();
        assertThat(held("large").database()).isNull();
        assertThat(held("redis").database()).isZero();

        ground.apply("redis: false\n" + large.formatted(", database: 0")).runUntilIdle();
        assertThat(held("large").database()).isZero();
        ground.assertCondition(UPDATE_AVAILABLE, "BucketsUnlisted", "keep their data: redis;");
    }

    @Test
    void aBucketWithSettingsOfRedisNamesTheReleaseThatItWaitsFor() {
        ground.apply("redis: true");
        authority().lowerFeatureLevel();
        ground.nodes.keys.raiseFeatureLevel(22);
        ground.apply("buckets: [{name: default}, {name: jobs, redis: true, config: {slowlog-max-len: 5}}]");

        ground.assertCondition(READY, "SpecWaits", "need feature level 23", "release 0.5.0 or later: jobs");
    }

    @Test
    void nodesThatAreTooOldToBootstrapAShardedRedisAreReportedAndGetTheNewImage() {
        ground.nodes.knowsShardedRedis = false;
        ground.change("shardedRedis: true");
        IntStream.range(0, 15).forEach(_ -> ground.runOnce());
        ground.assertCondition(DEGRADED, "FoundingRefused", "too old", "update spec.image");

        ground.change("image: kvorum/kv-node:newer");
        IntStream.range(0, 15).forEach(_ -> ground.runOnce());
        assertThat(ground.images()).containsOnly("kvorum/kv-node:newer");

        ground.nodes.knowsShardedRedis = true;
        assertThat(ground.runUntilIdle().condition(READY).status()).isEqualTo("True");
    }

    @Test
    void aSpecWithoutRedisIsStoredAndSentAsBefore() {
        ground.runUntilIdle();
        assertThat(Serialization.asJson(List.of(ground.cluster(), authority().buckets())))
                .doesNotContain("redis", "shardedRedis", "crossSlot", "pipelineOrder");
    }

    @Test
    void onOldNodesItWaitsWithoutTakingDatabaseZeroOrHoldingUpTheirUpdate() {
        ground.apply("buckets: [{name: default}, {name: old, database: 0}]");
        authority().lowerFeatureLevel();

        ground.apply("redis: true\nbuckets: [{name: default}]\nimage: kvorum/kv-node:newer");
        ground.assertCondition(READY, "SpecWaits", "need feature level 15", "spec.image");
        ground.assertCondition(DEGRADED, "Healthy", "nothing");
        assertThat(held("old").database()).isZero();
        assertThat(ground.images()).containsOnly("kvorum/kv-node:newer");

        authority().raiseFeatureLevel();
        ground.runUntilIdle().runUntilIdle();
        assertThat(held("redis").database()).isZero();
        assertThat(held("old").database()).isNull();
        assertThat(ground.condition(READY).status()).isEqualTo("True");
    }

    @Test
    void crossSlotWaitsForNewNodesBeforeItTakesDatabaseZero() {
        ground.apply("redis: true");
        authority().lowerFeatureLevel();
        ground.nodes.keys.raiseFeatureLevel(15);
        ground.apply("redis: false\nbuckets: [{name: default}, {name: a, mode: leader, crossSlot: true, database: 0}]");
        ground.assertCondition(READY, "SpecWaits", "need feature level 16", "spec.image");
        ground.assertCondition(DEGRADED, "Healthy", "nothing");
        assertThat(held("redis").database()).isZero();

        authority().raiseFeatureLevel();
        ground.runUntilIdle().runUntilIdle();
        assertThat(held("a").database()).isZero();
        assertThat(held("redis").database()).isNull();
    }

    @Test
    void crossSlotStaysWhileItsOrderChanges() {
        String spec = "buckets: [{name: default, mode: leader, crossSlot: %s}]";
        ground.apply(spec.formatted("true, pipelineOrder: key"));
        assertThat(Serialization.asJson(held("default"))).endsWith("\"crossSlot\":true,\"pipelineOrder\":\"key\"}");
        ground.apply(spec.formatted("true, pipelineOrder: connection"));
        assertThat(Serialization.asJson(held("default"))).endsWith("\"crossSlot\":true}");
        ground.apply(spec.formatted("false"));
        ground.assertCondition(READY, "SpecWaits", "default (crossSlot true, requested false)");
        assertThat(ground.status().buckets()).singleElement().matches(BucketStatus::crossSlot);
    }

    @Test
    void theBucketsOfTheFormerExampleStayAsTheyAre() {
        ground.apply("buckets: [{name: default}, {name: redis, database: 0, %s}, {name: redis-1, database: 1, %s}]"
                .formatted(BY_HAND, BY_HAND));
        List<Bucket> before = authority().buckets();

        ground.apply("redis: true\nbuckets: [{name: default}]");

        assertThat(authority().buckets()).isEqualTo(before);
        ground.assertCondition(READY, "SpecWaits", "redis (redis false, requested true); revert spec.redis");
    }

    @Test
    void aUsersRedisIsReportedAndDeletedOnlyOnceItsKvUserIsKnownToBeGone() {
        ground.runUntilIdle();
        authority().put(UserRedis.named(SHOP));
        ground.usersRedis = Optional.of(Set.of(SHOP));
        ground.annotate("delete-buckets", SHOP + ".00000000");
        ground.assertCondition(UPDATE_AVAILABLE, "UpToDate", "match");

        ground.usersRedis = Optional.empty();
        ground.runUntilIdle().assertCondition(UPDATE_AVAILABLE, "UpToDate", "match");

        ground.annotate("delete-buckets", "");
        ground.usersRedis = Optional.of(Set.of());
        ground.runUntilIdle().assertCondition(UPDATE_AVAILABLE, "BucketsUnlisted", "any KVUser", SHOP);

        ground.usersRedis = Optional.empty();
        ground.annotate("delete-buckets", SHOP + ".00000000");
        ground.assertCondition(UPDATE_AVAILABLE, "BucketsUnlisted", SHOP);

        ground.usersRedis = Optional.of(Set.of());
        ground.runUntilIdle();
        assertThat(authority().buckets()).extracting(Bucket::name).containsExactly("default");
    }

    @Test
    void manyUsersPushNoListedBucketOutOfTheStatus() {
        ground.apply("buckets: [{name: default}, {name: zoo}]");
        IntStream.range(0, 200).forEach(user -> authority().put(UserRedis.named(UserRedis.nameFor("u" + user))));
        ground.usersRedis = Optional.of(Set.of());

        ground.runUntilIdle().assertCondition(UPDATE_AVAILABLE, "BucketsUnlisted", "and 192 more", "permanently");
        assertThat(ground.status().buckets()).extracting(BucketStatus::name).startsWith("default", "zoo");
    }

    @Test
    void aBootstrapFromABackupBringsBackTheRedisOfEachUser() {
        String limited = UserRedis.nameFor("team.cache");
        ground.nodes.loads.latest = "20270105T090000Z-0002";
        ground.nodes.loads.buckets =
                List.of("default", SHOP, "~" + UserRedis.nameFor("gone"), "redis", limited, SHARDED);
        ground.apply("redis: true\nbuckets: [{name: default}, {name: " + limited + ", redis: true, maxBytes: 1Mi}]\n"
                + "restore: {store: {s3: {bucket: backups, region: eu, workloadIdentity: true}}}");
        ground.nodes.loads.finish(1, 1, 1);

        assertThat(ground.runUntilIdle().condition(READY).status()).isEqualTo("True");
        assertThat(authority().buckets())
                .extracting(Bucket::name)
                .containsExactly("default", limited, "redis", SHOP, SHARDED);
        assertThat(held(SHOP)).isEqualTo(UserRedis.named(SHOP));
        assertThat(held(SHARDED))
                .matches(bucket -> bucket.hasDatabases() && bucket.spansSlots() && bucket.oneSlot() == null);
    }

    @Test
    void theNameOfAUsersRedisNeverChangesAndFitsAnyUser() {
        assertThat(SHOP).isEqualTo("user-shop-690848f6824adb47");
        assertThat(SHARDED).isEqualTo("sharded-shop-690848f6824adb47");
        String longest = "n".repeat(63) + "." + "u".repeat(62);
        assertThat(UserRedis.nameFor(longest)).startsWith("user-" + "n".repeat(41) + "-");
        assertThat(List.of("a-b.c", "a.b-c", "a-b-c", longest + "1", longest + "2").stream()
                        .flatMap(user -> Stream.of(UserRedis.nameFor(user), UserRedis.shardedNameFor(user))))
                .doesNotHaveDuplicates()
                .allMatch(UserRedis::isName)
                .allMatch(name -> name.matches("[a-z0-9-]{1,63}"));
    }

    private FakeAuthority authority() {
        return ground.nodes.authority();
    }

    private Bucket held(String name) {
        return authority().buckets().stream()
                .filter(bucket -> bucket.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
