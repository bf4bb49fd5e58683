package dev.kvorum.core.redis.ordered;

import static dev.kvorum.core.redis.Talk.text;
import static dev.kvorum.core.redis.Talk.words;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.MemoryRedis;
import dev.kvorum.core.redis.Blocking;
import dev.kvorum.core.redis.Talk;
import dev.kvorum.core.redis.table.Specs;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OrderedCommandsTest {

    private final MemoryRedis redis = MemoryRedis.led();
    private final Talk talk = new Talk(redis);

    @ParameterizedTest
    @ValueSource(strings = {"ordered", "sort", "geo", "hyperloglog"})
    void answersAndEventsAreThoseOfRedis(String name) throws IOException {
        talk.replay(name + ".txt");
    }

    @Test
    void resp3NestsPairsAndMapsStreams() {
        ask("ZADD z 1 a 2 b");
        ask("XADD x 1 f v");
        assertThat(ask("ZREVRANK z a WITHSCORE")).isEqualTo("[:1 1]");
        assertThat(text(inResp3("ZRANGE z 0 -1 WITHSCORES"))).isEqualTo("[[a 1] [b 2]]");
        assertThat(inResp3("ZPOPMIN z")).isEqualTo(Answer.array(Answer.bulk("a"), Answer.real(1)));
        assertThat(text(inResp3("ZPOPMIN z 1"))).isEqualTo("[[b 2]]");
        assertThat(text(inResp3("XREAD STREAMS x 0"))).isEqualTo("map[x [[1-0 [f v]]]]");
    }

    @Test
    void blockingCommandsTryEachKeyAlone() {
        assertWaits("BLPOP a b 0.0001", 1, "BLPOP b 0.0001");
        assertWaits("BLMOVE a b LEFT RIGHT 0", 0, "BLMOVE a b LEFT RIGHT 0");
        assertWaits("BZMPOP 1.5 2 a b MIN COUNT 3", 1500, "BZMPOP 1.5 1 b MIN COUNT 3");
        assertWaits("XREAD BLOCK 7 STREAMS a b 1 2", 7, "XREAD BLOCK 7 STREAMS b 2");
        assertWaits("XREAD STREAMS a 1", Blocking.NO_WAIT, "XREAD STREAMS a 1");
    }

    @Test
    void aPinnedReadSeesOnlyLaterEntries() {
        Words read = words("XREAD BLOCK 0 STREAMS x $");
        for (String id : List.of("0-1", "4-0")) {
            Answer last = redis.call(Objects.requireNonNull(blocking(read).pinning(read, 0)));
            Words pinned = blocking(read).pinned(read, 0, last);
            assertThat(redis.call(pinned)).isEqualTo(Answer.NIL_ARRAY);
            ask("XADD x " + id + " f v");
            assertThat(text(redis.call(pinned))).isEqualTo("[[x [[" + id + " [f v]]]]]");
        }
    }

    @Test
    void aStreamRemembersWhatItHasLost() {
        IntStream.rangeClosed(1, 4).forEach(id -> ask("XADD x " + id + " f v"));
        ask("XDEL x 4");
        assertThat(ask("XTRIM x MAXLEN ~ 0 LIMIT 1")).isEqualTo(":1");
        assertThat(ask("XINFO STREAM x"))
                .contains(
                        "length :2",
                        "last-generated-id 4-0 max-deleted-entry-id 4-0 entries-added :4",
                        "first-entry [2-0 [f v]] last-entry [3-0 [f v]]");
        assertThat(ask("XINFO STREAM x FULL COUNT 1")).endsWith("entries [[2-0 [f v]]] groups []]");
        assertThat(ask("XADD x * f v")).isEqualTo(redis.nowMs() + "-0");
    }

    @Test
    void shortCommandsLoadFewOfManyPages() {
        for (int from = 0; from < 5000; from += 250) {
            String pairs = IntStream.range(from, from + 250)
                    .mapToObj(i -> i + " " + "m".repeat(100) + i)
                    .collect(Collectors.joining(" "));
            assertThat(ask("RPUSH l " + pairs)).isEqualTo(":" + 2 * (from + 250));
            assertThat(ask("ZADD z " + pairs)).isEqualTo(":250");
        }
        assertThat(talk.pagesOf("LPOS l absent")).isGreaterThan(50);
        List<String> commands = List.of(
                "LPUSH l a",
                "RPOP l",
                "LRANGE l 5000 5009",
                "LPOS l 20",
                "LREM l -1 4980",
                "ZADD z 2500 a",
                "ZPOPMIN z",
                "ZCOUNT z 1000 4000",
                "ZRANGEBYSCORE z 0 inf LIMIT 3000 5",
                "ZINTERCARD 2 z z LIMIT 1");
        assertThat(commands)
                .allSatisfy(
                        command -> assertThat(talk.pagesOf(command)).as(command).isLessThan(10));
        assertThat(ask("ZRANDMEMBER z -4000000000000000000")).contains("too much work");
    }

    private void assertWaits(String command, long timeoutMs, String lastAlone) {
        Words words = words(command);
        Blocking blocking = blocking(words);
        assertThat(redis.call(words)).isIn(Answer.NIL, Answer.NIL_ARRAY);
        assertThat(blocking.timeoutMs(words)).isEqualTo(timeoutMs);
        assertThat(blocking.alone(words, blocking.keys(words).size() - 1)).isEqualTo(words(lastAlone));
    }

    private static Blocking blocking(Words words) {
        return Objects.requireNonNull(
                Objects.requireNonNull(Specs.named(words.name())).blocking());
    }

    private String ask(String command) {
        return talk.ask(command);
    }

    private Answer inResp3(String command) {
        return redis.call(new Words(words(command).all(), 3));
    }
}
