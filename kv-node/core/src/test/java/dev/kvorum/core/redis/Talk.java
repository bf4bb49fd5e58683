package dev.kvorum.core.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.Effort;
import dev.kvorum.core.command.Host;
import dev.kvorum.core.command.MemoryRedis;
import dev.kvorum.core.command.Programs;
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
import org.jspecify.annotations.Nullable;

/** Sends commands to a bucket in memory as lines of words, and shows their answers as text. */
public record Talk(MemoryRedis redis) {

    public String ask(String command) {
        return text(redis.call(words(command)));
    }

    /** Requires the answers and events that a file in {@code resources/redis} has recorded. */
    public void replay(String name) throws IOException {
        try (var file = Objects.requireNonNull(getClass().getResourceAsStream("/redis/" + name))) {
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

    /** How many pages the command loads. Its changes are dropped. */
    public int pagesOf(String command) {
        ClientRequest request = MemoryRedis.request(redis.step(words(command)));
        List<Key> loaded = new ArrayList<>();
        long now = Hlc.plus(0, redis.nowMs() + 1000);
        Function<Key, @Nullable KvObject> load = key -> {
            loaded.add(key);
            return redis.store.getOrDefault(key, KvObject.ABSENT);
        };
        Host host = Host.of(BucketSettings.led("redis"));
        var done = (Programs.Done) Programs.run(
                request, load, new Programs.Times(now, Hlc.millis(now), now - 1, 0), host, new Effort((_, _) -> true));
        assertThat(MemoryRedis.answer(done.reply())).isNotInstanceOf(Answer.Failure.class);
        return (int) loaded.stream().distinct().count() - 1;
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

    public static Words words(String command) {
        return Words.of(command.split(" ", -1));
    }

    public static String text(Answer answer) {
        return switch (answer) {
            case Answer.Status(String text) -> "+" + text;
            case Answer.Failure(String line) -> "-" + line;
            case Answer.Int(long value) -> ":" + value;
            case Answer.Real(double value) -> Numbers.format(value);
            case Answer.Bulk(byte[] bytes) -> new String(bytes, UTF_8);
            case Answer.Nil() -> "nil";
            case Answer.NilArray() -> "none";
            case Answer.Array(List<Answer> all) ->
                all.stream().map(Talk::text).collect(Collectors.joining(" ", "[", "]"));
            case Answer.Pairs(List<Answer> all) -> "map" + text(Answer.array(all));
            case Answer.Members _, Answer.Bool _, Answer.BigNumber _, Answer.Verbatim _, Answer.Streamed _ ->
                answer.toString();
        };
    }
}
