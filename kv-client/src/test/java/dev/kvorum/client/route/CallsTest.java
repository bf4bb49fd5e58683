package dev.kvorum.client.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.error.Outcome;
import dev.kvorum.client.wire.Reply;
import dev.kvorum.client.wire.Request;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests routing, retries and deadlines. */
class CallsTest extends OnFakeNodes {

    @Test
    void aRequestGoesToTheHomeOfItsSlot() {
        assertThat(Stream.of(0, 8_191, 8_192, 16_382, 16_383).map(this::nodeFor))
                .containsExactly(A, A, B, B, A);
    }

    @Test
    void allKeysOfABucketWithOneSlotGoToItsHome() {
        states.replaceAll((node, old) -> "ok kvorum_slot_redis-1:9000 kvorum_slot_:9000");
        pass(Router.PROBE_MS);
        for (String bucket : List.of("redis-1", "", "redis")) {
            calls.begin(Command.of(new Target.HomeOf(0, bucket), READ), nowMs + TIMEOUT_MS, results::add);
        }
        assertThat(attempts).map(Attempt::node).containsExactly(B, B, A);
    }

    @Test
    void aNewHomeIsLearnedWithoutAnyFailure() {
        views.replaceAll((node, old) -> view(" 0-16383", ""));
        pass(Router.PROBE_MS);
        assertThat(nodeFor(SLOT_OF_B)).isEqualTo(A);
    }

    @Test
    void onlyAddressesThatMayBeAServiceGetNewConnections() {
        pass(Router.RENEW_MS);
        assertThat(renewed).isEmpty();
        views.replaceAll((node, old) -> view(" 0-8191", " 8192-16383").replace("a:1", "c:1"));
        pass(Router.RENEW_MS);
        assertThat(renewed).containsExactly(A);
        views.replaceAll((node, old) -> "2 b:1@2 master - 0 0 1 connected 0-16383\n");
        pass(Router.RENEW_MS);
        assertThat(renewed).containsExactly(A, A, B);
    }

    @Test
    void aDeadHomeIsAvoidedUntilItAnswersAgain() {
        states.remove(B);
        begin(WRITE).fail(lost);
        pass(3 * Router.PROBE_MS);
        assertThat(nodeFor(SLOT_OF_B)).isEqualTo(A);
        states.put(B, "ok");
        pass(Router.PROBE_IN_TROUBLE_MS);
        assertThat(nodeFor(SLOT_OF_B)).isEqualTo(B);
    }

    @Test
    void aNodeThatIsCutOffIsUsedOnlyIfNoOtherAnswers() {
        states.put(B, "fail");
        views.put(B, view("", " 0-16383"));
        pass(2 * Router.PROBE_MS);
        assertThat(nodeFor(SLOT_OF_B)).isEqualTo(A);
        states.remove(A);
        pass(2 * Router.PROBE_MS);
        assertThat(nodeFor(0)).isEqualTo(B);
    }

    @Test
    void aWriteWithAnUnknownOutcomeIsNeverSentAgain() {
        begin(WRITE).fail(lost);
        pass(TIMEOUT_MS);
        assertThat(attempts).isEmpty();
        assertFailed(ErrorCode.CONNECTION_LOST, Outcome.UNKNOWN);
    }

    @Test
    void aLostReadAndAnUnsentWriteGoToAnotherNode() {
        Attempt read = begin(READ);
        begin(WRITE).fail(KvorumException.notApplied(ErrorCode.UNREACHABLE, "refused"));
        read.fail(lost);
        pass(20);
        assertThat(attempts).extracting(Attempt::node).containsExactly(A, A);
    }

    @Test
    void aRetryWaitsAsLongAsTheNodeAsks() {
        begin(WRITE).fail(busy);
        pass(180);
        assertThat(attempts).isEmpty();
        pass(120);
        assertThat(attempts).hasSize(1);
    }

    @Test
    void aRefusalIsReportedAtOnceIfTheWaitWouldPassTheDeadline() {
        Attempt attempt = begin(WRITE);
        pass(TIMEOUT_MS - 100);
        attempt.fail(busy);
        assertFailed(ErrorCode.OVERLOADED, Outcome.NOT_APPLIED);
    }

    @Test
    void aBadRequestIsNotRepeated() {
        begin(READ).fail(KvorumException.notApplied(ErrorCode.BAD_REQUEST, ""));
        assertFailed(ErrorCode.BAD_REQUEST, Outcome.NOT_APPLIED);
    }

    @Test
    void retriesAddATenthToTheLoad() {
        for (int i = 0; i <= 2_000; i++) {
            begin(WRITE).fail(busy);
        }
        pass(300);
        assertThat(attempts).hasSize(Retries.RESERVE + 200);
    }

    @Test
    void aRetryThatTimesOutIsUnknownThoughTheFirstAttemptWasRefused() {
        begin(WRITE).fail(busy);
        pass(300);
        attempts.element().exchange().onSent();
        pass(TIMEOUT_MS);
        attempts.remove().exchange().onReply(new Reply.Count(1));
        assertFailed(ErrorCode.TIMEOUT, Outcome.UNKNOWN);
    }

    @Test
    void aWriteThatTimesOutInTheQueueIsWithdrawn() {
        Attempt queued = begin(WRITE);
        pass(TIMEOUT_MS);
        assertThat(queued.exchange().isOver()).isTrue();
        assertFailed(ErrorCode.TIMEOUT, Outcome.NOT_APPLIED);
    }

    @Test
    void withoutAnyNodeARequestFailsAtItsDeadline() {
        states.clear();
        pass(2 * Router.PROBE_MS);
        calls.begin(Command.of(Target.ANY, WRITE), nowMs + TIMEOUT_MS, results::add);
        pass(TIMEOUT_MS - 20);
        assertThat(results).isEmpty();
        pass(20);
        assertFailed(ErrorCode.UNREACHABLE, Outcome.NOT_APPLIED);
    }

    @Test
    void aNodeThatDoesNotKnowTheUserYetIsAvoided() {
        states.put(B, "refusing");
        begin(WRITE).fail(refused);
        pass(20);
        assertThat(attempts).extracting(Attempt::node).containsExactly(A);
    }

    @Test
    void aClientThatAllNodesRefuseFailsAtOnceUntilItHasNewCredentials() {
        states.replaceAll((node, old) -> "refusing");
        pass(2 * Router.PROBE_MS);
        calls.begin(Command.of(Target.ANY, WRITE), nowMs + TIMEOUT_MS, results::add);
        assertFailed(ErrorCode.UNAUTHENTICATED, Outcome.NOT_APPLIED);

        states.replaceAll((node, old) -> "ok");
        calls.onAccessChanged();
        calls.begin(Command.of(Target.ANY, WRITE), nowMs + TIMEOUT_MS, results::add);
        pass(40);
        assertThat(attempts).hasSize(1);
    }

    @Test
    void aRefusalIsReportedAtTheDeadlineWhileAnotherNodeMayComeBack() {
        states.put(A, "refusing");
        states.remove(B);
        pass(2 * Router.PROBE_MS);
        calls.begin(Command.of(Target.ANY, WRITE), nowMs + TIMEOUT_MS, results::add);
        pass(TIMEOUT_MS - 20);
        assertThat(results).isEmpty();
        pass(20);
        assertFailed(ErrorCode.UNAUTHENTICATED, Outcome.NOT_APPLIED);
    }

    @Test
    void aLimitedWriteIsRepeatedAndAForbiddenOneIsNot() {
        begin(WRITE).fail(new KvorumException(ErrorCode.RATE_LIMITED, Outcome.NOT_APPLIED, "", 10));
        pass(20);
        attempts.remove().fail(KvorumException.notApplied(ErrorCode.FORBIDDEN, ""));
        assertFailed(ErrorCode.FORBIDDEN, Outcome.NOT_APPLIED);
    }

    @Test
    void anUnknownWriteIsRepeatedElsewhereUnderItsId() {
        allSay(WITH_IDS);
        Attempt first = begin(increment(1));
        first.fail(lost);
        pass(20);
        Attempt second = attempts.remove();
        assertThat(second.node()).isEqualTo(A);
        assertThat(second.text()).matches("KV.ONCE kv1:[0-9a-f]{16}:1:1 INCR k").isEqualTo(first.text());
        second.answer(1);
        assertThat(results).containsExactly(new Reply.Count(1));
    }

    @Test
    void aClusterWithoutIdsGetsNoneAndNoRepetition() {
        Attempt only = begin(increment(1));
        allSay(WITH_IDS);
        only.fail(lost);
        assertThat(only.text()).isEqualTo("INCR k");
        assertFailed(ErrorCode.CONNECTION_LOST, Outcome.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"FORBIDDEN,UNKNOWN", "NODES_TOO_OLD,UNKNOWN", "OVERLOADED,UNKNOWN", "PRECONDITION_FAILED,NOT_APPLIED"})
    void theRefusalOfARetryLeavesTheWriteUnknown(ErrorCode code, Outcome outcome) {
        allSay(WITH_IDS);
        begin(increment(1)).fail(lost);
        pass(20);
        attempts.remove().fail(KvorumException.notApplied(code, "no room for receipts"));
        assertFailed(code, outcome);
    }

    @Test
    void noWriteIsRepeatedWhenItsReceiptMayBeGone() {
        allSay(WITH_IDS);
        calls.begin(increment(1), nowMs + 600_000, results::add);
        attempts.element().exchange().onSent();
        pass(Calls.MAX_REPEAT_MS);
        attempts.remove().fail(lost);
        pass(20);
        assertThat(attempts).isEmpty();
        assertFailed(ErrorCode.CONNECTION_LOST, Outcome.UNKNOWN);
    }

    @Test
    void aFailoverDoesNotExhaustTheBudget() {
        allSay(WITH_IDS);
        for (int key = 0; key < 1_000; key++) {
            begin(increment(key)).fail(new KvorumException(ErrorCode.QUORUM_UNAVAILABLE, Outcome.UNKNOWN, "", 200));
        }
        pass(300);
        assertThat(attempts).hasSize(1_000);
    }

    @Test
    void theOldestOpenWriteHoldsBackOnlyItsOwnKey() {
        allSay(WITH_IDS);
        Attempt oldest = begin(increment(1));
        for (int number = 2; number <= Numbering.WINDOW; number++) {
            Attempt later = begin(increment(1));
            assertThat(later.text()).contains(":" + number + ":1 ");
            later.answer(number);
        }
        calls.begin(increment(1), nowMs + TIMEOUT_MS, results::add);
        assertThat(attempts).isEmpty();
        String client = oldest.text().split(":", -1)[1];
        assertThat(begin(increment(2)).text()).contains(":66:66 ").doesNotContain(client);
        oldest.answer(1);
        assertThat(attempts.remove().text()).contains(client + ":65:65 ");
    }

    @Test
    void aKeyWithoutRoomForReceiptsIsWrittenWithoutAnId() {
        allSay(WITH_IDS);
        begin(increment(1)).fail(new KvorumException(ErrorCode.OVERLOADED, Outcome.NOT_APPLIED, "its receipts", 200));
        pass(20);
        assertThat(attempts.element().text()).isEqualTo("INCR k");
        attempts.remove().fail(lost);
        assertFailed(ErrorCode.CONNECTION_LOST, Outcome.UNKNOWN);
    }

    @Test
    void theApplicationsOwnIdIsNeverLeftOut() {
        begin(new Command(Target.ANY, WRITE, () -> WRITE, new Once.Own("mine"))).fail(tooOld);
        pass(20);
        assertThat(attempts.element().text()).isEqualTo("KV.ONCE mine INCR k");
        attempts.remove().fail(tooOld);
        assertFailed(ErrorCode.NODES_TOO_OLD, Outcome.NOT_APPLIED);
    }

    @Test
    void eachNodeOfAMixedClusterGetsWhatItUnderstands() {
        states.put(A, "ok kvorum_commands:1");
        pass(2 * Router.PROBE_MS);
        Request newer = Request.Resp.of(Request.Purpose.READ, "KV.GET", "k");
        Target atB = new Target.HomeOf(SLOT_OF_B);
        assertThat(begin(new Command(atB, newer, () -> READ, Once.NONE)).text()).isEqualTo("GET k");
        assertThat(begin(new Command(atB, newer, null, Once.NONE)).node()).isEqualTo(A);

        Attempt rolledBack = begin(new Command(Target.ANY, newer, () -> READ, Once.NONE));
        assertThat(rolledBack.text()).isEqualTo("KV.GET k");
        rolledBack.fail(tooOld);
        pass(20);
        assertThat(attempts.remove().text()).isEqualTo("GET k");
    }

    @Test
    void whatIsSafeToRepeatLeavesAPausedHomeOnceItIsReplaced() {
        allSay(WITH_IDS);
        List<Attempt> stuck = List.of(begin(READ), begin(increment(1)), begin(WRITE));
        stuck.forEach(attempt -> attempt.exchange().onSent());
        states.put(B, "paused");
        pass(2 * Calls.OVERDUE_MS);
        assertThat(attempts).isEmpty();

        views.put(A, view(" 0-16383", ""));
        pass(Router.PROBE_IN_TROUBLE_MS + 20);
        assertThat(attempts)
                .extracting(Attempt::text)
                .containsExactly("GET k", stuck.get(1).text());
        assertThat(attempts).extracting(Attempt::node).containsOnly(A);
        stuck.get(1).fail(lost);
        assertThat(results).isEmpty();
    }

    @Test
    void theClientStaysWithItsClusterWhileOneOfItsNodesAnswers() {
        states.clear();
        pass(3 * Router.PROBE_MS);
        states.putAll(Map.of(A, "foreign", B, "fail"));
        pass(5 * Router.PROBE_MS);
        assertThat(joins).isZero();

        states.remove(B);
        pass(2 * Router.PROBE_MS);
        assertThat(joins).isOne();
        assertThat(nodeFor(SLOT_OF_B)).isEqualTo(A);
    }

    @Test
    void aWriteInDoubtIsNotRepeatedInAnotherCluster() {
        allSay(WITH_IDS);
        Attempt first = begin(increment(1));
        states.clear();
        pass(3 * Router.PROBE_MS);
        first.fail(lost);
        states.put(A, "foreign");
        pass(Router.PROBE_MS);

        assertThat(attempts).isEmpty();
        assertFailed(ErrorCode.CONNECTION_LOST, Outcome.UNKNOWN);
    }

    @Test
    void theTimeoutStartsAgainWhileALargeValueMoves() {
        Attempt upload = begin(WRITE);
        upload.exchange().onSent();
        pass(TIMEOUT_MS - 20);
        upload.exchange().onProgress(2_000);
        pass(TIMEOUT_MS + 2_000 - 20);
        assertThat(results).isEmpty();

        pass(20);
        assertFailed(ErrorCode.TIMEOUT, Outcome.UNKNOWN);
    }

    @Test
    void progressGivesNoTimeForAnotherAttempt() {
        Attempt upload = begin(WRITE);
        upload.exchange().onProgress(60_000);
        pass(TIMEOUT_MS);
        upload.fail(busy);
        pass(20);
        assertThat(attempts).isEmpty();
        assertFailed(ErrorCode.OVERLOADED, Outcome.NOT_APPLIED);
    }
}
