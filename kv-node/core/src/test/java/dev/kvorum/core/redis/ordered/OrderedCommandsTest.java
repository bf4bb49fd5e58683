package dev.kvorum.core.redis.ordered;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.Effort;
import dev.kvorum.core.command.Host;
import dev.kvorum.core.command.MemoryRedis;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.redis.Blocking;
import dev.kvorum.core.redis.table.Specs;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OrderedCommandsTest {

    private final MemoryRedis redis = MemoryRedis.led();

    @ParameterizedTest
    @ValueSource(strings = {"ordered", "sort", "geo", "hyperloglog"})
    void answersAndEventsAreThoseOfRedis(String name) throws IOException {
        try (var file = Objects.requireNonNull(getClass().getResourceAsStream("/redis/" + name + ".txt"))) {
            List<String> lines = new String(file.readAllBytes(), UTF_8)
                    .lines()
                    .skip(1)
                    .filter(line -> !line.isEmpty())
                    .toList();
            assertThat(lines)
                    .isNotEmpty()
                    .allSatisfy(line -> assertThat(played(line.substring(0, line.indexOf(" | "))))
                            .isEqualTo(line));
        }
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
        assertThat(pagesOf("LPOS l absent")).isGreaterThan(50);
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
                .allSatisfy(command -> assertThat(pagesOf(command)).as(command).isLessThan(10));
        assertThat(ask("ZRANDMEMBER z -4000000000000000000")).contains("too much work");
    }

    private int pagesOf(String command) {
        ClientRequest request = MemoryRedis.request(redis.step(words(command)));
        List<Key> loaded = new ArrayList<>();
        long now = Hlc.plus(0, redis.nowMs() + 1000);
        Function<Key, @Nullable KvObject> load = key -> {
            loaded.add(key);
            return redis.store.getOrDefault(key, KvObject.ABSENT);
        };
        Host host = Host.of(BucketSettings.led("redis"));
        var done = (Programs.Done)
                Programs.run(request, load, new Programs.Times(now, now - 1, 0), host, new Effort((_, _) -> true));
        assertThat(MemoryRedis.answer(done.reply())).isNotInstanceOf(Answer.Failure.class);
        return (int) loaded.stream().distinct().count() - 1;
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

    private String played(String command) {
        redis.notices.clear();
        List<String> parts = new ArrayList<>(List.of(command, ask(command)));
        for (Notice notice : redis.notices) {
            if (notice instanceof Notice.Event event && event.group() != 'n') {
                parts.add(event.name() + " " + new String(event.key().bytes(), UTF_8));
            }
        }
        return String.join(" | ", parts);
    }

    private String ask(String command) {
        return text(redis.call(words(command)));
    }

    private Answer inResp3(String command) {
        return redis.call(new Words(words(command).all(), 3));
    }

    private static Words words(String command) {
        return Words.of(command.split(" ", -1));
    }

    private static String text(Answer answer) {
        return switch (answer) {
            case Answer.Status(String text) -> "+" + text;
            case Answer.Failure(String line) -> "-" + line;
            case Answer.Int(long value) -> ":" + value;
            case Answer.Real(double value) -> Numbers.format(value);
            case Answer.Bulk(byte[] bytes) -> new String(bytes, UTF_8);
            case Answer.Nil() -> "nil";
            case Answer.NilArray() -> "none";
            case Answer.Array(List<Answer> all) ->
                all.stream().map(OrderedCommandsTest::text).collect(Collectors.joining(" ", "[", "]"));
            case Answer.Pairs(List<Answer> all) -> "map" + text(Answer.array(all));
            case Answer.Members _, Answer.Bool _, Answer.BigNumber _, Answer.Verbatim _, Answer.Streamed _ ->
                answer.toString();
        };
    }
}
