package dev.kvorum.core.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.MemoryRedis;
import dev.kvorum.core.resp.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ElementScanTest {

    private final MemoryRedis redis = MemoryRedis.led();

    @Test
    void aMemberThatStaysIsShownOnceWhileOthersComeAndGo() {
        List<Answer> staying = new ArrayList<>();
        for (int i = 0; i < 600; i++) {
            redis.call("SADD", "s", "stays:" + i, "goes:" + i);
            staying.add(Answer.bulk("stays:" + i));
        }
        List<Answer> shown = new ArrayList<>();
        String cursor = "0";
        int calls = 0;
        do {
            cursor = scan(shown, "SSCAN", "s", cursor, "COUNT", "3", "MATCH", "stays:*");
            redis.call("SREM", "s", "goes:" + calls);
            redis.call("SADD", "s", "comes:" + calls++);
        } while (!cursor.equals("0"));
        assertThat(shown).containsExactlyInAnyOrderElementsOf(staying);
        assertThat(calls).isBetween(300, 500);
    }

    @Test
    void membersWithTheSameHashAreShownTogether() {
        IntStream.range(0, 200).forEach(i -> redis.call("SADD", "s", "m" + i));
        redis.call("SADD", "s", "plumless", "buckeroo");
        List<Answer> shown = new ArrayList<>();
        scan(shown, "SSCAN", "s", "" + 0x4DDB0C25, "COUNT", "1");
        assertThat(shown).containsExactly(Answer.bulk("buckeroo"), Answer.bulk("plumless"));
    }

    @Test
    void aSmallHashIsShownAtOnce() {
        redis.call("HSET", "h", "b", "1", "a", "2");
        List<Answer> shown = new ArrayList<>();
        assertThat(scan(shown, "HSCAN", "h", "0", "COUNT", "1", "NOVALUES")).isEqualTo("0");
        assertThat(shown).containsExactly(Answer.bulk("a"), Answer.bulk("b"));
    }

    @Test
    void aHashBeyondTheLimitOfOneAnswerIsScannedWithAnyCount() {
        IntStream.range(0, 200).forEach(i -> redis.call("HSET", "h", "f" + i, "v".repeat(9000)));
        List<Answer> shown = new ArrayList<>();
        String cursor = "0";
        do {
            cursor = scan(shown, "HSCAN", "h", cursor, "COUNT", "" + Long.MAX_VALUE);
        } while (!cursor.equals("0"));
        assertThat(shown).hasSize(400);
    }

    private String scan(List<Answer> shown, String... words) {
        List<Answer> answer = ((Answer.Array) redis.call(words)).elements();
        shown.addAll(((Answer.Array) answer.getLast()).elements());
        return new String(((Answer.Bulk) answer.getFirst()).bytes(), UTF_8);
    }
}
