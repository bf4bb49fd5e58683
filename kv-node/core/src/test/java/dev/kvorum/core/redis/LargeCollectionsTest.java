package dev.kvorum.core.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.MemoryRedis;
import dev.kvorum.core.resp.Answer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Commands that come near the limits of one program. */
class LargeCollectionsTest {

    private final MemoryRedis redis = MemoryRedis.led();

    @Test
    void scatteredRemovalNamesARemedyThatWorks() {
        fill("ZADD z", 8_000, 200, number -> number + " " + "m".repeat(200) + number);
        assertThat(redis.ask("ZREMRANGEBYSCORE z 0 1500").toString()).contains("1048576", "100 elements at a time");
        assertThat(redis.ask("COPY z y").toString()).contains("1048576", "RENAME");
        assertThat(redis.ask("ZREMRANGEBYRANK z 0 99")).isEqualTo(Answer.integer(100));
        assertThat(redis.ask("ZCARD z")).isEqualTo(Answer.integer(7_900));
    }

    @Test
    void removalOfMostMembersCostsOnlyWhatStays() {
        fill("ZADD z", 45_000, 3_000, number -> number + " " + number);
        redis.ask("EXPIRE z 100");
        assertThat(redis.ask("ZREMRANGEBYSCORE z 500 (44500")).isEqualTo(Answer.integer(44_000));
        assertThat(redis.ask("ZMSCORE z 499 500 44499 44500"))
                .isEqualTo(Answer.array(Answer.real(499), Answer.NIL, Answer.NIL, Answer.real(44_500)));
        assertThat(redis.ask("ZRANK z 44999")).isEqualTo(Answer.integer(999));
        assertThat(redis.ask("TTL z")).isEqualTo(Answer.integer(100));
    }

    @Test
    void searchReachesTheEndOfALongQueue() {
        fill("RPUSH l", 100_000, 10_000, number -> "j".repeat(31) + number);
        assertThat(redis.ask("LREM l 1 " + "j".repeat(31) + 99_000)).isEqualTo(Answer.ONE);
    }

    @Test
    void largeSetsAreIntersected() {
        fill("SADD a", 30_000, 10_000, Integer::toString);
        redis.ask("COPY a b");
        assertThat(redis.ask("SINTERCARD 2 a b")).isEqualTo(Answer.integer(30_000));
    }

    @Test
    void namesThatRiseWithTheirScoresHaveRanges() {
        fill("ZADD z", 3_000, 3_000, number -> number + " m" + (1_000 + number));
        assertThat(redis.ask("ZLEXCOUNT z (m1500 [m3000")).isEqualTo(Answer.integer(1_500));
        assertThat(redis.ask("ZREVRANGEBYLEX z (m2000 - LIMIT 0 1")).isEqualTo(Answer.array(Answer.bulk("m1999")));
    }

    private void fill(String command, int count, int atOnce, IntFunction<String> element) {
        for (int from = 0; from < count; from += atOnce) {
            String elements =
                    IntStream.range(from, from + atOnce).mapToObj(element).collect(Collectors.joining(" "));
            assertThat(redis.ask(command + ' ' + elements)).isInstanceOf(Answer.Int.class);
        }
    }
}
