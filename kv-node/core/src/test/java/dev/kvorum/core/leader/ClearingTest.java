package dev.kvorum.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.Evicting;
import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.WatchMessage.Clear;
import dev.kvorum.core.lane.WatchMessage.ClearSince;
import dev.kvorum.core.lane.WatchMessage.Cleared;
import dev.kvorum.core.lane.WatchMessage.Unanswered;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.lane.log.LogNews;
import dev.kvorum.core.lane.log.LogOrder;
import dev.kvorum.core.lane.log.LoggedMark;
import dev.kvorum.core.lane.watch.Bookmark;
import dev.kvorum.core.lane.watch.Selection;
import dev.kvorum.core.leader.journal.KeptJournal;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.request.Watched;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.CacheLimit;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.EvictionPolicy;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.SlotRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The marks of a sharded Redis bucket. Leaders delete nothing until a test answers their scans. */
class ClearingTest {
    private static final BucketSettings REDIS = BucketSettings.shardedRedis("default");
    private static final Ring RING = ThreeLanes.ring(REDIS, 1, 0).ring();
    private static final Key A = ThreeLanes.key("a");
    private static final int SHARD = RING.shardOf(A.slot());
    private static final SlotRange SLOTS = SlotRange.of(RING, SHARD);
    private static final int DOOR = 2;
    private static final int CACHE_BYTES = 10_000;

    private final ThreeLanes nodes = new ThreeLanes(REDIS, Feature.CLEARING, Feature.LISTING_ACROSS_SLOTS);
    private final Map<Long, WatchMessage.Answer> answers = new HashMap<>();
    private final List<Runnable> heldScans = new ArrayList<>();
    private boolean holdsScans = true;
    private long questions;

    ClearingTest() {
        nodes.others = (node, effect) -> {
            if (effect instanceof ReplicationEffect.LeaderAnswered(long id, WatchMessage.Answer answer)) {
                answers.put(id, answer);
            } else if (effect instanceof ReplicationEffect.Scan scan && holdsScans && scan.skipsTombstones()) {
                heldScans.add(() -> nodes.answer(node, scan));
            } else {
                nodes.answerScansAndNotes(node, effect);
            }
        };
    }

    @Test
    void valuesAreHiddenAtOnceAndDeletedLaterWithTheirPagesAndWithoutEvents() {
        List<Notice> notices = new ArrayList<>();
        call("MSET a 1 {a}unread 1");
        call("RPUSH {a}list" + (" " + "x".repeat(1_000)).repeat(50));
        write(A.inDatabase(1));
        nodes.machine(0).speakTo(new FakeAudience(notices::add));

        clear(0);

        assertThat(call("EXISTS a")).isEqualTo(Answer.integer(0));
        assertThat(exec("KEYS *")).isEqualTo(Answer.array(List.of()));
        assertThat(count()).isZero();
        assertThat(storedValues(0)).contains(ThreeLanes.key("{a}unread"), ThreeLanes.key("{a}list"));
        assertThat(notices).isEmpty();

        assertThat(call("INCR a")).isEqualTo(Answer.integer(1));
        notices.clear();
        deleteAll();

        assertThat(storedValues(1)).containsExactlyInAnyOrder(A, A.inDatabase(1));
        assertThat(count()).isOne();
        assertThat(notices).isEmpty();
        assertThat(IntStream.range(0, 3)).noneMatch(node -> nodes.leaders(node).hasMarks(SHARD));
    }

    @Test
    void fewValuesAreDeletedAtOnceWhileRoundsAreSlowerThanTheyWere() {
        assertThat(mostDeletedAtOnce(40)).isEqualTo(16);
    }

    @Test
    void roundsThatAreAlwaysSlowDoNotHoldTheDeletionBack() {
        assertThat(mostDeletedAtOnce(20)).isGreaterThan(16);
    }

    /** A round takes 20 ms until the first value is deleted. */
    private int mostDeletedAtOnce(int laterRoundMs) {
        call("MSET" + IntStream.range(0, 400).mapToObj(n -> " {a}" + n + " 1").collect(Collectors.joining()));
        clear(0);
        ArrayDeque<ThreeLanes.Sent> late = new ArrayDeque<>();
        nodes.lost = sent -> sent.message() instanceof LeaderMessage.Accepted && late.add(sent);
        holdsScans = false;
        heldScans.forEach(Runnable::run);

        int most = 0;
        for (int round = 0; round < 200; round++) {
            int before = storedValues(0).size();
            for (; !late.isEmpty(); late.remove()) {
                ThreeLanes.Sent sent = late.element();
                nodes.tell(sent.to(), new ReplicationInput.Received(ThreeLanes.id(sent.from()), sent.message()));
            }
            nodes.run(before == 400 ? 20 : laterRoundMs);
            most = Math.max(most, before - storedValues(0).size());
        }
        assertThat(storedValues(0)).isEmpty();
        return most;
    }

    @Test
    void aMarkThatWasDecidedWhileTheNodeRecordedNothingReachesTheChangeLog() {
        write(A);
        clear(0);
        List<LoggedMark> logged = new ArrayList<>();
        nodes.others = (node, effect) -> {
            if (effect instanceof ReplicationEffect.Logged(LogNews.Batch batch)) {
                batch.objects().entrySet().stream()
                        .filter(entry -> LoggedMark.isMark(entry.getKey()))
                        .forEach(entry -> logged.add(LoggedMark.of(entry.getKey(), entry.getValue())));
            }
        };

        nodes.tell(0, new ReplicationInput.LogOrdered(new LogOrder(1, 1, 2, 500, 1_000)));
        nodes.run(600);

        assertThat(logged).extracting(LoggedMark::slots).containsExactly(SLOTS);
    }

    @Test
    void aQuestionThatHasWaitedInAStalledNodeMustBeAskedAgain() {
        Clear stale = question(0);
        nodes.run(Clears.MAX_AGE_MS);
        write(A);

        assertThat(await(ask(stale))).isInstanceOf(ClearSince.class);
        assertThat(isLive(read(A, 2))).isTrue();
    }

    @Test
    void theNumberOfAllDatabasesClearsEach() {
        write(A);
        write(A.inDatabase(15));

        clear(REDIS.keyNumberOfAll(0));

        assertThat(List.of(A, A.inDatabase(15))).noneMatch(key -> isLive(read(key, 2)));
    }

    @Test
    void theNextLeadersOfBothHalvesOfASplitShardHideAndDeleteTheValues() {
        List<Key> keys = IntStream.range(0, 200)
                .mapToObj(number -> ThreeLanes.key("k" + number))
                .filter(key -> SLOTS.contains(key.slot()))
                .toList();
        keys.forEach(this::write);
        clear(0);

        nodes.kill(0);
        nodes.renewEpochs(1);
        nodes.run(3_000);

        assertThat(exec("DBSIZE")).isEqualTo(Answer.integer(0));
        assertThat(storedValues(1)).containsAll(keys);
        deleteAll();
        assertThat(storedValues(1)).isEmpty();
        assertThat(List.of(SHARD, SHARD + RING.shards()))
                .noneMatch(shard -> nodes.leaders(1).hasMarks(shard));
    }

    @Test
    void aDelayedCopyOfTheQuestionHidesNoLaterWriteInAnyTerm() {
        Clear question = clear(0);
        deleteAll();
        write(A);

        assertThat(await(ask(question))).isEqualTo(new Cleared());
        nodes.renewEpochs(0);
        nodes.run(3_000);
        assertThat(await(ask(question))).isInstanceOf(ClearSince.class);

        assertThat(isLive(read(A, 2))).isTrue();
    }

    @Test
    void nobodyHearsOfAMarkBeforeItIsDecided() {
        write(A);
        nodes.run(1_000);
        Clear question = question(0);
        nodes.lost = sent ->
                sent.message() instanceof LeaderMessage.Propose || sent.message() instanceof LeaderMessage.ProposePart;

        long clear = ask(question);
        long read = nodes.submit(0, "EXISTS a");
        nodes.run(100);

        assertThat(answers).doesNotContainKey(clear);
        assertThat(nodes.isAnswered(read)).isFalse();
        nodes.lost = _ -> false;
        assertThat(await(clear)).isEqualTo(new Cleared());
        assertThat(nodes.answerTo(read)).isEqualTo(Answer.integer(0));
    }

    @Test
    void aMarkWaitsForAnIntentOfItsDatabaseAlone() {
        nodes.withholds = TransactionMessage.Commit.class::isInstance;
        call("MSET b 1 a 1");
        clear(Key.inDatabase(0, 1));

        long clear = ask(question(0));
        nodes.run(50);
        assertThat(answers).doesNotContainKey(clear);
        deliverWithheld();

        assertThat(await(clear)).isEqualTo(new Cleared());
        assertThat(call("EXISTS a")).isEqualTo(Answer.integer(0));
    }

    @Test
    void anAttemptThatHasReadBeforeTheMarkRunsAgain() {
        call("SET a 41");
        nodes.withholds = TransactionMessage.Prepare.class::isInstance;
        long transaction = submit("SET b 1", "INCR a");
        nodes.run(20);

        clear(0);
        deliverWithheld();

        assertThat(last(transaction)).isEqualTo(Answer.integer(1));
    }

    @Test
    void aMarkWaitsForALongProgramAndHidesItsStagedChange() {
        List<Runnable> runs = new ArrayList<>();
        nodes.workers = runs::add;
        long push = nodes.submit(DOOR, "RPUSH a" + (" " + "x".repeat(4_000)).repeat(400));
        nodes.run(20);

        long clear = ask(question(0));
        nodes.run(100);
        assertThat(answers).doesNotContainKey(clear);
        nodes.workers = Runnable::run;
        runs.forEach(Runnable::run);

        assertThat(nodes.answerTo(push)).isEqualTo(Answer.integer(400));
        assertThat(await(clear)).isEqualTo(new Cleared());
        assertThat(call("LLEN a")).isEqualTo(Answer.integer(0));
        deleteAll();
        assertThat(storedValues(0)).isEmpty();
    }

    @Test
    void aWatchedKeyHasChanged() {
        write(A);
        Watched watched = Watched.of(A, read(A, 2));

        clear(0);

        var program = new Operation.Program(
                List.of(new Step(A, ThreeLanes.put(1))), List.of(watched), Operation.Program.OnUnmet.GO_ON);
        assertThat(((ClientReply.Ran) nodes.reply(nodes.submit(DOOR, A, program))).end())
                .isEqualTo(ClientReply.Ran.End.WATCH_BROKEN);
    }

    @Test
    void aReadOfOneReplicaGoesToTheLeaderOnlyWhileThereIsAMark() {
        write(A);
        clear(0);
        nodes.run(1_000);
        assertThat(storedValues(DOOR)).contains(A);
        assertThat(isLive(read(A, 1))).isFalse();

        deleteAll();
        nodes.lost = _ -> true;
        assertThat(isLive(read(A, 1))).isFalse();
    }

    @Test
    void aWatchIsResetAndThenListsOnlyLaterValues() {
        Key later = ThreeLanes.key("{a}later");
        write(A);
        var scanned = poll(poll(Bookmark.at(0)).next());
        assertThat(scanned.objects()).extracting(StoredObject::key).containsExactly(A);
        long held = ask(pollOf(scanned.next(), WatchMessage.Lag.NONE));

        clear(0);
        write(later);

        assertThat(await(held)).isEqualTo(Unanswered.UNAVAILABLE);
        assertThat(await(ask(pollOf(scanned.next(), WatchMessage.Lag.NONE)))).isEqualTo(Unanswered.FORGOTTEN);
        assertThat(poll(poll(Bookmark.at(0)).next()).objects())
                .extracting(StoredObject::key)
                .containsExactly(later);
    }

    @Test
    void aScanOfHomeSlotsGoesOnAfterAMark() {
        write(A);
        var flushed = (WatchMessage.Flushed) await(ask(new WatchMessage.Flush(SLOTS)));

        clear(0);

        assertThat(await(ask(pollOf(Bookmark.at(0).scanningAfter(flushed.time(), 0), WatchMessage.Lag.SOME))))
                .isInstanceOfSatisfying(
                        WatchMessage.Changes.class,
                        page -> assertThat(page.objects()).isEmpty());
    }

    @Test
    void aFullCacheTakesWritesWhileItsValuesAreBeingDeleted() {
        fillCache();

        clear(0);
        write(A);

        write(ThreeLanes.key("{a}again"), 2 * CACHE_BYTES);
        long waiting = nodes.submit(DOOR, A, ThreeLanes.put(1));
        nodes.run(100);
        assertThat(nodes.isAnswered(waiting)).isFalse();
        call("DEL {a}again");
        deleteAll();
        assertThat(nodes.reply(waiting).failure()).isNull();
    }

    @Test
    void aCacheIsFullAgainOnceAnotherDatabaseIsCleared() {
        fillCache();

        clear(Key.inDatabase(0, 1));
        deleteAll();

        assertThat(nodes.reply(nodes.submit(DOOR, A, ThreeLanes.put(1)))).isEqualTo(Evicting.NOTHING_TO_EVICT);
    }

    private void fillCache() {
        holdsScans = false;
        nodes.declare(REDIS.with(REDIS.traits().limitedTo(new CacheLimit(CACHE_BYTES, EvictionPolicy.VOLATILE_LRU))));
        nodes.run(1_000);
        write(ThreeLanes.key("{a}large"), CACHE_BYTES);
        assertThat(nodes.reply(nodes.submit(DOOR, A, ThreeLanes.put(1)))).isEqualTo(Evicting.NOTHING_TO_EVICT);
        holdsScans = true;
    }

    @Test
    void aMarkDelaysNoFlush() {
        clear(0);
        nodes.run(1_000);

        for (int times = 0; times < 3; times++) {
            write(A);
            assertThat(answers.get(ask(new WatchMessage.FlushToList(SLOTS, 0))))
                    .isInstanceOf(WatchMessage.Marked.class);
        }
    }

    @Test
    void anIdleShardWithAMarkKeepsNothingElseInItsJournalAndWritesNothing() {
        clear(0);
        write(A);
        nodes.run(2_000);
        int writes = nodes.disks.get(DOOR).writes;

        nodes.run(5_000);

        assertThat(nodes.disks.get(DOOR).writes).isEqualTo(writes);
        List<Note> notes = nodes.disks.get(DOOR).notes.values().stream()
                .filter(note -> note.name()[0] == Note.JOURNAL && KeptJournal.shardOf(note) == SHARD)
                .toList();
        assertThat(KeptJournal.read(notes).journal().objects())
                .extracting(StoredObject::key)
                .containsExactly(ClearMarks.recordOf(0));
    }

    @Test
    void aWalkKeepsAMarkThatHasFollowedItsScan() {
        clear(0);
        nodes.run(100);
        nodes.lost = ThreeLanes.Sent::isWrite;
        write(ThreeLanes.key("{a}unpublished"));
        heldScans.removeFirst().run();
        write(A);
        clear(0);
        nodes.lost = _ -> false;

        nodes.run(5_000);

        assertThat(storedValues(0)).contains(A);
        assertThat(nodes.leaders(0).hasMarks(SHARD)).isTrue();
        deleteAll();
        assertThat(storedValues(0)).isEmpty();
        assertThat(nodes.leaders(0).hasMarks(SHARD)).isFalse();
    }

    @Test
    void aLeaderThatLacksAValueKeepsTheMark() {
        nodes.lost = sent -> sent.to() == 1 && sent.isWrite();
        write(A);
        nodes.run(2_000);
        clear(0);
        heldScans.clear();
        nodes.kill(0);
        nodes.lost = _ -> false;

        deleteAll();

        assertThat(nodes.leaders(1).serves(SHARD)).isTrue();
        assertThat(storedValues(DOOR)).contains(A);
        assertThat(nodes.leaders(1).hasMarks(SHARD)).isTrue();
        assertThat(isLive(read(A, 2))).isFalse();
    }

    private long ask(WatchMessage.Question question) {
        nodes.tell(DOOR, new ReplicationInput.AskLeader(++questions, 0, question));
        nodes.run(0);
        return questions;
    }

    private WatchMessage.Answer await(long question) {
        for (int ticks = 0; ticks < 300 && !answers.containsKey(question); ticks++) {
            nodes.run(10);
        }
        return Objects.requireNonNull(answers.get(question), "no answer");
    }

    private Clear question(int bucket) {
        return new Clear(SLOTS, bucket, (ClearSince) await(ask(new Clear(SLOTS, bucket, ClearSince.NONE))));
    }

    private Clear clear(int bucket) {
        Clear question = question(bucket);
        assertThat(await(ask(question))).isEqualTo(new Cleared());
        return question;
    }

    private void deleteAll() {
        holdsScans = false;
        heldScans.forEach(Runnable::run);
        nodes.run(10_000);
    }

    private void deliverWithheld() {
        nodes.withholds = _ -> false;
        nodes.withheld.forEach(Runnable::run);
    }

    private long count() {
        var question = new WatchMessage.CountKeys(SLOTS, 0, WatchMessage.Accuracy.EXACT, 0);
        return ((WatchMessage.KeysCounted) await(ask(question)))
                .databases()
                .getFirst()
                .keys();
    }

    private static WatchMessage.Poll pollOf(Bookmark bookmark, WatchMessage.Lag lag) {
        return new WatchMessage.Poll(Selection.ofPrefix(0, new byte[0]).within(SLOTS), bookmark, 1 << 20, lag);
    }

    private WatchMessage.Changes poll(Bookmark bookmark) {
        return (WatchMessage.Changes) await(ask(pollOf(bookmark, WatchMessage.Lag.SOME)));
    }

    private void write(Key key) {
        write(key, 1);
    }

    private void write(Key key, int bytes) {
        assertThat(nodes.reply(nodes.submit(DOOR, key, ThreeLanes.put(bytes))).failure())
                .isNull();
    }

    private ClientReply.Value read(Key key, int replicas) {
        var levels = new Levels(replicas, 2, Durability.FSYNC, 1);
        var request = new ClientRequest(key, new Operation.Read(), levels, null, 0, 1_000);
        return (ClientReply.Value) nodes.reply(nodes.submit(DOOR, request));
    }

    private static boolean isLive(ClientReply.Value value) {
        return value.object().newest(0) != null;
    }

    private Answer call(String line) {
        return nodes.answerTo(nodes.submit(DOOR, line));
    }

    private long submit(String... lines) {
        List<Step> steps = Stream.of(lines)
                .map(ThreeLanes::command)
                .map(call -> new Step(call.keys().isEmpty() ? A : call.keys().getFirst(), call))
                .toList();
        return nodes.submit(DOOR, steps.getFirst().key(), ThreeLanes.program(steps));
    }

    private Answer last(long transaction) {
        var ran = (ClientReply.Ran) nodes.reply(transaction);
        return ((ClientReply.Answered) ran.steps().getLast()).answer();
    }

    private Answer exec(String line) {
        return last(submit(line));
    }

    /** The keys and pages on this node's disk that are not deleted. */
    private List<Key> storedValues(int node) {
        return nodes.disks.get(node).objects.entrySet().stream()
                .filter(one -> one.getValue().newest(0) != null)
                .map(Map.Entry::getKey)
                .toList();
    }
}
