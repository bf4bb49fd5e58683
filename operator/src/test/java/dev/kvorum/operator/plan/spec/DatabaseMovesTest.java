package dev.kvorum.operator.plan.spec;

import static dev.kvorum.operator.plan.step.ConditionType.READY;
import static dev.kvorum.operator.plan.step.ConditionType.UPDATE_AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.fake.Ground;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseMovesTest {

    private static final String BESIDE = "buckets: [{name: default}, {name: redis, redis: true, crossSlot: true}]";

    private final Ground ground = Ground.ofThree();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            buckets: []                       | default | shardedRedis: true
            buckets: [{name: default}]        | default | redis: true
            buckets: []                       | default | buckets: [{name: b, database: 0}]
            buckets: [{name: a, database: 0}] | a       | buckets: [{name: a}]
            buckets: [{name: a, database: 0}] | a       | buckets: [{name: b, database: 0}]
            buckets: [{name: a, database: 3}] | a       | buckets: [{name: a}, {name: b, database: 3}]
            buckets: [{name: a, database: 3}] | a       | buckets: [{name: b, redis: true, database: 0}]
            """)
    void noEmptyBucketTakesThePlaceOfOneWithKeys(String before, String withKeys, String after) {
        ground.apply(before);
        List<String> numbers = numbers();
        ground.nodes.withKeys = Set.of(withKeys);

        ground.apply(after);
        assertThat(numbers()).isEqualTo(numbers);
        ground.assertCondition(READY, "SpecWaits", "stay in the bucket " + withKeys, "copy the keys");

        ground.nodes.withKeys = Set.of();
        ground.runUntilIdle();
        assertThat(numbers()).isNotEqualTo(numbers);
        ground.assertCondition(READY, "AllNodesServe", "ready");
    }

    @Test
    void clientsMoveWithTheSpecAfterTheCopyAndNotWithItsFirstKey() {
        ground.runUntilIdle();
        ground.nodes.withKeys = Set.of("default");
        ground.apply("shardedRedis: true");

        ground.nodes.withKeys = Set.of("default", "redis");
        ground.restartOperator();
        ground.apply("replaceAfter: 1h");
        ground.apply("asleep: true").apply("asleep: false");
        assertThat(numbers()).isEmpty();

        ground.apply("shardedRedis: false\n" + BESIDE).apply("shardedRedis: true");
        assertThat(numbers()).containsExactly("redis 0");
    }

    @Test
    void aMoveWaitsWhileNoNodeCanListKeys() {
        ground.apply(BESIDE);
        ground.nodes.withKeys = null;
        ground.apply("shardedRedis: true");
        ground.assertCondition(UPDATE_AVAILABLE, "BucketsWait", "database 0");
        assertThat(numbers()).isEmpty();

        ground.nodes.withKeys = Set.of("default", "redis");
        ground.runUntilIdle();
        assertThat(numbers()).containsExactly("redis 0");
    }

    @Test
    void database0HidesNothingWithoutAnonymousClients() {
        ground.apply("security: {tls: Required, anonymous: false}");
        ground.nodes.withKeys = Set.of("default");
        ground.apply("shardedRedis: true");

        assertThat(numbers()).containsExactly("redis 0");
    }

    @Test
    void aBucketThatHasClientsIsNotOfferedForDeletionWhenItLeavesTheSpec() {
        ground.apply("shardedRedis: true").apply("shardedRedis: false");
        ground.assertCondition(UPDATE_AVAILABLE, "BucketsUnlisted", "redis serves database 0", "\"database\":0");

        ground.usersRedis = Optional.of(Set.of("redis"));
        ground.apply(BESIDE).apply("buckets: []");
        ground.assertCondition(UPDATE_AVAILABLE, "BucketsUnlisted", "redis is used by a KVUser");
        assertThat(ground.message(UPDATE_AVAILABLE)).doesNotContain("permanently");
    }

    @Test
    void theClusterIsNotReadyBeforeItsBucketsAreAsAsked() {
        ground.apply("buckets: [{name: a, database: 1}, {name: b, database: 2}]");
        ground.change("buckets: [{name: a, database: 2}, {name: b, database: 1}]");

        ground.runOnce();
        ground.assertCondition(READY, "SpecWaits", "being created or changed: a, b");

        ground.runUntilIdle().assertCondition(READY, "AllNodesServe", "ready");
        assertThat(numbers()).containsExactlyInAnyOrder("a 2", "b 1");
    }

    private List<String> numbers() {
        return ground.nodes.authority().buckets().stream()
                .filter(bucket -> bucket.database() != null)
                .map(bucket -> bucket.name() + " " + bucket.database())
                .toList();
    }
}
