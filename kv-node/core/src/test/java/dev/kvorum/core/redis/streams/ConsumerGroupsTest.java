package dev.kvorum.core.redis.streams;

import static dev.kvorum.core.redis.Talk.text;
import static dev.kvorum.core.redis.Talk.words;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.MemoryRedis;
import dev.kvorum.core.redis.Talk;
import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.redis.tree.Pages;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.resp.Answer;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConsumerGroupsTest {

    private final MemoryRedis redis = MemoryRedis.led();
    private final Talk talk = new Talk(redis);

    @Test
    void answersAndEventsAreThoseOfRedis() throws IOException {
        talk.replay("groups.txt");
    }

    @Test
    void valueWithoutItsPagesShowsWhetherItHasHadGroups() {
        IntStream.range(0, 2_000).forEach(_ -> ask("XADD x * field value"));
        assertThat(StreamLog.hasHadGroups(value())).isFalse();
        ask("XGROUP CREATE x g 0");
        ask("XREADGROUP GROUP g a STREAMS x >");
        assertThat(StreamLog.hasHadGroups(value())).isTrue();
        ask("XGROUP DESTROY x g");
        assertThat(StreamLog.hasHadGroups(value())).isTrue();
    }

    @Test
    void timesFollowTheClock() {
        fill(2);
        ask("XREADGROUP GROUP g a STREAMS x >");
        redis.pass(700);
        assertThat(ask("XCLAIM x g b 701 1")).isEqualTo("[]");
        assertThat(ask("XCLAIM x g b 700 1 IDLE 50 JUSTID")).isEqualTo("[1-0]");
        redis.pass(5);
        assertThat(ask("XPENDING x g - + 9")).isEqualTo("[[1-0 b :55 :1] [2-0 a :705 :1]]");
        assertThat(ask("XPENDING x g IDLE 56 - + 1")).isEqualTo("[[2-0 a :705 :1]]");
        assertThat(ask("XAUTOCLAIM x g b 56 0 JUSTID")).isEqualTo("[0-0 [2-0] []]");
        ask("XCLAIM x g b 0 1 TIME " + (redis.nowMs() + 9_000) + " RETRYCOUNT " + Long.MAX_VALUE);
        ask("XREADGROUP GROUP g b STREAMS x 0");
        assertThat(ask("XPENDING x g - + 9 b")).isEqualTo("[[1-0 b :0 :" + Long.MAX_VALUE + "] [2-0 b :0 :2]]");
        assertThat(ask("XINFO CONSUMERS x g"))
                .isEqualTo(
                        "[map[name a pending :0 idle :705 inactive :705] map[name b pending :2 idle :0 inactive :0]]");
    }

    @Test
    void emptyPollIsStoredOnceASecondAndARetryNever() {
        fill(0);
        ask("XGROUP CREATECONSUMER x g a");
        var before = new LinkedHashMap<>(redis.store);
        redis.pass(999);
        List.of(
                        "XREADGROUP GROUP g a STREAMS x >",
                        "XREADGROUP GROUP g a STREAMS x 0",
                        "XAUTOCLAIM x g a 0 0",
                        "XACK x g 1")
                .forEach(this::ask);
        redis.pass(1);
        assertThat(ask("XREADGROUP KV.RETRY GROUP g a STREAMS x >")).isEqualTo("none");
        assertThat(redis.store).isEqualTo(before);
        assertThat(ask("XINFO CONSUMERS x g")).endsWith("idle :1000 inactive :-1]]");
        ask("XREADGROUP GROUP g a STREAMS x >");
        assertThat(ask("XINFO CONSUMERS x g")).endsWith("idle :0 inactive :-1]]");
    }

    @Test
    void onlyWhatAReaderMayWaitForWakesIt() {
        fill(1);
        var waking = List.of("XADD x 2 f v", "XGROUP SETID x g 0", "COPY x y", "XGROUP DESTROY y g");
        var quiet =
                List.of("XGROUP CREATE x h 0", "XREADGROUP GROUP g a STREAMS x >", "XCLAIM x g b 0 1", "XACK x g 1");
        assertThat(waking).allMatch(this::wakes);
        assertThat(quiet).noneMatch(this::wakes);
    }

    @Test
    void headerGrowsOnlyWithTheFirstGroup() {
        ask("XADD x 1 f v");
        assertThat(stored().get(new byte[0])).hasSize(40);
        ask("XGROUP CREATE x g 0");
        ask("XREADGROUP GROUP g a STREAMS x >");
        assertThat(text(Answer.array(new StreamLog(stored()).all()))).isEqualTo("[[1-0 [f v]]]");
        ask("XGROUP DESTROY x g");
        assertThat(stored().size()).isEqualTo(2);
    }

    @Test
    void commandsLoadFewOfManyPages() {
        fill(6_000);
        IntStream.range(0, 200).forEach(n -> ask("XREADGROUP GROUP g c" + n + " COUNT 25 STREAMS x >"));
        assertThat(new StreamLog(stored()).size()).as("without any page").isEqualTo(6_000);
        assertThat(talk.pagesOf("XADD x * f v")).isZero();
        assertThat(talk.pagesOf("XPENDING x g - + 5000")).isGreaterThan(100);
        List<String> commands = List.of(
                "XREADGROUP GROUP g c100 COUNT 5 STREAMS x >",
                "XREADGROUP GROUP g c100 COUNT 5 STREAMS x 0",
                "XACK x g 2500",
                "XPENDING x g - + 100 c150",
                "XCLAIM x g c7 0 2500",
                "XAUTOCLAIM x g c7 0 2500 COUNT 5",
                "XAUTOCLAIM x g c7 9999 2500 COUNT 5",
                "XGROUP DELCONSUMER x g c100",
                "XGROUP DESTROY x g",
                "XINFO GROUPS x");
        assertThat(commands)
                .allSatisfy(
                        command -> assertThat(talk.pagesOf(command)).as(command).isLessThan(25));
    }

    @Test
    void scansAndDeletionsSpanBatches() {
        fill(3_000);
        IntStream.range(0, 10).forEach(n -> ask("XREADGROUP GROUP g c" + n + " COUNT 300 STREAMS x >"));
        redis.pass(10);
        assertThat(ask("XAUTOCLAIM x g a 11 0 COUNT 250")).isEqualTo("[2501-0 [] []]");
        assertThat(ask("XGROUP DELCONSUMER x g c1")).isEqualTo(":300");
        assertThat(ask("XAUTOCLAIM x g a 10 0 COUNT 1100 JUSTID"))
                .startsWith("[1401-0 [1-0 ")
                .endsWith(" 1400-0] []]");
        assertThat(ask("XPENDING x g IDLE 10 - + 1")).isEqualTo("[[1401-0 c4 :10 :1]]");
        assertThat(ask("XGROUP DELCONSUMER x g a")).isEqualTo(":1100");
        assertThat(ask("XPENDING x g")).startsWith("[:1600 1401-0 3000-0 [[c4 100] [c5 300]");
    }

    @Test
    void quorumBucketRefusesADeliveryThatWouldNotFit() {
        Talk quorum = new Talk(MemoryRedis.quorum());
        quorum.ask("XGROUP CREATE x g 0 MKSTREAM");
        IntStream.rangeClosed(1, 200).forEach(id -> quorum.ask("XADD x " + id + " f v"));
        assertThat(quorum.ask("XREADGROUP GROUP g a STREAMS x >")).startsWith("-ERR value_too_large");
        assertThat(quorum.ask("XREADGROUP GROUP g a COUNT 1 STREAMS x >")).isEqualTo("[[x [[1-0 [f v]]]]]");
    }

    @Test
    void longNamesAreRefused() {
        fill(1);
        String name = "n".repeat(8_193);
        assertThat(List.of("XGROUP CREATE x " + name + " 0", "XREADGROUP GROUP g " + name + " STREAMS x >"))
                .allSatisfy(command -> assertThat(ask(command)).endsWith("at most 8192 bytes"));
        assertThat(ask("XREADGROUP GROUP g " + name.substring(1) + " STREAMS x >"))
                .isEqualTo("[[x [[1-0 [f v]]]]]");
    }

    private void fill(int entries) {
        ask("XGROUP CREATE x g 0 MKSTREAM");
        for (int from = 0; from < entries; from += 250) {
            redis.exec(IntStream.rangeClosed(from + 1, Math.min(from + 250, entries))
                    .mapToObj(id -> words("XADD x " + id + " f v"))
                    .toList());
        }
    }

    private boolean wakes(String command) {
        redis.notices.clear();
        assertThat(ask(command)).doesNotStartWith("-");
        return redis.notices.stream().anyMatch(Notice.Filled.class::isInstance);
    }

    private Tree stored() {
        return PagedTree.open(value(), Pages.NONE);
    }

    private byte[] value() {
        var object = Objects.requireNonNull(redis.store.get(redis.key("x")));
        return Objects.requireNonNull(object.latest()).value();
    }

    private String ask(String command) {
        return talk.ask(command);
    }
}
