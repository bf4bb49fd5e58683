package dev.kvorum.core.node.tracking;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.WatchMessage.Answer;
import dev.kvorum.core.lane.WatchMessage.FindLogEnd;
import dev.kvorum.core.lane.WatchMessage.FindSharedLogEnd;
import dev.kvorum.core.lane.WatchMessage.KeyChange;
import dev.kvorum.core.lane.WatchMessage.LogPosition;
import dev.kvorum.core.lane.WatchMessage.Logged;
import dev.kvorum.core.lane.WatchMessage.Question;
import dev.kvorum.core.lane.WatchMessage.ReadLog;
import dev.kvorum.core.lane.WatchMessage.Unanswered;
import dev.kvorum.core.request.KeyUse;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrackerTest implements TrackingShell, ClientCache.Client {

    private static final int BUCKET = 1;
    private static final LogPosition START = new LogPosition(1, 1, 0);
    private static final List<String> ALL = List.of("*");

    private final Tracker tracker = new Tracker(this);
    private final ClientCache cache = tracker.open(this);
    private final Map<Class<?>, Consumer<Answer>> lastAsked = new HashMap<>();
    private final Map<Question, Consumer<Answer>> unanswered = new LinkedHashMap<>();
    private final List<Question> questions = new ArrayList<>();
    private long nowMs;
    private long maxBytes = 1 << 30;
    private boolean ignoresOwnWrites;
    private boolean isDeleted;
    private int shards = 1;

    @Test
    void clientThatHasReadNothingCausesNoQuestion() {
        pass(10_000);
        assertThat(tracker.isIdle()).isTrue();
        assertThat(questions).isEmpty();
    }

    @Test
    void onlyAChangeAfterTheReadInvalidatesAndOnlyOnce() {
        open();
        read("a", 5);
        log(change("a", 5), change("b", 6));
        assertThat(told()).isEmpty();
        log(change("a", 7), change("a", 8));
        assertThat(told()).containsExactly("a");
    }

    @Test
    void readThatItsChangeHasOvertakenIsInvalidatedAtOnce() {
        open();
        long mark = tracker.mark();
        log(change("a", 7));
        tracker.onUse(cache, KeyUse.read(key("a"), 5, 0, 0), mark);
        assertThat(told()).containsExactly("a");
    }

    @Test
    void valueIsInvalidatedWhenItExpires() {
        open();
        tracker.onUse(cache, KeyUse.read(key("a"), 5, 1_500, 1_000), tracker.mark());
        pass(475);
        assertThat(told()).isEmpty();
        pass(25);
        assertThat(told()).containsExactly("a");
    }

    @Test
    void silentLeaderInvalidatesItsKeysAndNothingIsKeptUntilAnotherAnswers() {
        open();
        read("a", 5);
        pass(Tracker.MAX_STALE_MS);
        assertThat(told()).isEmpty();
        pass(Tracker.TICK_MS);
        assertThat(told()).containsExactly("a");

        read("a", 5);
        assertThat(told()).containsExactly("a");
        long duringGap = tracker.mark();
        answer(FindLogEnd.class, new LogPosition(2, 1, 0));
        tracker.onUse(cache, KeyUse.read(key("b"), 5, 0, 0), duringGap);
        read("c", 5);
        assertThat(told()).containsExactly("b");
    }

    @Test
    void deletedBucketIsFollowedNoLonger() {
        open();
        read("a", 5);
        questions.clear();

        isDeleted = true;
        pass(10_000);

        assertThat(told()).containsExactly("*", "a");
        assertThat(questions).isEmpty();
        assertThat(tracker.isIdle()).isTrue();
    }

    @Test
    void clientWithPrefixesIsToldAtBothEndsOfAGap() {
        open();
        tracker.addPrefixes(cache, BUCKET, List.of(new byte[0]));
        answer(ReadLog.class, Unanswered.FORGOTTEN);
        assertThat(told()).isEqualTo(ALL);
        pass(Tracker.TICK_MS);
        answer(FindLogEnd.class, new LogPosition(1, 1, 99));
        assertThat(told()).isEqualTo(ALL);
    }

    @Test
    void waitEndsOnlyWhenTheLogIsReadToItsEnd() {
        open();
        read("a", 5);
        pass(Tracker.TICK_MS);
        List<String> atEnd = new ArrayList<>();
        tracker.catchUp(cache, BUCKET, () -> atEnd.addAll(told()));
        answer(FindLogEnd.class, new LogPosition(1, 1, 1));
        log(change("a", 6));
        assertThat(atEnd).containsExactly("a");
    }

    @Test
    void ownWriteIsLeftOutWhetherItsReplyOrItsChangeComesFirst() {
        ignoresOwnWrites = true;
        open();
        tracker.addPrefixes(cache, BUCKET, List.of(new byte[0]));
        log(change("a", 5));
        tracker.onUse(cache, KeyUse.change(key("a"), 5), 0);
        tracker.onUse(cache, KeyUse.change(key("b"), 6), 0);
        tracker.onUse(cache, KeyUse.change(key("c"), 7), 0);
        log(change("b", 6), change("c", 8));
        assertThat(told()).containsExactly("c");
    }

    @Test
    void keysThatDoNotFitAreInvalidatedOldestFirst() {
        maxBytes = 30_000;
        open();
        List<String> evicted = new ArrayList<>();
        for (int number = 0; number < 1_000; number++) {
            read("k" + number, 5);
            assertThat(tracker.counts().bytes()).isLessThanOrEqualTo(maxBytes);
            evicted.addAll(told());
        }
        assertThat(evicted)
                .startsWith("k0", "k1")
                .hasSize(1_000 - (int) tracker.counts().keys());
        assertThat(tracker.counts().keys()).isGreaterThan(50);

        tracker.close(cache);
        tracker.settle();
        assertThat(tracker.counts()).isEqualTo(new Tracker.Counts(0, 0, 0, 0));
        assertThat(tracker.isIdle()).isTrue();
    }

    @Test
    void clientThatTakesNothingIsToldToDropEverything() {
        open();
        tracker.addPrefixes(cache, BUCKET, List.of(new byte[0]));
        log(IntStream.range(1, 20_000).mapToObj(n -> change("k" + n, n)).toArray(KeyChange[]::new));
        assertThat(tracker.counts().bytes()).isLessThan(1 << 20);
        assertThat(told()).isEqualTo(ALL);
    }

    @Test
    void manyClientsWithPrefixesStayWithinTheLimitDuringOneBatch() {
        maxBytes = 1 << 20;
        open();
        List<ClientCache> all =
                Stream.generate(() -> tracker.open(this)).limit(100).toList();
        all.forEach(each -> tracker.addPrefixes(each, BUCKET, List.of(new byte[0])));
        List<KeyChange> batch =
                IntStream.range(1, 1_000).mapToObj(n -> change("k" + n, n)).toList();

        Objects.requireNonNull(lastAsked.get(ReadLog.class)).accept(new Logged(batch));

        assertThat(tracker.counts().bytes()).isLessThanOrEqualTo(maxBytes);
        assertThat(all).allMatch(ClientCache::isDue);
    }

    @Test
    void gapInvalidatesByNameAndOnlyTheKeysOfItsShard() {
        List<String> ofFirstShard = cacheKeysOfFourShards();
        answerAll(question -> question instanceof ReadLog && isFirstShard(question), Unanswered.FORGOTTEN);
        assertThat(told()).containsExactlyInAnyOrderElementsOf(ofFirstShard);
        assertThat(tracker.counts().keys()).isEqualTo(100 - ofFirstShard.size());
    }

    @Test
    void waitThatTakesTooLongInvalidatesOnlyTheKeysOfTheSlowShard() {
        List<String> ofFirstShard = cacheKeysOfFourShards();
        pass(Tracker.TICK_MS);
        tracker.catchUp(cache, BUCKET, () -> {});
        answerAll(question -> !(question instanceof ReadLog) && !isFirstShard(question), START);
        pass(1_000);
        assertThat(told()).containsExactlyInAnyOrderElementsOf(ofFirstShard);
    }

    @Test
    void splitInvalidatesByName() {
        cacheKeysOfFourShards();
        shards = 8;
        pass(Tracker.TICK_MS);
        assertThat(told()).hasSize(100).doesNotContain("*");
    }

    @Test
    void flushIsANullAndThenTheNamesAndAlsoConcernsAReadThatIsUnderWay() {
        open();
        read("a", 5);
        long mark = tracker.mark();
        log(change("", KeyChange.FLUSHED));
        tracker.onUse(cache, KeyUse.read(key("b"), 5, 0, 0), mark);
        read("c", 0);
        assertThat(told()).containsExactly("*", "a", "b");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 8_000})
    void clientGetsEveryNameOfAFullTableAtAGap(int padding) {
        maxBytes = 8 << 20;
        open();
        Set<String> cached = new HashSet<>();
        for (int number = 0; tracker.counts().keys() == number; number++) {
            read(number + "k".repeat(padding), 5);
            cached.add(number + "k".repeat(padding));
        }
        answer(ReadLog.class, Unanswered.FORGOTTEN);
        for (int number = 0; number < 100; number++) {
            read("later" + number + "k".repeat(padding), 5);
        }
        assertThat(new HashSet<>(told()).containsAll(cached)).isTrue();
    }

    @Test
    void clientThatTakesNothingForLongGivesWayToOthers() {
        maxBytes = 100_000;
        ClientCache stuck = tracker.open(this);
        IntStream.range(0, 700).forEach(n -> tracker.onUse(stuck, KeyUse.untrackable(key("s" + n)), 0));
        pass(2 * Tracker.MAX_STALE_MS);
        open();
        IntStream.range(0, 100).forEach(number -> read("k" + number, 5));
        assertThat(told()).isEmpty();
        assertThat(stuck.take(tracker.mark()).isAll()).isTrue();
    }

    @Test
    void allBucketsOfAClusterCostFewQuestionsAndFitIntoASmallNode() {
        shards = 256;
        maxBytes = 8 << 20;
        IntStream.range(0, 1_280).forEach(bucket -> tracker.join(cache, bucket));
        pass(Tracker.TICK_MS);
        assertThat(questions.size()).isEqualTo(2 * shards);
        answerAll(question -> !(question instanceof ReadLog), START);
        IntStream.range(0, 1_280).forEach(bucket -> read(new Key(bucket, ("k" + bucket).getBytes(UTF_8))));
        assertThat(told()).isEmpty();

        Key changed = new Key(1_000, "k1000".getBytes(UTF_8));
        answerAll(
                question -> question instanceof ReadLog read
                        && read.bucket() > 0
                        && read.slots().contains(changed.slot()),
                new Logged(List.of(new KeyChange(new Key(2_000, changed.bytes()), 6), new KeyChange(changed, 6))));
        assertThat(told()).containsExactly("k1000");
    }

    @Test
    void bucketIsTrackedInASharedLogOnlyWhileTheLeaderHasAgreedToLogIt() {
        List.of(2, 3).forEach(bucket -> tracker.join(cache, bucket));
        pass(Tracker.TICK_MS);
        tracker.join(cache, BUCKET);
        answerAll(question -> !(question instanceof ReadLog), START);
        read("early", 5);
        pass(Tracker.TICK_MS);
        answer(FindSharedLogEnd.class, START);
        read("kept", 5);
        assertThat(told()).containsExactly("early");

        pass(2_000);
        log(change("", KeyChange.UNLOGGED));
        answer(FindSharedLogEnd.class, START);
        read("unlogged", 5);
        pass(Tracker.TICK_MS);
        answer(FindSharedLogEnd.class, START.plus(1));
        read("again", 5);
        assertThat(told()).containsExactly("kept", "unlogged");
    }

    /** Returns those of the first shard. */
    private List<String> cacheKeysOfFourShards() {
        shards = 4;
        tracker.catchUp(cache, BUCKET, () -> {});
        answerAll(FindLogEnd.class::isInstance, START);
        List<String> names = IntStream.range(0, 100).mapToObj(n -> "k" + n).toList();
        names.forEach(name -> read(name, 5));
        return names.stream()
                .filter(name -> key(name).slot() < SlotRange.ALL.size() / shards)
                .toList();
    }

    private static boolean isFirstShard(Question question) {
        return question.slots().first() == 0;
    }

    private void answerAll(Predicate<Question> which, Answer answer) {
        List<Question> chosen = unanswered.keySet().stream().filter(which).toList();
        chosen.forEach(
                question -> Objects.requireNonNull(unanswered.remove(question)).accept(answer));
        tracker.settle();
    }

    private void read(Key key) {
        tracker.onUse(cache, KeyUse.read(key, 5, 0, 0), tracker.mark());
        tracker.settle();
    }

    private void open() {
        tracker.catchUp(cache, BUCKET, () -> {});
        answer(FindLogEnd.class, new LogPosition(1, 1, 0));
    }

    private void read(String name, long revision) {
        tracker.onUse(cache, KeyUse.read(key(name), revision, 0, 0), tracker.mark());
        tracker.settle();
    }

    private void log(KeyChange... changes) {
        answer(ReadLog.class, new Logged(List.of(changes)));
    }

    private void answer(Class<?> question, Answer answer) {
        Objects.requireNonNull(lastAsked.remove(question)).accept(answer);
        tracker.settle();
    }

    private void pass(long ms) {
        for (long left = ms; left > 0; left -= Tracker.TICK_MS) {
            nowMs += Tracker.TICK_MS;
            tracker.onTick();
            tracker.settle();
        }
    }

    private List<String> told() {
        List<String> told = new ArrayList<>();
        while (cache.isDue()) {
            ClientCache.Invalidations due = cache.take(tracker.mark());
            told.addAll(due.isAll() ? ALL : List.of());
            due.messages().forEach(keys -> keys.forEach(key -> told.add(new String(key.bytes(), UTF_8))));
        }
        return told;
    }

    private static KeyChange change(String name, long revision) {
        return new KeyChange(key(name), revision);
    }

    private static Key key(String name) {
        return new Key(BUCKET, name.getBytes(UTF_8));
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public int shards() {
        return shards;
    }

    @Override
    public int maxOwnLogs() {
        return 1;
    }

    @Override
    public boolean isDeleted(int baseBucket) {
        return isDeleted;
    }

    @Override
    public void ask(Question question, Consumer<Answer> sink) {
        questions.add(question);
        unanswered.put(question, sink);
        lastAsked.put(question.getClass(), sink);
    }

    @Override
    public boolean tryHold(long bytes) {
        return bytes <= maxBytes;
    }

    @Override
    public long maxKeys(int baseBucket) {
        return Long.MAX_VALUE;
    }

    @Override
    public boolean mayRead(Key key) {
        return true;
    }

    @Override
    public boolean ignoresOwnWrites() {
        return ignoresOwnWrites;
    }

    @Override
    public void onDue() {
        // The tests take what is due themselves.
    }
}
