package dev.kvorum.core.feed;

import dev.kvorum.core.feed.DatabaseCount.Life;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.WatchMessage.Accuracy;
import dev.kvorum.core.lane.WatchMessage.Answer;
import dev.kvorum.core.lane.WatchMessage.CountKeys;
import dev.kvorum.core.lane.WatchMessage.KeyCount;
import dev.kvorum.core.lane.WatchMessage.KeysCounted;
import dev.kvorum.core.lane.WatchMessage.StillCounting;
import dev.kvorum.core.lane.WatchMessage.Unanswered;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The counts of one bucket's databases in one shard and term, and the questions that wait for them. */
final class ShardCount {

    /** An estimate waits for a scan until that is so old, unless the previous one took longer. */
    private static final int ESTIMATE_MS = 300;

    /** Replicas withhold their agreement for a second after a failover, even if nothing is missing. */
    private static final int CATCH_UP_MS = 1_500;

    /** The door waits for six seconds, which include the flush. */
    private static final int EXACT_MS = 2_000;

    /** An estimate whose expiries are used up is counted again after so many times as long as its scan took. */
    private static final int REST_TIMES = 20;

    /** An estimate causes no flush if the previous question has come within this time. */
    private static final int FREQUENT_MS = 1_000;

    /** @param shardMs the answer must leave out the values that have expired by this time of the shard */
    private record Waiting(CountKeys question, long shardMs, long sinceMs, Consumer<Answer> door) {}

    final int shard;

    private final LaneState here;
    private final Leading.OwnStore store;
    private final CountPasses turns;
    private final TreeMap<Integer, DatabaseCount> counts = new TreeMap<>();
    private final List<CountPass> passes = new ArrayList<>(0);
    private final List<Waiting> waiting = new ArrayList<>(0);
    private long askedMs;
    private long latestShardMs;

    ShardCount(LaneState here, int shard, Leading.OwnStore store, CountPasses turns) {
        this.here = here;
        this.shard = shard;
        this.store = store;
        this.turns = turns;
    }

    /** Takes a question whose flush is done. */
    void ask(CountKeys question, long shardMs, Consumer<Answer> door) {
        askedMs = here.nowMs();
        waiting.add(new Waiting(question, shardMs, askedMs, door));
        goOn();
    }

    /** Whether the shard's time has gone back, so that the counts may lack keys that are live again. */
    boolean isOutdated() {
        return store.timeMs() < latestShardMs;
    }

    /** For a caller that knows the store to be complete. Empty if it needs a scan. */
    OptionalLong keys(int database) {
        askedMs = here.nowMs();
        return !isOutdated() && isExact(database, store.timeMs())
                ? OptionalLong.of(Objects.requireNonNull(counts.get(database)).keys())
                : OptionalLong.empty();
    }

    boolean isAskedOften() {
        return here.nowMs() - askedMs < FREQUENT_MS;
    }

    Life lifeOf(Key key, KvObject object) {
        return Life.of(store.marks().shown(key, object));
    }

    /** A scan that has counted values which are now hidden is dropped. The questions begin another if need be. */
    void onCleared(int bucket) {
        long shardMs = store.timeMs();
        latestShardMs = Math.max(latestShardMs, shardMs);
        for (int database : CountPass.databasesOf(bucket).toArray()) {
            CountPass pass = passOf(database);
            if (pass != null) {
                passes.remove(pass);
                turns.remove(pass);
            }
            counts.put(database, new DatabaseCount(shardMs));
        }
    }

    void onStoring(Key key, Life former, Life now) {
        DatabaseCount count = counts.get(key.database());
        if (count != null) {
            count.replace(former, now);
        }
        passes.forEach(pass -> pass.onStoring(key, former, now));
    }

    /** @param shards how many the lane counts. Each might else be scanned while the others rest */
    void onEnded(CountPass pass, int shards) {
        passes.remove(pass);
        turns.remove(pass);
        long tookMs = here.nowMs() - pass.begunMs;
        long costMs = Key.hasSlot(pass.bucket) ? tookMs : Math.max(tookMs, pass.readMs * shards);
        for (DatabaseCount count : pass.counts.values()) {
            count.tookMs = tookMs;
            count.restsUntilMs = here.nowMs() + REST_TIMES * costMs;
        }
        counts.putAll(pass.counts);
        goOn();
    }

    /** Answers the questions that need wait no longer, and begins the scans that the others need. */
    void goOn() {
        for (Waiting one : List.copyOf(waiting)) {
            Answer answer = one.question.accuracy() == Accuracy.EXACT ? exact(one) : estimate(one);
            if (answer != null) {
                waiting.remove(one);
                one.door.accept(answer);
            }
        }
    }

    boolean hasQuestions() {
        return !waiting.isEmpty();
    }

    private @Nullable Answer exact(Waiting one) {
        CountKeys question = one.question;
        List<CountPass> needed = CountPass.databasesOf(question.bucket())
                .filter(database -> !isExact(database, one.shardMs))
                .mapToObj(database -> passFor(database, question))
                .toList();
        // The door needs a moment to ask again.
        needed.forEach(pass -> pass.awaitedUntilMs = here.nowMs() + EXACT_MS);
        long waitedMs = here.nowMs() - one.sinceMs;
        if (!store.isCaughtUp(question.slots())) {
            store.catchUp(question.bucket(), question.slots());
            return waitedMs < CATCH_UP_MS ? null : Unanswered.UNAVAILABLE;
        }
        if (needed.isEmpty()) {
            return counted(question);
        }
        return waitedMs < EXACT_MS ? null : new StillCounting(one.shardMs);
    }

    private @Nullable Answer estimate(Waiting one) {
        boolean waits = false;
        for (int database : CountPass.databasesOf(one.question.bucket()).toArray()) {
            DatabaseCount count = counts.get(database);
            if (count == null || (!isExact(database, one.shardMs) && here.nowMs() >= count.restsUntilMs)) {
                CountPass pass = passFor(database, one.question);
                if (count == null || count.tookMs < ESTIMATE_MS) {
                    pass.awaitedUntilMs = Math.max(pass.awaitedUntilMs, pass.begunMs + ESTIMATE_MS);
                    waits |= here.nowMs() < Math.min(pass.begunMs, one.sinceMs) + ESTIMATE_MS;
                }
            }
        }
        return waits ? null : counted(one.question);
    }

    private boolean isExact(int database, long shardMs) {
        latestShardMs = Math.max(latestShardMs, store.timeMs());
        DatabaseCount count = counts.get(database);
        return count != null && count.reach(shardMs);
    }

    /**
     * The scan that counts this database, which begins now if there is none. The first scan of a sharded bucket takes
     * all wanted databases, because each scan seeks in every slot.
     */
    private CountPass passFor(int database, CountKeys question) {
        CountPass pass = passOf(database);
        if (pass == null) {
            boolean takesAll = !Key.hasSlot(question.bucket()) && counts.isEmpty() && passes.isEmpty();
            int bucket = takesAll ? question.bucket() : Key.inDatabase(question.bucket(), database);
            pass = new CountPass(shard, bucket, question.slots(), store, here.nowMs());
            latestShardMs = Math.max(latestShardMs, store.timeMs());
            passes.add(pass);
            turns.add(pass);
        }
        return pass;
    }

    private @Nullable CountPass passOf(int database) {
        return passes.stream()
                .filter(pass -> pass.counts.containsKey(database))
                .findFirst()
                .orElse(null);
    }

    private KeysCounted counted(CountKeys question) {
        long shardMs = store.timeMs();
        List<KeyCount> databases = new ArrayList<>();
        for (int database : CountPass.databasesOf(question.bucket()).toArray()) {
            DatabaseCount whole = counts.get(database);
            CountPass pass = passOf(database);
            DatabaseCount part = pass == null ? null : pass.counts.get(database);
            if (whole != null) {
                databases.add(whole.shown(database, question.slots().size(), shardMs));
            } else if (pass != null && part != null && pass.slotsBegun() > 0) {
                databases.add(part.shown(database, pass.slotsBegun(), shardMs));
            }
        }
        return new KeysCounted(databases);
    }

    void end() {
        passes.forEach(turns::remove);
        waiting.forEach(one -> one.door.accept(Unanswered.UNAVAILABLE));
        waiting.clear();
    }
}
