package dev.kvorum.core.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.command.MemoryRedis;
import dev.kvorum.core.pubsub.BlockedCommand.End;
import dev.kvorum.core.pubsub.BlockedCommand.Fail;
import dev.kvorum.core.pubsub.BlockedCommand.Join;
import dev.kvorum.core.pubsub.BlockedCommand.Next;
import dev.kvorum.core.pubsub.BlockedCommand.Rest;
import dev.kvorum.core.pubsub.BlockedCommand.Try;
import dev.kvorum.core.redis.table.Specs;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BlockedCommandTest {
    private static final RequestId SERIES = new RequestId(1, 2, 0, 0);
    private static final Failed UNKNOWN = Failed.unknown(ErrorCode.TIMEOUT, "the leader has died");
    private static final Failed NO_HOME = Failed.notApplied(ErrorCode.QUORUM_UNAVAILABLE, "no home");
    private static final End SERVED = new End(Answer.array(Answer.bulk("b"), Answer.bulk("job")));

    private final MemoryRedis redis = MemoryRedis.led();
    private final List<String> tried = new ArrayList<>();

    @Test
    void waitsThroughAValueOfAnotherKindUntilAKeyIsFilled() {
        BlockedCommand command = blocked(SERIES, "BLPOP a b 0");
        assertThat(run(command)).isEqualTo(new Join());
        redis.call("ZADD", "a", "1", "member");
        command.onWake(command.topics().get(0), WakeCause.ELEMENT);
        assertThat(run(command)).isEqualTo(new Rest(BlockedCommand.NEVER));
        redis.call("RPUSH", "b", "job");
        command.onWake(command.topics().get(1), WakeCause.ELEMENT);
        assertThat(run(command)).isEqualTo(SERVED);
    }

    @ParameterizedTest
    @CsvSource({
        "BLPOP {b}a b 0, true",
        "BLPOP a b 0, false",
        "BLMPOP 0 2 a b LEFT, false",
        "BLMPOP 0 2 {b}a b LEFT, true"
    })
    void keysArePoppedOnlyWhenTheyHaveAnElement(String line, boolean together) {
        BlockedCommand command = blocked(SERIES, line);
        command.probeFirst();
        if (together) {
            command.tryKeysTogether();
        }
        assertThat(run(command)).isEqualTo(new Join());
        command.topics().forEach(topic -> command.onWake(topic, WakeCause.RECHECK));
        assertThat(run(command)).isEqualTo(new Rest(BlockedCommand.NEVER));
        assertThat(tried).containsOnly("EXISTS");
        redis.call("RPUSH", "b", "job");
        command.onWake(command.topics().get(1), WakeCause.RECHECK);
        assertThat(run(command)).isInstanceOf(End.class);
        assertThat(command.servedKey()).isEqualTo(command.topics().get(1));
        assertThat(redis.call("LLEN", "b")).isEqualTo(Answer.integer(0));
    }

    @Test
    void aPushWakesThePopWithoutAProbe() {
        BlockedCommand command = blocked(SERIES, "BLPOP b 0");
        assertThat(run(command)).isEqualTo(new Join());
        redis.call("RPUSH", "b", "job");
        command.onWake(command.topics().getFirst(), WakeCause.ELEMENT);
        command.onWake(command.topics().getFirst(), WakeCause.RECHECK);
        assertThat(run(command)).isEqualTo(SERVED);
        assertThat(tried).containsExactly("BLPOP", "BLPOP");
    }

    @Test
    void aProbeWithAnUnknownOutcomeDoesNotEndTheWait() {
        BlockedCommand command = blocked(null, "BLPOP b 0");
        command.probeFirst();
        assertThat(command.next(0)).isInstanceOf(Try.class);
        command.onReply(0, UNKNOWN);
        assertThat(command.next(0)).isEqualTo(new Join());
    }

    @Test
    void aPopInDoubtIsNotRepeatedForAClientThatHasLeft() {
        BlockedCommand command = blocked(SERIES, "BLPOP b 0");
        assertThat(command.next(0)).isInstanceOf(Try.class);
        command.onClientLeft();
        command.onReply(0, UNKNOWN);
        assertThat(command.next(0)).isEqualTo(new Fail(UNKNOWN));
    }

    @Test
    void keysThatAreTriedTogetherKeepTheirPriorityWhicheverIsWoken() {
        BlockedCommand command = blocked(SERIES, "BLPOP {t}a {t}b 0");
        command.tryKeysTogether();
        assertThat(run(command)).isEqualTo(new Join());
        redis.call("RPUSH", "{t}a", "first");
        redis.call("RPUSH", "{t}b", "second");
        command.onWake(command.topics().get(1), WakeCause.ELEMENT);
        assertThat(run(command)).isEqualTo(new End(Answer.array(Answer.bulk("{t}a"), Answer.bulk("first"))));
    }

    @Test
    void aValueOfAnotherKindHidesNoKeyThatIsTriedTogetherWithIt() {
        BlockedCommand command = blocked(SERIES, "BLPOP {b}a b 0");
        command.tryKeysTogether();
        assertThat(run(command)).isEqualTo(new Join());
        redis.call("SADD", "{b}a", "member");
        redis.call("RPUSH", "b", "job");
        command.onWake(command.topics().get(1), WakeCause.ELEMENT);
        assertThat(run(command)).isEqualTo(SERVED);
    }

    @ParameterizedTest
    @CsvSource({"BLPOP a b 0, true", "BLMOVE a b LEFT LEFT 0, true", "BLPOP a 0, false"})
    void clientThatAnotherKeyMayHaveHinderedGoesToTheEndOfItsLines(String line, boolean stepsBack) {
        BlockedCommand command = blocked(SERIES, line);
        command.tryKeysTogether();
        assertThat(command.next(0)).isInstanceOf(Try.class);
        command.onReply(0, NO_HOME);
        assertThat(command.next(0)).isEqualTo(new Join());
        command.onWake(command.topics().getFirst(), WakeCause.ELEMENT);
        assertThat(command.next(0)).isInstanceOf(Try.class);
        command.onReply(0, NO_HOME);
        assertThat(command.next(0) instanceof BlockedCommand.StepBack).isEqualTo(stepsBack);
        assertThat(command.next(0)).isEqualTo(new Rest(BlockedCommand.NEVER));
    }

    @Test
    void popAfterAnIgnoredErrorHasANewId() {
        BlockedCommand command = blocked(SERIES, "BLPOP b 0");
        assertThat(run(command)).isEqualTo(new Join());
        command.onWake(command.topics().getFirst(), WakeCause.ELEMENT);
        Try first = (Try) command.next(0);
        command.onReply(0, answered(CommandError.wrongType().answer()));
        command.onWake(command.topics().getFirst(), WakeCause.ELEMENT);
        assertThat(((Try) command.next(0)).id()).isNotNull().isNotEqualTo(first.id());
    }

    @Test
    void newcomerGivesWayOnlyIfAllItsKeysHaveALine() {
        BlockedCommand behind = blocked(SERIES, "BLPOP a 0.001");
        BlockedCommand beside = blocked(SERIES, "BLPOP a b 0");
        List.of(behind, beside).forEach(command -> command.giveWay(0, behind.topics()::contains));
        assertThat(beside.next(0)).isInstanceOf(Try.class);
        assertThat(behind.next(0)).isEqualTo(new Rest(BlockedCommand.GIVE_WAY_MS));
        assertThat(behind.next(BlockedCommand.GIVE_WAY_MS)).isInstanceOf(Try.class);
    }

    @Test
    void readerCannotRepeatItsOptionsWithoutEnd() {
        assertThatThrownBy(() -> blocked(null, "XREAD" + " BLOCK 0".repeat(9) + " STREAMS a 0"))
                .hasMessage("ERR syntax error");
    }

    @Test
    void wakeDuringATryIsKept() {
        BlockedCommand command = blocked(SERIES, "BLPOP b 0");
        Next first = command.next(0);
        command.onWake(command.topics().getFirst(), WakeCause.ELEMENT);
        command.onReply(0, answered(Answer.NIL_ARRAY));
        assertThat(command.next(0)).isEqualTo(first);
    }

    @Test
    void unknownPopIsRepeatedWithItsIdBeforeOtherKeysAndBeyondTheTimeout() {
        BlockedCommand command = blocked(SERIES, "BLPOP b c 1");
        Try first = (Try) command.next(0);
        assertThat(first.id()).isNotNull();
        command.onReply(2_000, UNKNOWN);
        assertThat(command.next(2_000)).isEqualTo(first);
        command.onReply(2_000, NO_HOME);
        assertThat(command.next(2_000)).isEqualTo(new Rest(2_000 + BlockedCommand.PAUSE_MS));
        assertThat(command.next(3_000)).isEqualTo(first);
        command.onReply(3_000, answered(SERVED.answer()));
        assertThat(command.next(3_000)).isEqualTo(SERVED);
    }

    @Test
    void unknownIsToldWithoutAnIdOrAfterAMinute() {
        BlockedCommand without = blocked(null, "BLPOP b 0");
        BlockedCommand with = blocked(SERIES, "BLPOP b 0");
        for (BlockedCommand command : List.of(without, with)) {
            assertThat(command.next(0)).isInstanceOf(Try.class);
            command.onReply(0, UNKNOWN);
        }
        assertThat(without.next(0)).isEqualTo(new Fail(UNKNOWN));
        assertThat(with.next(BlockedCommand.MAX_DOUBT_MS)).isEqualTo(new Fail(UNKNOWN));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "BLPOP b 1",
                "BZPOPMIN a b 1",
                "BLMOVE a b LEFT LEFT 1",
                "BLMPOP 1 1 b LEFT",
                "XREAD BLOCK 1000 STREAMS a 0",
                "XREAD BLOCK 1000 STREAMS a $",
                "XREADGROUP GROUP g c BLOCK 1000 STREAMS a >"
            })
    void shardWithoutAHomeIsWaitedForUntilTheTimeoutAndThenFailsTheCommand(String line) {
        BlockedCommand command = blocked(SERIES, line);

        assertThat(refuseTries(command, 0, NO_HOME)).isInstanceOf(Rest.class);
        assertThat(refuseTries(command, 1_000, NO_HOME)).isEqualTo(new Fail(NO_HOME));
    }

    @Test
    void clientThatWouldExitAtAnErrorGetsNilAtTheTimeout() {
        BlockedCommand command = blocked(SERIES, "BRPOP b 1");
        command.hideOutage();

        assertThat(refuseTries(command, 0, NO_HOME)).isInstanceOf(Rest.class);
        assertThat(refuseTries(command, 1_000, NO_HOME)).isEqualTo(new End(Answer.NIL_ARRAY));
    }

    @Test
    void shardThatIsBackAtTheTimeoutGivesItsAnswer() {
        BlockedCommand empty = blocked(SERIES, "BLPOP a 1");
        BlockedCommand filled = blocked(SERIES, "BLPOP b 1");
        List.of(empty, filled).forEach(command -> refuseTries(command, 0, NO_HOME));
        redis.call("RPUSH", "b", "job");

        assertThat(run(empty, 1_000)).isEqualTo(new End(Answer.NIL_ARRAY));
        assertThat(run(filled, 1_000)).isEqualTo(SERVED);
    }

    @Test
    void onlyAClientThatHasNotSeenItsKeyForLongLooksAgainAtTheTimeout() {
        BlockedCommand brief = blocked(SERIES, "BLPOP b 1");
        BlockedCommand patient = blocked(SERIES, "BLPOP b 5");
        BlockedCommand crowded = blocked(SERIES, "BLPOP b 5");
        List.of(brief, patient, crowded).forEach(this::run);

        assertThat(brief.next(1_000)).isEqualTo(new End(Answer.NIL_ARRAY));
        assertThat(refuseTries(patient, 5_000, NO_HOME)).isEqualTo(new Fail(NO_HOME));
        assertThat(refuseTries(crowded, 5_000, Failed.notApplied(ErrorCode.OVERLOADED, "busy")))
                .isEqualTo(new End(Answer.NIL_ARRAY));
    }

    @Test
    void stoppedCommandGetsItsAnswerEvenWithoutItsShard() {
        BlockedCommand command = blocked(SERIES, "BLPOP b 1");
        refuseTries(command, 0, NO_HOME);

        command.stop(Answer.NIL_ARRAY);

        assertThat(command.next(1)).isEqualTo(new End(Answer.NIL_ARRAY));
    }

    @Test
    void readerGetsWhatAllItsStreamsHaveGainedSinceItCame() {
        redis.call("XADD", "a", "1-0", "old", "1");
        BlockedCommand command = blocked(SERIES, "XREAD BLOCK 0 STREAMS a b $ $");
        assertThat(run(command)).isEqualTo(new Join());
        redis.call("XADD", "a", "2-0", "new", "1");
        redis.call("XADD", "b", "1-0", "new", "2");
        command.topics().forEach(topic -> command.onWake(topic, WakeCause.RECHECK));
        assertThat(run(command)).isEqualTo(new End(redis.call("XREAD", "STREAMS", "a", "b", "1-0", "0")));
    }

    @Test
    void consumerGetsTheEntriesOfAllItsStreamsThatDoNotFail() {
        for (String key : List.of("a", "b")) {
            redis.call("XGROUP", "CREATE", key, "g", "0", "MKSTREAM");
            redis.call("XADD", key, "1-0", "f", key);
        }
        assertThatThrownBy(() -> blocked(SERIES, "XREADGROUP GROUP g c BLOCK 0 STREAMS a b > x"))
                .hasMessageContaining("Invalid stream ID");
        assertThat(run(blocked(SERIES, "XREADGROUP GROUP g c BLOCK 0 STREAMS a b absent > > >")))
                .isEqualTo(new End(redis.call("XREAD", "STREAMS", "a", "b", "0", "0")));
    }

    @ParameterizedTest
    @CsvSource({"DEL a, NOGROUP", "XGROUP DESTROY a g, NOGROUP", "SET a text, WRONGTYPE"})
    void consumerStopsWaitingWhenItsGroupIsGone(String change, String error) {
        redis.call("XGROUP", "CREATE", "a", "g", "0", "MKSTREAM");
        BlockedCommand command = blocked(SERIES, "XREADGROUP GROUP g c BLOCK 0 STREAMS a >");
        assertThat(run(command)).isEqualTo(new Join());
        redis.ask(change);
        command.onWake(command.topics().getFirst(), WakeCause.ELEMENT);
        assertThat(((Answer.Failure) ((End) run(command)).answer()).line()).startsWith(error);
    }

    @Test
    void waitingConsumerMarksItsTriesUnlessAnEarlierOneMayStillArrive() {
        for (boolean isDoubted : List.of(false, true)) {
            BlockedCommand command = blocked(SERIES, "XREADGROUP GROUP g c BLOCK 0 STREAMS a >");
            Try first = (Try) command.next(0);
            if (isDoubted) {
                command.onReply(0, UNKNOWN);
                assertThat(command.next(0)).isEqualTo(first);
            }
            command.onReply(0, answered(Answer.NIL_ARRAY));
            assertThat(command.next(0)).isEqualTo(new Join());
            command.onWake(command.topics().getFirst(), WakeCause.ELEMENT);
            Try later = (Try) command.next(0);
            assertThat(later.id()).isNotNull().isEqualTo(first.id());
            assertThat(later.words().text(1)).isEqualTo(isDoubted ? "GROUP" : "KV.RETRY");
        }
    }

    private Next run(BlockedCommand command) {
        return run(command, 0);
    }

    private Next run(BlockedCommand command, long nowMs) {
        Next next = command.next(nowMs);
        while (next instanceof Try attempt) {
            tried.add(attempt.words().name());
            command.onReply(nowMs, answered(redis.call(attempt.words())));
            next = command.next(nowMs);
        }
        return next;
    }

    private static Next refuseTries(BlockedCommand command, long nowMs, Failed failure) {
        Next next = command.next(nowMs);
        for (; next instanceof Try || next instanceof Join; next = command.next(nowMs)) {
            if (next instanceof Try) {
                command.onReply(nowMs, failure);
            }
        }
        return next;
    }

    private static ClientReply answered(Answer answer) {
        return new ClientReply.Answered(answer, List.of(), 0, Achieved.NOTHING);
    }

    private static BlockedCommand blocked(@Nullable RequestId series, String line) {
        Words words = Words.of(line.split(" ", -1));
        return new BlockedCommand(0, 0, Objects.requireNonNull(Specs.named(words.name())), words, series);
    }
}
