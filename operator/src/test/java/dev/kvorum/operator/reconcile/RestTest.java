package dev.kvorum.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.plan.step.ConditionType;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the operator writes nothing to a healthy cluster, however often it reconciles or restarts. */
@Tag("slow")
class RestTest {

    private static final int MANY = "all".equals(System.getenv("GROUNDS")) ? 25 : 5;

    @Test
    void nothingIsWrittenAtRest() {
        Ground ground = Ground.ofThree().runUntilIdle();

        assertNothingIsWrittenForHours(ground);
    }

    @Test
    void nothingIsWrittenWhileWishesWaitOrANodeIsDown() {
        Ground ground = Ground.ofThree().runUntilIdle();
        ground.change("""
                replicas: 6
                image: kvorum/kv-node:9.9.9
                buckets: [{name: orders}]
                """);
        ground.nodes.stop(ground.address("demo-zone-a-0"));
        ground.runUntilIdle();

        assertNothingIsWrittenForHours(ground);
    }

    @Test
    void manyClustersAreMadeSideBySideAndThenNotWrittenTo() {
        Ground ground = Ground.ofThree();
        IntStream.range(1, MANY).forEach(number -> ground.askBeside("shop-%02d".formatted(number), Ground.THREE));
        ground.runUntilIdle();
        assertThat(ground.nodes.accepted().values().stream().distinct()).hasSize(MANY);
        int calls = ground.calls().count();

        for (int pass = 0; pass < 20; pass++) {
            assertThat(ground.passOnce()).isTrue();
        }

        assertThat(ground.calls().count() - calls).isZero();
    }

    @Test
    void restartOfTheOperatorWritesNothingAndOpensASession() {
        Ground ground = Ground.ofThree().runUntilIdle();
        int calls = ground.calls().count();

        ground.restartOperator();
        ground.passOnce();
        ground.passOnce();

        assertThat(ground.calls().count() - calls).isOne();
        assertThat(ground.nodes.authority().operators()).hasSize(2);
    }

    /**
     * The operator restarts partway through creating a cluster. Pods and StatefulSets that exist by then must stay
     * unchanged.
     */
    @ParameterizedTest
    @MethodSource("passes")
    void restartOfTheOperatorAfterAnyPassChangesNothingThatRuns(int passes) {
        Ground ground = Ground.ofThree();
        IntStream.range(0, passes).forEach(pass -> ground.runOnce());
        List<String> before = ground.running();

        ground.restartOperator();
        ground.runUntilIdle();

        assertThat(ground.running()).containsAll(before);
        assertThat(ground.nodes.accepted().values().stream().distinct()).hasSize(1);
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
    }

    static IntStream passes() {
        return IntStream.rangeClosed(0, 10);
    }

    private static void assertNothingIsWrittenForHours(Ground ground) {
        int calls = ground.calls().count();
        for (int pass = 0; pass < 200; pass++) {
            ground.letTimePass(now -> now.plus(Duration.ofMinutes(2)));
            assertThat(ground.passOnce()).isTrue();
        }
        assertThat(ground.calls().count() - calls).isZero();
    }
}
