package dev.kvorum.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.node.scan.ViewReader;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.KeyFilter;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.request.View;
import dev.kvorum.core.request.WholeCommand;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The transactions that lock a whole database of a sharded Redis. The keys a and b lie in different shards. */
class WholeDatabaseTest {
    private static final int DOOR = 2;
    private static final List<Key> KEYS = List.of(ThreeLanes.key("a"), ThreeLanes.key("b"));

    private final ThreeLanes nodes = new ThreeLanes(
            BucketSettings.shardedRedis("default"),
            Feature.CLEARING,
            Feature.LISTING_ACROSS_SLOTS,
            Feature.DATABASE_LOCKS);
    private final Map<Long, Consumer<WatchMessage.Answer>> asked = new HashMap<>();

    WholeDatabaseTest() {
        nodes.others = (node, effect) -> {
            if (effect instanceof ReplicationEffect.LeaderAnswered(long id, WatchMessage.Answer answer)) {
                asked.getOrDefault(id, _ -> {}).accept(answer);
            } else {
                nodes.answerScansAndNotes(node, effect);
            }
        };
        call("MSET a 1 b 1");
    }

    @Test
    void nobodyReadsTheKeysOfAShardWhoseMarkIsStillOnItsWay() {
        nodes.withholds = TransactionMessage.Commit.class::isInstance;
        assertThat(nodes.answerTo(submit(WholeCommand.CLEAR))).isEqualTo(Answer.OK);

        long read = nodes.submit(DOOR, "EXISTS b");
        nodes.run(50);
        assertThat(nodes.isAnswered(read)).isFalse();
        deliverWithheld();

        assertThat(nodes.answerTo(read)).isEqualTo(Answer.ZERO);
        assertThat(nodes.answerTo(submit(WholeCommand.COUNT))).isEqualTo(Answer.ZERO);
    }

    @Test
    void bothHalvesOfEachSplitShardCommitAClearingWhoseCoordinatorHasFailed() {
        String keys = String.join(
                " ", IntStream.range(0, 100).mapToObj(number -> "k" + number).toList());
        call("MSET " + keys.replace(" ", " v ") + " v");
        nodes.withholds = TransactionMessage.Commit.class::isInstance;
        nodes.answerTo(submit(WholeCommand.CLEAR));

        nodes.kill(0);
        nodes.withholds = _ -> false;
        nodes.renewEpochs(1);
        nodes.run(3_000);

        assertThat(call("EXISTS " + keys)).isEqualTo(Answer.ZERO);
        assertThat(nodes.leaders(1).openTransactions()).isZero();
    }

    @Test
    void aClearingThatOneShardRefusesClearsNothing() {
        int[] votes = {0};
        nodes.fails = message -> message instanceof TransactionMessage.Prepare && ++votes[0] % 8 == 0;

        long clearing = submit(WholeCommand.CLEAR_ALL);
        nodes.run(10_000);
        nodes.fails = _ -> false;

        assertThat(nodes.reply(clearing).failure())
                .extracting(ClientReply.Failed::outcome)
                .isEqualTo(Outcome.NOT_APPLIED);
        assertThat(call("EXISTS a b")).isEqualTo(Answer.integer(2));
    }

    @Test
    void aCountWaitsForTheSecondHalfOfATransaction() {
        nodes.answerTo(submit(WholeCommand.CLEAR));
        nodes.withholds = TransactionMessage.Commit.class::isInstance;
        call("MSET a 1 b 1");

        long count = submit(WholeCommand.COUNT);
        nodes.run(50);
        deliverWithheld();

        assertThat(nodes.answerTo(count)).isEqualTo(Answer.integer(2));
    }

    @ParameterizedTest
    @CsvSource({"PIN, CLEAR", "CLEAR, PIN", "CLEAR, CLEAR_ALL"})
    void twoCommandsThatWaitForOneTransactionDoNotWaitForEachOther(WholeCommand older, WholeCommand younger) {
        nodes.withholds = TransactionMessage.Commit.class::isInstance;
        call("MSET a 2 b 2");
        long first = submit(older);
        nodes.run(20);
        long second = submit(younger);
        nodes.run(20);

        deliverWithheld();
        nodes.run(300);

        assertThat(List.of(first, second)).allMatch(nodes::isAnswered);
    }

    @Test
    void aViewOutlastsWritesClearingsAndTerms() {
        ViewReader view = pin();

        call("MSET a 2 b 2 c 2");
        nodes.answerTo(submit(WholeCommand.CLEAR));
        nodes.renewEpochs(0);
        nodes.run(3_000);

        List<Key> names = new ArrayList<>();
        view.list(
                new KeyFilter(List.of(ThreeLanes.key("")), KeyFilter.ANY, false),
                page -> {
                    names.addAll(page);
                    return null;
                },
                failed -> assertThat(failed).isNull());
        assertThat(valuesOf(view)).containsExactly("1", "1");
        assertThat(names).containsExactlyInAnyOrderElementsOf(KEYS);
    }

    @Test
    void aViewEndsWithItsLastReaderOrItsLease() {
        List<Long> requests = List.of(submit(WholeCommand.PIN), submit(WholeCommand.PIN), submit(WholeCommand.PIN));
        List<ViewReader> views = requests.stream().map(this::viewOf).toList();
        assertThat(nodes.disks.getFirst().pins)
                .as("the last two share a view of the eight shards")
                .isEqualTo(16);

        views.get(0).release();
        views.get(1).release();
        nodes.run(20);
        assertThat(nodes.disks.getFirst().pins).isEqualTo(8);
        assertThat(valuesOf(views.get(2))).containsExactly("1", "1");

        nodes.run(View.LEASE_MS + 100);
        assertThat(nodes.disks.getFirst().pins).isZero();
    }

    @Test
    void aViewThatNobodyReadsYieldsToANewOne() {
        List<ViewReader> idle = IntStream.range(0, 16).mapToObj(_ -> pin()).toList();
        for (int renewal = 0; renewal < 5; renewal++) {
            idle.forEach(ViewReader::renew);
            nodes.run(View.LEASE_MS / 4);
        }

        assertThat(valuesOf(pin())).containsExactly("1", "1");
        assertThat(valuesOf(idle.getLast())).containsExactly("1", "1");
    }

    @Test
    void aLongProgramDelaysTheCommandButNotTheWritersOfOtherSlots() {
        List<Runnable> runs = new ArrayList<>();
        nodes.workers = runs::add;
        long push = nodes.submit(DOOR, "RPUSH list" + (" " + "x".repeat(4_000)).repeat(400));
        nodes.run(200);

        long clearing = submit(WholeCommand.CLEAR);
        assertThat(longestWriteMs(1_500)).isZero();
        nodes.workers = Runnable::run;
        runs.forEach(Runnable::run);

        assertThat(nodes.answerTo(push)).isEqualTo(Answer.integer(400));
        assertThat(nodes.answerTo(clearing)).isEqualTo(Answer.OK);
        assertThat(call("EXISTS a b list")).isEqualTo(Answer.ZERO);
    }

    @Test
    void aShardThatCannotBeReadHoldsWritersForLessThanASecondAtATime() {
        nodes.withholds = TransactionMessage.Commit.class::isInstance;
        call("MSET c 1 d 1");

        long count = submit(WholeCommand.PIN);
        assertThat(longestWriteMs(4_000)).isBetween(100L, 1_000L);
        deliverWithheld();
        nodes.run(3_000);

        assertThat(nodes.reply(count).failure()).isNull();
    }

    @ParameterizedTest
    @EnumSource(names = {"OVERLOADED", "TIMEOUT", "QUORUM_UNAVAILABLE"})
    void aClearingGetsNoMoreTimeThanAnyWrite(ErrorCode obstacle) {
        nodes.failsWith = obstacle;
        nodes.fails = TransactionMessage.LockDatabase.class::isInstance;
        long clearing = submit(WholeCommand.CLEAR);
        nodes.run(2_000);
        nodes.fails = _ -> false;

        assertThat(nodes.reply(clearing).failure())
                .extracting(ClientReply.Failed::code, ClientReply.Failed::outcome)
                .containsExactly(obstacle, Outcome.NOT_APPLIED);
        assertThat(call("EXISTS a b")).isEqualTo(Answer.integer(2));
    }

    @Test
    void aClearingDoesNotOutlastTheRestAfterASlowLock() {
        nodes.withholds = TransactionMessage.Commit.class::isInstance;
        call("MSET c 1 d 1");
        long clearing = submit(WholeCommand.CLEAR);
        nodes.run(2_000);
        deliverWithheld();
        nodes.run(3_000);

        assertThat(nodes.reply(clearing).failure()).isNotNull();
        assertThat(call("EXISTS a b c d")).isEqualTo(Answer.integer(4));
    }

    @Test
    void aCountOutlastsShardsThatAreTooSlowToLock() {
        nodes.failsWith = ErrorCode.TIMEOUT;
        nodes.fails = TransactionMessage.LockDatabase.class::isInstance;
        long count = submit(WholeCommand.COUNT);
        nodes.run(8_000);
        nodes.fails = _ -> false;

        assertThat(nodes.reply(count).failure()).isNull();
    }

    @ParameterizedTest
    @EnumSource(names = {"COUNT", "PIN"})
    void aReaderOutlastsAFirstAttemptThatIsSlowInEachStage(WholeCommand command) {
        nodes.answerTo(submit(WholeCommand.COUNT));
        nodes.withholds = TransactionMessage.Survey.class::isInstance;
        long request = submit(command);
        nodes.run(1_500);
        deliverWithheldButKeep(TransactionMessage.Prepare.class::isInstance);
        nodes.run(1_500);
        deliverWithheld();

        assertThat(nodes.reply(request).failure()).isNull();
    }

    @Test
    void aCountIsRefusedSoonIfAShardIsAway() {
        int[] surveys = {0};
        nodes.fails = message -> message instanceof TransactionMessage.Survey && ++surveys[0] % 8 == 0;
        long count = submit(WholeCommand.COUNT);
        nodes.run(100);

        assertThat(nodes.isAnswered(count)).isTrue();
        assertThat(nodes.reply(count).failure())
                .extracting(ClientReply.Failed::code)
                .isEqualTo(ErrorCode.QUORUM_UNAVAILABLE);
    }

    @Test
    void noSurveyBeginsBeforeASlowShardHasAnsweredTheLast() {
        int[] surveys = {0};
        nodes.failsWith = ErrorCode.OVERLOADED;
        nodes.fails = message -> message instanceof TransactionMessage.Survey && ++surveys[0] % 8 == 1;
        nodes.withholds = TransactionMessage.Survey.class::isInstance;

        submit(WholeCommand.COUNT);
        nodes.run(1_500);

        assertThat(surveys[0]).isEqualTo(8);
    }

    @Test
    void aCountOutlastsAnIntentInDoubt() {
        nodes.withholds = TransactionMessage.Commit.class::isInstance;
        nodes.fails = TransactionMessage.Ask.class::isInstance;
        call("MSET a 2 b 2");
        nodes.run(2_000);
        long count = submit(WholeCommand.COUNT);
        nodes.run(1_000);
        nodes.fails = _ -> false;
        deliverWithheld();

        assertThat(nodes.reply(count).failure()).isNull();
    }

    @Test
    void clearingsThatRunOutOfTimeOneByOneLeaveWritersMostOfTheTime() {
        nodes.withholds = TransactionMessage.Commit.class::isInstance;
        call("MSET c 1 d 1");
        int prompt = 0;
        for (int step = 0; step < 400; step++) {
            if (step % 10 == 0) {
                submit(WholeCommand.CLEAR);
            }
            long write = nodes.submit(DOOR, "INCR b");
            nodes.run(30);
            prompt += nodes.isAnswered(write) ? 1 : 0;
        }

        assertThat(prompt).isGreaterThan(280);
    }

    private long longestWriteMs(int duringMs) {
        long longestMs = 0;
        for (long endMs = nodes.nowMs() + duringMs; nodes.nowMs() < endMs; nodes.run(20)) {
            long sentMs = nodes.nowMs();
            call("INCR b");
            longestMs = Math.max(longestMs, nodes.nowMs() - sentMs);
        }
        return longestMs;
    }

    private long submit(WholeCommand command) {
        return nodes.submit(DOOR, command.keyIn(0), command.call());
    }

    private ViewReader pin() {
        return viewOf(submit(WholeCommand.PIN));
    }

    private ViewReader viewOf(long request) {
        return new ViewReader(nodes.answerTo(request), (question, sink) -> {
            asked.put(asked.size() + 1L, sink);
            nodes.tell(DOOR, new ReplicationInput.AskLeader(asked.size(), 0, question));
        });
    }

    private List<String> valuesOf(ViewReader view) {
        List<String> values = new ArrayList<>();
        view.read(
                KEYS,
                ViewReader.Detail.VALUES,
                reply -> ((ClientReply.Ran) reply)
                        .steps().stream()
                                .flatMap(step -> ((ClientReply.Value) step).object().siblings().stream())
                                .forEach(value -> values.add(new String(value.value(), StandardCharsets.UTF_8))));
        nodes.run(10);
        return values;
    }

    private Answer call(String line) {
        return nodes.answerTo(nodes.submit(DOOR, line));
    }

    private void deliverWithheld() {
        deliverWithheldButKeep(_ -> false);
    }

    private void deliverWithheldButKeep(Predicate<TransactionMessage> next) {
        List<Runnable> due = List.copyOf(nodes.withheld);
        nodes.withheld.clear();
        nodes.withholds = next;
        due.forEach(Runnable::run);
    }
}
