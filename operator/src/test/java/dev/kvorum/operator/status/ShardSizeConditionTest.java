package dev.kvorum.operator.status;

import static dev.kvorum.operator.plan.step.ConditionType.DEGRADED;
import static dev.kvorum.operator.plan.step.ConditionType.READY;
import static dev.kvorum.operator.plan.step.ConditionType.SHARD_TOO_LARGE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.fake.Ground;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ShardSizeConditionTest {

    private final Ground ground = Ground.ofThree().apply("redis: true");

    @Test
    void warningNamesBucketSizeAndRemedyAndLeavesTheClusterReady() {
        assertThat(statusAt(1_240)).isEqualTo("True");

        ground.assertCondition(
                SHARD_TOO_LARGE, "SingleShardOutgrown", "bucket redis holds about 1.2 GB", "a new, sharded Redis");
        assertThat(ground.events("Warning")).anyMatch(event -> event.getReason().equals("SingleShardOutgrown"));
        assertThat(ground.condition(READY).status()).isEqualTo("True");
        assertThat(ground.condition(DEGRADED).status()).isEqualTo("False");
        assertThat(ground.status().phase()).isEqualTo("Ready");
    }

    @Test
    void warningDoesNotFlapAtTheLimitEvenIfTheOperatorRestarts() {
        assertThat(statusAt(990)).isEqualTo("False");
        assertThat(statusAt(1_010)).isEqualTo("True");
        ground.restartOperator();
        assertThat(statusAt(910)).isEqualTo("True");
        assertThat(statusAt(890)).isEqualTo("False");
        assertThat(statusAt(990)).isEqualTo("False");
    }

    @Test
    void nodesWithoutFiguresNeitherRaiseNorEndTheWarning() {
        assertThat(statusWith(null)).isEqualTo("False");
        assertThat(statusAt(2_000)).isEqualTo("True");
        assertThat(statusWith(null)).isEqualTo("True");

        ground.nodes.stop(ground.address("demo-zone-a-0"));
        assertThat(statusWith(Map.of())).isEqualTo("True");
        ground.nodes.resume(ground.address("demo-zone-a-0"));
        assertThat(statusWith(Map.of())).isEqualTo("False");
    }

    @Test
    void ofManyBucketsTheLargestAreNamedAndTheRemedyStillFits() {
        Map<String, Long> sizes = new TreeMap<>();
        IntStream.range(10, 50).forEach(number -> sizes.put("b".repeat(61) + number, number * 1_000_000_000L));
        statusWith(sizes);

        assertThat(ground.message(SHARD_TOO_LARGE))
                .contains("b49 holds about 49.0 GB", "34 more")
                .endsWith("KvorumShardTooLarge describes");
    }

    private String statusAt(long megabytes) {
        return statusWith(Map.of("redis", megabytes * 1_000_000));
    }

    private String statusWith(@Nullable Map<String, Long> largeShards) {
        ground.nodes.largeShards = largeShards;
        return ground.runUntilIdle().condition(SHARD_TOO_LARGE).status();
    }
}
