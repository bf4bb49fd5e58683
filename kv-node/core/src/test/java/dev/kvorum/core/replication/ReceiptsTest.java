package dev.kvorum.core.replication;

import static dev.kvorum.core.replication.OneOfThree.KEY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.ReplicationMessage.ReadReplica;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientReply.Ran;
import dev.kvorum.core.request.ClientReply.Written;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.request.Watched;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests idempotency keys and programs in a quorum bucket. */
class ReceiptsTest {

    private static final Operation INCREMENT = new Operation.Add(1);
    private static final Operation READ = new Operation.Read();

    private final OneOfThree home = new OneOfThree();
    private KvObject onOthers = KvObject.ABSENT;

    @BeforeEach
    void reachLevelNine() {
        home.features.add(Feature.LEADERS);
        home.become(1, Loss.NONE);
    }

    @Test
    void retryGetsTheFirstResultOnceReplicasHoldItAgain() {
        count("a");
        count(null);
        home.effects.clear();
        long retry = ask("a", INCREMENT);
        assertThat(home.replyTo(retry)).isNull();
        home.acknowledgeWrites();
        assertThat(number(home.replyTo(retry))).isEqualTo(1);
        assertThat(count("b")).isEqualTo(3);
    }

    @Test
    void retryInTheGroupOfItsFirstAttemptCountsOnce() {
        count(null);
        home.storesWait = true;
        List<Long> asked = List.of("a", "b", "c", "c", "d").stream()
                .map(id -> ask(id, INCREMENT))
                .toList();
        home.finishOne();
        home.acknowledgeWrites();
        assertThat(asked.stream().map(each -> number(home.replyTo(each)))).containsExactly(2L, 3L, 4L, 4L, 5L);
    }

    @Test
    void firstAttemptThatLostAgainstAnotherSiblingIsAppliedAgain() {
        count("a");
        onOthers = byAnotherHome("10");
        assertThat(count("a")).isEqualTo(11);
    }

    @Test
    void acknowledgedRetryWinsOverTheUnseenValueOfAHomeInBetween() {
        count("a");
        KvObject unseen = byAnotherHome("10");
        assertThat(count("a")).isEqualTo(1);
        assertThat(home.stored().merge(unseen).latest()).isEqualTo(home.stored().latest());
    }

    @Test
    void repeatedPutKeepsItsEtagAndAfterATakeOverNamesTheNewOne() {
        ClientReply first = answer("a", put("x", new Condition.Absent()));
        assertThat(answer("a", put("x", new Condition.Absent()))).isEqualTo(first);
        byAnotherHome("y");
        Written again = (Written) answer("a", put("x", new Condition.Absent()));
        assertThat(again.digest()).isEqualTo(home.stored().digest());
        assertThat(again.context()).isEqualTo(home.stored().version());
        assertThat(answer("a", put("x", new Condition.Absent()))).isEqualTo(again);
    }

    @Test
    void otherRequestUnderTheSameIdIsRefused() {
        count("a");
        assertThat(code(answer("a", new Operation.Add(2)))).isEqualTo(ErrorCode.IDEMPOTENCY_MISMATCH);
    }

    @Test
    void tombstoneKeepsReceiptsAndOutlivesThem() {
        count("a");
        answer(null, new Operation.Delete(Condition.NONE));
        assertThat(count("a")).isEqualTo(1);
        assertThat(home.stored().newest(0)).isNull();
        assertThat(home.stored().deadSinceMs())
                .isEqualTo(home.stored().withoutReceipts().deadSinceMs() + 60_000);
    }

    @Test
    void fullKeyRefusesNewIdsForAMinuteAndEvictsNothing() {
        int taken = 0;
        while (taken < 1_000 && answer("id-" + taken, INCREMENT) instanceof Written) {
            taken++;
        }
        assertThat(taken).isBetween(200, 260);
        home.run(59_000);
        assertThat(code(answer("new", INCREMENT))).isEqualTo(ErrorCode.OVERLOADED);
        assertThat(count(null)).isEqualTo(taken + 1);
        assertThat(count("id-0")).isEqualTo(1);
        home.run(1_000);
        assertThat(count("new")).isEqualTo(taken + 2);
        assertThat(home.stored().sizeBytes()).isLessThan(100);
    }

    @Test
    void numberedClientKeepsOnlyOpenReceiptsAndItsClosedNumbersNeverRun() {
        for (int number = 1; number <= 500; number++) {
            count(numbered(number, number - 1));
        }
        assertThat(home.stored().sizeBytes()).isLessThan(150);
        assertThat(count(numbered(499, 499))).isEqualTo(499);
        assertThat(code(answer(numbered(498, 497), INCREMENT))).isEqualTo(ErrorCode.IDEMPOTENCY_MISMATCH);
        assertThat(count(numbered(502, 501))).isEqualTo(501);
        assertThat(count(numbered(501, 500))).isEqualTo(502);
    }

    @Test
    void failedConditionChangesNothing() {
        count("a");
        KvObject before = home.stored();
        assertThat(answer("b", put("x", new Condition.Absent()))).isInstanceOf(ClientReply.ConditionFailed.class);
        assertThat(home.stored()).isEqualTo(before);
    }

    @Test
    void programIsOneWriteWithOneReceipt() {
        count("a");
        Operation program =
                program(List.of(), READ, INCREMENT, new Operation.Expire(new Expiry.After(500), Condition.NONE));
        Ran ran = (Ran) answer("b", program);
        assertThat(home.sent(WriteReplica.class)).hasSize(2);
        assertThat(number(ran.steps().get(1))).isEqualTo(2);
        assertThat(home.stored().siblings()).singleElement().matches(value -> value.expiresAtMs() > 0);
        assertThat(answer("b", program)).isEqualTo(ran);
    }

    @Test
    void programThatOnlyReadsAsksOtherReplicasAndWritesNothing() {
        count(null);
        assertThat(answer(null, program(List.of(), READ))).isInstanceOf(Ran.class);
        assertThat(home.sent(ReadReplica.class)).isNotEmpty();
        assertThat(home.sent(WriteReplica.class)).isEmpty();
    }

    @Test
    void watchBreaksAtTheFirstChange() {
        Operation program = program(List.of(Watched.of(KEY, (ClientReply.Value) answer(null, READ))), INCREMENT);
        assertThat(((Ran) answer(null, program)).end()).isEqualTo(Ran.End.DONE);
        assertThat(((Ran) answer(null, program)).end()).isEqualTo(Ran.End.WATCH_BROKEN);
    }

    @Test
    void programOnTwoKeysOfOneSlotIsRefused() {
        var other = new Watched(new Key(0, "{key}2".getBytes(UTF_8)), 0, false, 0);
        assertThat(code(answer(null, program(List.of(other), INCREMENT)))).isEqualTo(ErrorCode.CROSS_SLOT);
    }

    @Test
    void onlyBelowLevelNineRepliesCarryThePreviousObjectAndIdsAreRefused() {
        assertThat(((Written) answer(null, INCREMENT)).before()).isNull();
        home.features.clear();
        home.become(2, Loss.NONE);
        KvObject before = home.stored();
        assertThat(((Written) answer(null, INCREMENT)).before()).isEqualTo(before);
        assertThat(code(answer("a", INCREMENT))).isEqualTo(ErrorCode.NODES_TOO_OLD);
    }

    @Test
    void redisCommandsWaitForLevelTen() {
        var call = new Operation.Call(Words.of("SCARD", "key"), List.of(KEY), true, Grant.ALL);
        assertThat(code(answer(null, call))).isEqualTo(ErrorCode.NODES_TOO_OLD);
        assertThat(code(answer(null, program(List.of(), READ, call)))).isEqualTo(ErrorCode.NODES_TOO_OLD);
    }

    /** A later value of a home that has not seen this node's. Afterwards this node takes the shard over again. */
    private KvObject byAnotherHome(String value) {
        long hlc = Hlc.plus(home.stored().highestHlc(), 50);
        home.run(100);
        home.become(2, Loss.NONE);
        return KvObject.ABSENT.overwriteAll(
                new Sibling(new Dot(9, 1), Kind.BYTES, "", 0, hlc, new byte[0], value.getBytes(UTF_8)));
    }

    private long ask(@Nullable String id, Operation operation) {
        return home.ask(OneOfThree.request(operation, null)
                .withId(id == null ? null : RequestId.parse("", id.getBytes(UTF_8))));
    }

    private ClientReply answer(@Nullable String id, Operation operation) {
        home.effects.clear();
        long asked = ask(id, operation);
        home.answerReads(onOthers);
        home.acknowledgeWrites();
        return Objects.requireNonNull(home.replyTo(asked));
    }

    private long count(@Nullable String id) {
        return number(answer(id, INCREMENT));
    }

    private static long number(@Nullable ClientReply reply) {
        return ((Written) Objects.requireNonNull(reply)).result().number();
    }

    private static ErrorCode code(ClientReply reply) {
        return ((Failed) reply).code();
    }

    private static String numbered(int number, int lowest) {
        return "kv1:0123456789abcdef:" + number + ":" + lowest;
    }

    private static Operation put(String value, Condition condition) {
        return new Operation.Put(Kind.BYTES, "", value.getBytes(UTF_8), Expiry.NEVER, condition);
    }

    private static Operation program(List<Watched> watched, Operation... operations) {
        return new Operation.Program(
                Arrays.stream(operations).map(each -> new Step(KEY, each)).toList(),
                watched,
                Operation.Program.OnUnmet.GO_ON);
    }
}
