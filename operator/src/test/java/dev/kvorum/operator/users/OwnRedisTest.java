package dev.kvorum.operator.users;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.spec.Security;
import dev.kvorum.crds.user.KVUserSpec.Access;
import dev.kvorum.crds.user.KVUserSpec.Right;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.plan.spec.UserRedis;
import dev.kvorum.operator.users.plan.OwnRedis;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnRedisTest {

    private static final String OWN = "redis: true";
    private static final String LOCAL = UserRedis.nameFor("app");
    private static final String OWN_SHARDED = "shardedRedis: true";
    private static final String SHARDED = UserRedis.shardedNameFor("app");
    private static final String FOREIGN = UserRedis.nameFor("team.app");
    private static final List<Access> BOTH = List.of(Access.READ, Access.WRITE);

    private final UserGround ground = new UserGround();

    @Test
    void oneLineGivesABucketThatOutlivesTheKvUserAndReturnsWithIt() {
        apply("data/app", OWN + "\nrights: [{bucket: prices, allow: [read]}]");
        assertThat(ground.ready("data/app").reason()).isEqualTo("Active");
        assertThat(ground.user("data/app").getStatus().redisBucket()).isEqualTo(LOCAL);
        assertThat(ground.stored("app").defaultBucket()).isEqualTo(LOCAL);
        assertThat(ground.stored("app").rights())
                .containsExactly(new Right(LOCAL, null, BOTH), new Right("prices", null, List.of(Access.READ)));

        apply("data/app", "defaultBucket: shop");
        assertThat(ground.stored("app").rights()).containsExactly(new Right("shop", null, BOTH));
        assertThat(ground.user("data/app").getStatus().redisBucket()).isNull();
        assertThat(claimed()).isEmpty();

        ground.users.clear();
        ground.secrets.clear();
        ground.settle();
        apply("data/app", OWN);
        assertThat(ground.stored("app").defaultBucket()).isEqualTo(LOCAL);
        assertThat(ground.writes).containsOnlyOnce("declare");
    }

    @Test
    void anotherNamespaceNeedsAGrantWhichCoversOnlyEachUsersOwn() {
        ground.grant("team", "shop");
        apply("data/app", OWN);
        apply("team/app", OWN + "\nrights: [{bucket: " + LOCAL + ", allow: [read]}]");
        assertThat(ground.ready("team/app").message()).contains("does not have redis: true for the namespace team");
        assertThat(ground.buckets).doesNotContain(FOREIGN);
        assertThat(claimed()).containsExactly(LOCAL);

        ground.grants = List.of(new Security.UserNamespace("team", List.of(), true));
        ground.settle();
        assertThat(ground.ready("team/app").message()).contains("does not list the bucket " + LOCAL);
        assertThat(ground.stored("team.app").rights()).containsExactly(new Right(FOREIGN, null, BOTH));
        assertThat(claimed()).contains(LOCAL, FOREIGN);

        ground.grant("team", "shop");
        ground.settle();
        assertThat(ground.accounts.stored).containsOnlyKeys("app");
        assertThat(ground.buckets).contains(FOREIGN);
    }

    @Test
    void aRefusedBucketSaysWhyAndHoldsUpNoOtherUser() {
        ground.ask("data/other", "");
        assertRefused(new NodeAdminException("redis is no field of this document", 400), "NodesTooOld", "level 15");
        assertRefused(new NodeAdminException("demo-b is old", 409, "nodes_too_old"), "NodesTooOld", "level 15");
        assertRefused(new NodeAdminException("there are 256 Redis buckets", 400), "AuthorityRefused", "256");

        ground.network = (_, write) -> write.run();
        ground.settle();
        assertThat(ground.ready("data/app").reason()).isEqualTo("Active");
    }

    @Test
    void rightsOnTheClustersRedisMakeItTheDefault() {
        apply("data/app", "rights: [{bucket: redis, allow: [read]}]");
        assertThat(ground.ready("data/app").message()).contains("no bucket redis; name one that");

        ground.buckets.add("redis");
        ground.settle();
        assertThat(ground.stored("app").defaultBucket()).isEqualTo("redis");
        assertThat(ground.stored("app").rights()).containsExactly(new Right("redis", null, List.of(Access.READ)));
    }

    @ParameterizedTest
    @ValueSource(strings = {OWN, "defaultBucket: shop"})
    void aUserMovesToItsShardedRedisInTwoStepsAndKeepsItsSecret(String former) {
        apply("data/app", former);
        String source = ground.stored("app").defaultBucket();
        Map<String, String> secret = ground.binding("data/app");

        apply("data/app", OWN_SHARDED);
        assertStaysIn(source, "copy the keys");
        assertThat(ground.buckets).doesNotContain(SHARDED);

        apply("data/app", former + "\n" + OWN_SHARDED);
        assertThat(ground.ready("data/app").reason()).isEqualTo("Active");
        assertThat(ground.ready("data/app").message()).contains("still use the bucket " + source, SHARDED);
        assertThat(ground.user("data/app").getStatus().shardedRedisBucket()).isEqualTo(SHARDED);
        assertThat(ground.stored("app").defaultBucket()).isEqualTo(source);
        assertThat(ground.stored("app").rights())
                .containsOnly(new Right(source, null, BOTH), new Right(SHARDED, null, BOTH));
        assertThat(claimed()).contains(SHARDED);

        apply("data/app", OWN_SHARDED);
        assertThat(ground.ready("data/app").reason()).isEqualTo("Active");
        assertThat(ground.stored("app").defaultBucket()).isEqualTo(SHARDED);
        assertThat(ground.stored("app").rights()).containsExactly(new Right(SHARDED, null, BOTH));
        assertThat(claimed()).containsExactly(SHARDED);
        assertThat(ground.binding("data/app")).isEqualTo(secret);
        assertThat(ground.writes).doesNotContain("delete");
    }

    @Test
    void onlyANamedBucketTakesAUserOutOfItsShardedRedis() {
        ground.buckets.addAll(List.of("redis", LOCAL, SHARDED));
        apply("data/app", OWN_SHARDED);
        // The operator of 0.3.0 changes only users whose owner begins like this.
        assertThat(ground.stored("app").owner()).doesNotStartWith("kvuser/");

        // The empty spec is what a rollback of the CRD leaves.
        for (String spec : List.of(OWN, OWN + "\n" + OWN_SHARDED, "")) {
            apply("data/app", spec);
            assertStaysIn(SHARDED, "set shardedRedis: true");
            assertThat(claimed()).contains(SHARDED);
        }
        apply("data/app", "defaultBucket: " + LOCAL);
        assertThat(ground.stored("app").defaultBucket()).isEqualTo(LOCAL);
        assertThat(claimed()).containsExactly(LOCAL);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aKvUserThatReturnsWithTheOtherKindGetsNoEmptyRedis(boolean wasSharded) {
        apply("data/app", wasSharded ? OWN_SHARDED : OWN);
        ground.users.clear();
        ground.secrets.clear();
        ground.settle();
        assertThat(ground.accounts.stored).isEmpty();

        apply("data/app", wasSharded ? OWN : OWN_SHARDED);

        assertThat(ground.ready("data/app").reason()).isEqualTo("KeysElsewhere");
        assertThat(ground.accounts.stored).isEmpty();
        assertThat(ground.writes).containsOnlyOnce("declare");
        assertThat(claimed()).contains(wasSharded ? SHARDED : LOCAL);
    }

    @Test
    void aShardedRedisBesideAGrantedBucketNeedsItsOwnGrant() {
        String sharded = UserRedis.shardedNameFor("team.app");
        ground.grant("team", "shop");
        apply("team/app", "defaultBucket: shop\n" + OWN_SHARDED);
        assertThat(ground.ready("team/app").message()).contains("does not have redis: true for the namespace team");
        assertThat(ground.buckets).doesNotContain(sharded);

        ground.grants = List.of(new Security.UserNamespace("team", List.of("shop"), true));
        ground.settle();
        assertThat(ground.stored("team.app").rights()).contains(new Right(sharded, null, BOTH));
    }

    @Test
    void aShardedRedisSaysForWhichReleaseItWaits() {
        String of030 = "demo-a answered 400: crossSlot is true; leave out oneSlot, redis and splitTransactions";
        ground.network = (verb, write) -> {
            if (verb.equals("declare")) {
                throw new NodeAdminException(of030, 400);
            }
            write.run();
        };
        ground.askWithoutDefault("data/app", OWN_SHARDED);
        ground.pass();
        assertThat(ground.ready("data/app").reason()).isEqualTo("NodesTooOld");
        assertThat(ground.ready("data/app").message()).contains("spec.shardedRedis", "level 20", "0.4.0");
    }

    private void assertStaysIn(String bucket, String advice) {
        assertThat(ground.ready("data/app").reason()).isEqualTo("KeysElsewhere");
        assertThat(ground.ready("data/app").message()).contains(advice);
        assertThat(ground.user("data/app").getStatus().redisBucket()).isNull();
        assertThat(ground.stored("app").defaultBucket()).isEqualTo(bucket);
    }

    private void assertRefused(NodeAdminException refusal, String reason, String words) {
        ground.network = (verb, write) -> {
            if (verb.equals("declare")) {
                throw refusal;
            }
            write.run();
        };
        ground.askWithoutDefault("data/app", OWN);
        ground.pass();
        assertThat(ground.ready("data/app").reason()).isEqualTo(reason);
        assertThat(ground.ready("data/app").message()).contains(words);
        assertThat(ground.accounts.stored).containsOnlyKeys("other");
    }

    private void apply(String place, String fields) {
        ground.askWithoutDefault(place, fields);
        ground.settle();
    }

    private Set<String> claimed() {
        return OwnRedis.claimed(List.copyOf(ground.users.values()), ground.grants);
    }
}
