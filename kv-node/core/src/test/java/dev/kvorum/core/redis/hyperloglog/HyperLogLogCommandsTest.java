package dev.kvorum.core.redis.hyperloglog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.kvorum.core.command.MemoryRedis;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HyperLogLogCommandsTest {

    private final MemoryRedis redis = MemoryRedis.led();

    @Test
    void theEstimateStaysCloseThroughBothEncodings() {
        for (int added = 0; added < 100_000; added += 500) {
            add(redis, added, added + 500);
            assertThat(((Answer.Int) redis.call("PFCOUNT", "h")).value()).isCloseTo(added + 500L, withinPercentage(3));
            assertThat(string().length == 12_304).isEqualTo(added >= 1_500);
        }
    }

    @Test
    void aCountThatRedisHasCachedHoldsUntilARegisterChanges() {
        redis.call("PFADD", "h", "a");
        byte[] cached = string();
        cached[8] = 42;
        cached[15] = 0;
        set(cached);
        redis.call("PFADD", "h", "a");
        assertThat(redis.call("PFCOUNT", "h")).isEqualTo(Answer.integer(42));
        redis.call("PFADD", "h", "b");
        assertThat(redis.call("PFCOUNT", "h")).isEqualTo(Answer.integer(2));
        assertThat(Arrays.copyOfRange(string(), 8, 16)).containsExactly(42, 0, 0, 0, 0, 0, 0, 0x80);
    }

    @Test
    void damagedStringsGiveOnlyTheErrorsOfRedis() {
        SplittableRandom luck = new SplittableRandom(1);
        for (int round = 0; round < 400; round++) {
            redis.call("DEL", "h", "other");
            add(redis, 0, luck.nextInt(20) == 0 ? 2_000 : luck.nextInt(200));
            byte[] damaged = Arrays.copyOf(string(), string().length + (luck.nextBoolean() ? 0 : luck.nextInt(-3, 3)));
            damaged[luck.nextInt(damaged.length)] = (byte) luck.nextInt();
            for (String command : List.of("PFCOUNT h", "PFADD h x y z", "PFMERGE other h", "PFDEBUG TODENSE h")) {
                set(damaged);
                if (redis.ask(command) instanceof Answer.Failure(String line)) {
                    assertThat(line).matches("WRONGTYPE Key is not a valid .*|INVALIDOBJ .*");
                    assertThat(string()).isEqualTo(damaged);
                }
            }
        }
    }

    @Test
    void aBucketWithoutRoomForADenseOneNamesTheSizeThatItNeeds() {
        MemoryRedis small = MemoryRedis.quorum();
        add(small, 0, 1_000);
        Answer before = small.call("GET", "h");
        assertThat(add(small, 1_000, 2_000).toString()).contains("value_too_large", "maxPairBytes", "12305 or more");
        assertThat(small.call("GET", "h")).isEqualTo(before);
    }

    @Test
    void aUserWhoOnlyWritesCanAddButNotCount() {
        redis.grant = new Grant(List.of(), List.of(new byte[0]));
        assertThat(add(redis, 0, 5)).isEqualTo(Answer.ONE);
        assertThat(add(redis, 0, 5)).isEqualTo(Answer.ZERO);
        assertThat(List.of("PFCOUNT h", "PFMERGE h", "PFDEBUG DECODE h"))
                .allSatisfy(line -> assertThat(redis.ask(line).toString()).contains("NOPERM"));
    }

    private static Answer add(MemoryRedis to, int from, int end) {
        return to.call(Stream.concat(
                        Stream.of("PFADD", "h"), IntStream.range(from, end).mapToObj(i -> "user" + i))
                .toArray(String[]::new));
    }

    private byte[] string() {
        return ((Answer.Bulk) redis.call("GET", "h")).bytes();
    }

    private void set(byte[] string) {
        redis.call(new Words(List.of("SET".getBytes(UTF_8), "h".getBytes(UTF_8), string), 2));
    }
}
