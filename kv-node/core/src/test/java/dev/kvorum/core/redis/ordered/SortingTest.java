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
            call("RPUSH l " + number);
            call("SET w" + number + " " + -number);
        }
        assertThat(call("SORT l BY w* LIMIT 0 2 GET w*")).isEqualTo(bulks("-899", "-898"));
        assertThat(redis.runs).isLessThan(12);
    }

    @Test
    void thePagesOfLargeHashesLoadTogether() {
        String fields = IntStream.range(0, 400)
                .mapToObj(i -> " f" + i + " " + "v".repeat(50))
                .collect(Collectors.joining());
        for (int number = 0; number < 40; number++) {
            call("RPUSH l " + number);
            call("HSET h" + number + " rank " + -number + fields);
        }
        assertThat(call("SORT l BY h*->rank LIMIT 0 2")).isEqualTo(bulks("39", "38"));
        assertThat(redis.runs).isBetween(3, 6);
    }

    @Test
    void aFieldIsFoundUntilItExpires() {
        call("RPUSH l 1");
        call("HSET h1 f a g b");
        call("HEXPIRE h1 10 FIELDS 1 f");
        assertThat(call("SORT l GET h*->f")).isEqualTo(bulks("a"));
        redis.pass(11_000);
        assertThat(call("SORT_RO l GET h*->f")).isEqualTo(Answer.array(Answer.NIL));
    }

    @Test
    void aPatternReachesOnlyKeysThatTheUserMayRead() {
        call("RPUSH own:l 1");
        call("MSET own:1 a secret:1 b");
        List<byte[]> own = List.of("own:".getBytes(UTF_8));
        redis.grant = new Grant(own, List.of(new byte[0]));
        assertThat(call("SORT own:l GET own:*")).isEqualTo(bulks("a"));
        assertThat(List.of("GET secret:*", "BY secret:* ALPHA", "GET absent:*", "GET secret:*->f STORE own:t"))
                .allSatisfy(options ->
                        assertThat(call("SORT own:l " + options).toString()).contains("NOPERM"));
    }

    @Test
    void aPatternReachesOnlyKeysOfTheSlot() {
        redis = new MemoryRedis(Host.of(BucketSettings.led("spread")));
        call("RPUSH {a}l 1");
        call("SET {a}1 x");
        assertThat(call("SORT {a}l GET {a}*")).isEqualTo(bulks("x"));
        assertThat(call("SORT {a}l BY w*").toString()).contains("CROSS_SLOT", "{hash tag}");
        redis = MemoryRedis.quorum();
        call("RPUSH {a}l 1");
        assertThat(call("SORT {a}l GET #")).isEqualTo(bulks("1"));
        assertThat(call("SORT {a}l GET {a}*").toString()).contains("CROSS_SLOT", "leader bucket");
    }

    @Test
    void aNameThatIsTooLongForAKeyIsAbsent() {
        call("RPUSH l " + "x".repeat(9_000));
        assertThat(call("SORT l BY w* GET v*")).isEqualTo(Answer.array(Answer.NIL));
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
        assertThat(call("SORT l BY nosort")).isEqualTo(Answer.EMPTY);
        assertThat(List.of("SORT l GET #", "SORT_RO l BY w*"))
                .allSatisfy(command -> assertThat(call(command).toString()).contains("feature level 15"));
    }

    private static Answer bulks(String... texts) {
        return Answer.array(Stream.of(texts).map(Answer::bulk).toList());
    }

    private Answer call(String line) {
        return redis.call(line.split(" ", -1));
    }
}
