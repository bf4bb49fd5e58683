package dev.kvorum.core.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.request.Watched;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests what all Redis commands share: units, undoing, limits, rights, notices and receipts. */
class CallsTest {

    private static final Answer ONE = Answer.integer(1);

    private final MemoryRedis led = MemoryRedis.led();
    private final MemoryRedis quorum = MemoryRedis.quorum();

    @Test
    void commandThatFailsHalfWayIsUndoneAlone() {
        var answers = (Answer.Array) quorum.exec(List.of(
                Words.of("HSET", "h", "a", "1"),
                Words.of("HSET", "h", "b", "x".repeat(6_000), "c", "x".repeat(6_000)),
                Words.of("HINCRBY", "h", "a", "1")));
        assertThat(error(answers.elements().get(1))).contains("maxPairBytes is 10240", "mode: leader");
        assertThat(answers.elements().get(2)).isEqualTo(Answer.integer(2));
        assertThat(quorum.call("HLEN", "h")).isEqualTo(ONE);
        assertThat(quorum.notices)
                .extracting(notice -> ((Notice.Event) notice).name())
                .containsExactly("new", "hset", "hincrby");
    }

    @Test
    void elementThatIsTooLargeLeavesNoPage() {
        assertThat(error(led.call("RPUSH", "l", "x".repeat(100_000), "x".repeat(140_000))))
                .contains("maxPairBytes");
        assertThat(led.store).isEmpty();
    }

    @Test
    void undeclaredKeysAreLoadedTogetherWithinTheSlot() {
        var slots = new MemoryRedis(Host.of(BucketSettings.led("slots")));
        Function<Words, Answer> undeclared = words -> MemoryRedis.answer(
                slots.run(MemoryRedis.request(slots.key("t"), new Operation.Call(words, List.of(), true, Grant.ALL))));
        slots.call("SET", "{t}a", "v");
        assertThat(undeclared.apply(Words.of("EXISTS", "{t}a", "{t}b", "{t}c"))).isEqualTo(ONE);
        assertThat(slots.runs).isEqualTo(2);
        assertThat(error(undeclared.apply(Words.of("EXISTS", "a")))).contains("CROSS_SLOT", "oneSlot");
        assertThat(error(quorum.call("RENAME", "{t}a", "{t}b"))).contains("CROSS_SLOT", "leader bucket");
    }

    @Test
    void rightsToReadAndToWriteAreApart() {
        led.grant = new Grant(List.of(bytes("r:")), List.of(bytes("w:")));
        assertThat(led.call("SET", "w:1", "v")).isEqualTo(new Answer.Status("OK"));
        assertThat(led.call("STRLEN", "r:1")).isEqualTo(Answer.integer(0));
        for (String line : List.of(
                "GET w:1",
                "SET w:1 x GET",
                "ZADD w:z INCR 0 m",
                "HGETEX w:h FIELDS 1 f",
                "HGETDEL w:h FIELDS 1 f",
                "HEXPIRE r:h 1 FIELDS 1 f",
                "SET r:1 v",
                "SET w v",
                "COPY w:1 r:1",
                "PUBLISH r:1 m")) {
            assertThat(error(led.ask(line))).as(line).startsWith("NOPERM");
        }
    }

    @Test
    void callThatSaysItOnlyReadsCannotWrite() {
        var call = new Operation.Call(Words.of("SADD", "s", "m"), List.of(), true, Grant.ALL);
        assertThat(error(MemoryRedis.answer(run("s", call)))).contains("read-only");
        assertThat(led.store).isEmpty();
    }

    @Test
    void plainOperationsTreatACollectionAsRedisDoes() {
        var put = new Operation.Put(Kind.BYTES, "", bytes("v"), Expiry.NEVER, Condition.NONE);
        var expire = new Operation.Expire(new Expiry.After(500), Condition.NONE);
        led.call("SADD", "s", "m");
        for (Operation wrong : List.of(
                new Operation.Add(1),
                new Operation.Append(bytes("x")),
                new Operation.WithPrevious(put),
                new Operation.WithPrevious(expire),
                new Operation.WithPrevious(new Operation.Delete(Condition.NONE)))) {
            assertThat(run("s", wrong)).isInstanceOf(ClientReply.ConditionFailed.class);
        }
        led.run(MemoryRedis.request(
                List.of(step("SADD", "s", "n"), new Step(led.key("s"), expire), step("SADD", "s", "o")), List.of()));
        assertThat(led.call("SCARD", "s")).isEqualTo(Answer.integer(3));
        assertThat(led.call("PTTL", "s")).isEqualTo(Answer.integer(500));
        run("s", put);
        run("s", new Operation.Append(new byte[100_000]));
        assertThat(led.call("STRLEN", "s")).isEqualTo(Answer.integer(100_001));
    }

    @Test
    void emptiedCollectionLosesItsKindAndExpiry() {
        led.exec(List.of(
                Words.of("SADD", "k", "m"),
                Words.of("EXPIRE", "k", "9"),
                Words.of("SREM", "k", "m"),
                Words.of("RPUSH", "k", "a", "b")));
        assertThat(led.call("TTL", "k")).isEqualTo(Answer.integer(-1));
        led.call("RENAME", "k", "other");
        assertThat(led.notices).contains(new Notice.Filled(led.key("k")), new Notice.Filled(led.key("other")));
    }

    @Test
    void watchSeesAChangeThatTouchesOnlyAPage() {
        fill(100, 1_000);
        var watched = List.of(Watched.of(led.key("l"), (ClientReply.Value) run("l", new Operation.Read())));
        ClientRequest exec = MemoryRedis.request(List.of(step("LSET", "l", "50", "y".repeat(1_000))), watched);
        led.call("LREM", "l", "0", "absent");
        assertThat(((ClientReply.Ran) led.run(exec)).end()).isEqualTo(ClientReply.Ran.End.DONE);
        assertThat(((ClientReply.Ran) led.run(exec)).end()).isEqualTo(ClientReply.Ran.End.WATCH_BROKEN);
    }

    @Test
    void blockingPopKeepsItsIdUntilItFindsAnElementAndThenCountsOnce() {
        RequestId id = RequestId.parse("", bytes("id"));
        Supplier<ClientReply> pop =
                () -> led.run(MemoryRedis.request(step("BLPOP", "l", "0")).withId(id));
        assertThat(MemoryRedis.answer(pop.get())).isEqualTo(Answer.NIL_ARRAY);
        led.call("RPUSH", "l", "a", "b");
        ClientReply first = pop.get();
        led.notices.clear();
        led.grant = new Grant(List.of(bytes("l")), List.of(bytes("l")));
        assertThat(pop.get()).isEqualTo(first);
        assertThat(led.call("LLEN", "l")).isEqualTo(ONE);
        assertThat(led.notices).isEmpty();
    }

    @Test
    void megabytesAreReadInFewRunsAndMoreAreRefusedUnloaded() {
        fill(140, 100_000);
        assertThat(((Answer.Array) led.call("LRANGE", "l", "0", "79"))
                        .elements()
                        .size())
                .isEqualTo(80);
        int runs = led.runs;
        assertThat(runs).isLessThan(6);
        assertThat(error(led.call("LRANGE", "l", "0", "89"))).contains("read at most 8388608 bytes");
        assertThat(error(led.call("LRANGE", "l", "0", "-1"))).contains("smaller ranges");
        assertThat(led.runs).isLessThan(runs);
        assertThat(error(led.call("COPY", "l", "m"))).contains("change at most");
    }

    @Test
    void longestTransactionOnOneKeyFitsTheBudget() {
        led.exec(IntStream.range(0, Bounds.NARROW.steps())
                .mapToObj(i -> Words.of("HSET", "h", "f" + i, "v"))
                .toList());
        assertThat(led.call("HLEN", "h")).isEqualTo(Answer.integer(Bounds.NARROW.steps()));
        assertThat(error(led.exec(Collections.nCopies(100, Words.of("HKEYS", "h")))))
                .contains("too much work");
    }

    @Test
    void transactionOverManyPagesNeedsFewRunsAndShowsNoGuess() {
        fill(100, 8_000);
        Answer answer = led.exec(IntStream.range(0, 100)
                .mapToObj(i -> Words.of("LSET", "l", "" + i, "v" + i))
                .toList());
        assertThat(led.runs).isLessThan(10);
        assertThat(((Answer.Array) answer).elements()).containsOnly(new Answer.Status("OK"));
        assertThat(led.call("LINDEX", "l", "77")).isEqualTo(Answer.bulk("v77"));
    }

    @Test
    void loopOverUndeclaredKeysNeedsFewRunsAndShowsNoGuess() {
        List<Step> steps = IntStream.range(0, 500)
                .mapToObj(i -> new Step(
                        led.key("k"), new Operation.Call(Words.of("INCR", "k" + i), List.of(), false, Grant.ALL)))
                .toList();
        led.run(MemoryRedis.request(steps, List.of()));
        Answer second = MemoryRedis.answer(led.run(MemoryRedis.request(steps, List.of())));
        assertThat(((Answer.Array) second).elements()).containsOnly(Answer.integer(2));
        assertThat(led.runs).isLessThan(10);
    }

    @Test
    void messagesPayForThePatternsThatTheyAreMatchedAgainst() {
        var heard = new MemoryRedis(new Host() {
            @Override
            public BucketSettings settings(Key key) {
                return BucketSettings.led("b");
            }

            @Override
            public long patternSteps(int bucket) {
                return 10_000;
            }
        });
        assertThat(heard.call("PUBLISH", "c", "m")).isEqualTo(Answer.ZERO);
        assertThat(error(heard.exec(Collections.nCopies(1_000, Words.of("PUBLISH", "c", "m")))))
                .contains("too much work");
    }

    @Test
    void unexpectedExceptionFailsOnlyItsRequest() {
        var broken = new MemoryRedis(new Host() {
            @Override
            public BucketSettings settings(Key key) {
                return BucketSettings.led("b");
            }

            @Override
            public long receivers(int bucket, byte[] channel) {
                throw new IllegalStateException("secret");
            }
        });
        assertThat(error(broken.exec(List.of(Words.of("SET", "k", "v"), Words.of("PUBLISH", "c", "m")))))
                .contains("IllegalStateException")
                .doesNotContain("secret");
        assertThat(broken.store).isEmpty();
        assertThat(broken.notices).isEmpty();
    }

    private void fill(int elements, int bytes) {
        for (int i = 0; i < elements; i++) {
            led.call("RPUSH", "l", "x".repeat(bytes));
        }
    }

    private Step step(String... words) {
        return led.step(Words.of(words));
    }

    private ClientReply run(String key, Operation operation) {
        return led.run(MemoryRedis.request(led.key(key), operation));
    }

    private static String error(Answer answer) {
        return ((Answer.Failure) answer).line();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
