package dev.kvorum.core.redis.ordered;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.Host;
import dev.kvorum.core.command.MemoryRedis;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What {@code SORT} may reach, and how it loads that. Its answers are in {@code sort.txt}. */
class SortingTest {

    private MemoryRedis redis = MemoryRedis.led();

    @Test
    void theKeysOfAPatternLoadInBatches() {
        for (int number = 0; number < 900; number++) {
            redis.ask("RPUSH l " + number);
            redis.ask("SET w" + number + " " + -number);
        }
        assertThat(redis.ask("SORT l BY w* LIMIT 0 2 GET w*")).isEqualTo(bulks("-899", "-898"));
        assertThat(redis.runs).isLessThan(12);
    }

    @Test
    void thePagesOfLargeHashesLoadTogether() {
        String fields = IntStream.range(0, 400)
                .mapToObj(i -> " f" + i + " " + "v".repeat(50))
                .collect(Collectors.joining());
        for (int number = 0; number < 40; number++) {
            redis.ask("RPUSH l " + number);
            redis.ask("HSET h" + number + " rank " + -number + fields);
        }
        assertThat(redis.ask("SORT l BY h*->rank LIMIT 0 2")).isEqualTo(bulks("39", "38"));
        assertThat(redis.runs).isBetween(3, 6);
    }

    @Test
    void aFieldIsFoundUntilItExpires() {
        redis.ask("RPUSH l 1");
        redis.ask("HSET h1 f a g b");
        redis.ask("HEXPIRE h1 10 FIELDS 1 f");
        assertThat(redis.ask("SORT l GET h*->f")).isEqualTo(bulks("a"));
        redis.pass(11_000);
        assertThat(redis.ask("SORT_RO l GET h*->f")).isEqualTo(Answer.array(Answer.NIL));
    }

    @Test
    void aPatternReachesOnlyKeysThatTheUserMayRead() {
        redis.ask("RPUSH own:l 1");
        redis.ask("MSET own:1 a secret:1 b");
        List<byte[]> own = List.of("own:".getBytes(UTF_8));
        redis.grant = new Grant(own, List.of(new byte[0]));
        assertThat(redis.ask("SORT own:l GET own:*")).isEqualTo(bulks("a"));
        assertThat(List.of("GET secret:*", "BY secret:* ALPHA", "GET absent:*", "GET secret:*->f STORE own:t"))
                .allSatisfy(
                        options -> assertThat(redis.ask("SORT own:l " + options).toString())
                                .contains("NOPERM"));
    }

    @Test
    void aPatternReachesOnlyKeysOfTheSlot() {
        redis = new MemoryRedis(Host.of(BucketSettings.led("spread")));
        redis.ask("RPUSH {a}l 1");
        redis.ask("SET {a}1 x");
        assertThat(redis.ask("SORT {a}l GET {a}*")).isEqualTo(bulks("x"));
        assertThat(redis.ask("SORT {a}l BY w*").toString()).contains("CROSS_SLOT", "{hash tag}");
        redis = MemoryRedis.quorum();
        redis.ask("RPUSH {a}l 1");
        assertThat(redis.ask("SORT {a}l GET #")).isEqualTo(bulks("1"));
        assertThat(redis.ask("SORT {a}l GET {a}*").toString()).contains("CROSS_SLOT", "leader bucket");
    }

    @Test
    void aNameThatIsTooLongForAKeyIsAbsent() {
        redis.ask("RPUSH l " + "x".repeat(9_000));
        assertThat(redis.ask("SORT l BY w* GET v*")).isEqualTo(Answer.array(Answer.NIL));
    }

    @Test
    void patternsWaitForTheirFeatureLevel() {
        redis = new MemoryRedis(new Host() {
            @Override
            public BucketSettings settings(Key key) {
                return BucketSettings.led("old");
            }

            @Override
            public boolean has(Feature feature) {
                return feature.level() < 15;
            }
        });
        assertThat(redis.ask("SORT l BY nosort")).isEqualTo(Answer.EMPTY);
        assertThat(List.of("SORT l GET #", "SORT_RO l BY w*"))
                .allSatisfy(command -> assertThat(redis.ask(command).toString()).contains("feature level 15"));
    }

    private static Answer bulks(String... texts) {
        return Answer.array(Stream.of(texts).map(Answer::bulk).toList());
    }
}
