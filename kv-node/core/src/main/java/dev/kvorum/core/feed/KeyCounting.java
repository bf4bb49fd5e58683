package dev.kvorum.core.feed;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.WatchMessage.Accuracy;
import dev.kvorum.core.lane.WatchMessage.Answer;
import dev.kvorum.core.lane.WatchMessage.CountKeys;
import dev.kvorum.core.lane.WatchMessage.Unanswered;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Counts keys as the leader of a lane's shards. The first question of a term causes a scan of this node's store, and
 * from then on each stored object adds its difference. See {@code docs/internals/counting.md}.
 */
final class KeyCounting implements Leading.Listener {
    private final LaneState here;
    private final Leading leading;
    private final CountPasses turns;
    private final TreeMap<Integer, TreeMap<Integer, ShardCount>> byShardAndBucket = new TreeMap<>();
    private final Set<ShardCount> asked = new LinkedHashSet<>();

    KeyCounting(LaneState here, LocalObjects objects, Leading leading) {
        this.here = here;
        this.leading = leading;
        this.turns = new CountPasses(here, objects);
    }

    void onQuestion(CountKeys question, Consumer<Answer> door) {
        int shard = Watching.shardOf(here, question.slots());
        if (shard < 0 || !mayCount(shard, question)) {
            door.accept(Unanswered.UNAVAILABLE);
            return;
        }
        Leading.OwnStore store = leading.ownStore(shard);
        if (store != null && question.accuracy() == Accuracy.EXACT) {
            store.catchUp(question.bucket(), question.slots());
        } else if (store != null && (store.isFlushed() || isAskedOften(shard, question))) {
            // Libraries send INFO whenever they connect. That should neither make idle shards write, nor make busy
            // ones publish their patched pages all the time.
            ask(shard, question, store.timeMs(), door);
            return;
        }
        leading.flushAfterIntents(shard, time -> {
            if (time.isPresent()) {
                ask(shard, question, Hlc.millis(here.expiryTime(time.getAsLong())), door);
            } else {
                door.accept(Unanswered.UNAVAILABLE);
            }
        });
    }

    OptionalLong keys(int shard, int database) {
        ShardCount count = countOf(shard, database);
        return count == null ? OptionalLong.empty() : count.keys(Key.databaseOf(database));
    }

    private boolean isAskedOften(int shard, CountKeys question) {
        ShardCount count = countOf(shard, question.bucket());
        return count != null && count.isAskedOften();
    }

    /** The door may know of a split or a bucket before this node does. */
    private boolean mayCount(int shard, CountKeys question) {
        Key any = new Key(question.bucket(), new byte[1]);
        SlotRange slots = Key.hasSlot(any.bucket()) ? Key.slotsOf(any.bucket()) : SlotRange.of(here.ring(), shard);
        return here.votes()
                && !here.hasStopped(shard)
                && here.table().isLed(any)
                && !here.table().isDeleted(any)
                && slots.equals(question.slots());
    }

    /** A repeated question keeps its time, or a long scan would always be outdated by the expiries during it. */
    private void ask(int shard, CountKeys question, long shardMs, Consumer<Answer> door) {
        if (open(shard, question.bucket()).isOutdated()) {
            forget(shard);
        }
        ShardCount count = open(shard, question.bucket());
        count.ask(question, question.sinceMs() == 0 ? shardMs : Math.min(shardMs, question.sinceMs()), door);
        if (count.hasQuestions()) {
            asked.add(count);
        }
        turns.goOn();
    }

    private ShardCount open(int shard, int bucket) {
        return byShardAndBucket
                .computeIfAbsent(shard, _ -> new TreeMap<>())
                .computeIfAbsent(
                        Key.baseOf(bucket),
                        _ -> new ShardCount(here, shard, Objects.requireNonNull(leading.ownStore(shard)), turns));
    }

    /** The store has no later value yet, so the count is known without a scan of the hidden ones. */
    @Override
    public void onCleared(int shard, int bucket) {
        if (here.votes() && !here.table().isDeleted(new Key(bucket, new byte[1]))) {
            open(shard, bucket).onCleared(bucket);
        } else {
            forget(shard);
        }
    }

    /** @param former null if it was not looked up */
    void onStoring(Key key, @Nullable KvObject former, KvObject object) {
        ShardCount count =
                byShardAndBucket.isEmpty() || key.isHidden() ? null : countOf(here.shardOf(key), key.bucket());
        if (count != null && former == null) {
            forget(count.shard);
        } else if (count != null && former != null) {
            count.onStoring(key, count.lifeOf(key, former), count.lifeOf(key, object));
        }
    }

    private @Nullable ShardCount countOf(int shard, int bucket) {
        TreeMap<Integer, ShardCount> counts = byShardAndBucket.get(shard);
        return counts == null ? null : counts.get(Key.baseOf(bucket));
    }

    /** The refused object is counted already. */
    void onStoreFailed() {
        List.copyOf(byShardAndBucket.keySet()).forEach(this::forget);
    }

    @Override
    public void onDecided(int shard, long time, List<StoredObject> objects) {}

    /** Splits and copies change the shard's keys without {@link #onStoring}, and both follow the end of a term. */
    @Override
    public void onTermEnded(int shard) {
        forget(shard);
    }

    /** A term outlasts the deletion of a bucket. */
    void onRingChanged() {
        byShardAndBucket.values().forEach(counts -> {
            for (int bucket : List.copyOf(counts.keySet())) {
                if (here.table().isDeleted(new Key(bucket, new byte[1]))) {
                    Objects.requireNonNull(counts.remove(bucket)).end();
                }
            }
        });
        byShardAndBucket.values().removeIf(TreeMap::isEmpty);
    }

    private void forget(int shard) {
        TreeMap<Integer, ShardCount> counts = byShardAndBucket.remove(shard);
        if (counts != null) {
            counts.values().forEach(ShardCount::end);
        }
    }

    void onScanned(Scanned page) {
        CountPass pass = turns.onScanned(page);
        if (pass != null && pass.onPage(page)) {
            Objects.requireNonNull(countOf(pass.shard, pass.bucket)).onEnded(pass, byShardAndBucket.size());
        }
        turns.goOn();
    }

    void onScanFailed(long scanId) {
        CountPass pass = turns.endPage(scanId);
        if (pass != null) {
            forget(pass.shard);
        }
    }

    /** Goes on with the questions that wait for time to pass, or for their leader to catch up. */
    void look() {
        asked.forEach(ShardCount::goOn);
        asked.removeIf(count -> !count.hasQuestions());
    }

    void onTick() {
        turns.goOn();
    }
}
