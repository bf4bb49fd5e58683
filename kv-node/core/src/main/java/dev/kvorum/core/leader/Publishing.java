package dev.kvorum.core.leader;

import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The decided objects that one leader is publishing, one at a time for each key, and the flushes that wait. Objects
 * wait for the next tick, or a client's next write would queue behind their sync. A patched page waits longer, so that
 * many changes share its write.
 */
final class Publishing implements Leading.Publisher {

    private static final int FLUSH_MS = 5_000;

    /** How long a patched page waits, unless room is needed or no more patches come. */
    private static final int PATCHED_MS = 10_000;

    private static final int IDLE_MS = 500;

    /** So much is worth a sync of its own, and does not wait for the tick. */
    private static final int BATCH_BYTES = 16 << 10;

    /** A large round is published in portions, or it would fill the links and the committer's queue. */
    private static final int MAX_RUNNING = 1_024;

    private static final int MAX_RUNNING_BYTES = 2 << 20;

    /** Room is freed only when a publication ends, so all that have begun by then are too early. */
    private static final int MAX_RUNNING_WITH_PATCHED = 128;

    /** The newest decided object of a key, and the earliest round that waits for it. */
    static final class Pending {
        final Round round;
        final long dueAtMs;
        StoredObject stored;

        Pending(StoredObject stored, Round round, long dueAtMs) {
            this.stored = stored;
            this.round = round;
            this.dueAtMs = dueAtMs;
        }
    }

    private static final class Flush {
        final Consumer<OptionalLong> done;
        final long deadlineMs;

        /** The intents up to this round must end first. */
        final long askedRound;

        /** {@link Long#MAX_VALUE} until then. */
        long round = Long.MAX_VALUE;

        long time;

        Flush(Consumer<OptionalLong> done, long deadlineMs, long askedRound) {
            this.askedRound = askedRound;
            this.done = done;
            this.deadlineMs = deadlineMs;
        }
    }

    private final Leader leader;
    private final Map<Key, Publication> running = new LinkedHashMap<>();
    private final ArrayDeque<Flush> flushes = new ArrayDeque<>(0);

    private final LinkedHashMap<Key, Pending> queued = new LinkedHashMap<>();
    private final PatchedPages patched = new PatchedPages();

    /** What was decided during the pause. */
    private final Map<Key, Pending> withheld = new LinkedHashMap<>();

    private long runningBytes;

    /** What has entered the queue since it was last empty. */
    private long batchBytes;

    private boolean hasUrgent;
    private long patchedMs;
    private boolean isPaused;

    Publishing(Leader leader) {
        this.leader = leader;
    }

    void publish(Round.Change change, Round round) {
        var pending = new Pending(change.stored, round, change.isPatch ? leader.here.nowMs() + PATCHED_MS : 0);
        patchedMs = change.isPatch ? leader.here.nowMs() : patchedMs;
        if (isPaused) {
            withheld.merge(change.stored.key(), pending, this::joined);
        } else {
            enqueue(pending);
        }
    }

    /** For an object of a round that precedes every pause. */
    void publishAdopted(StoredObject stored, Round first) {
        enqueue(new Pending(stored, first, 0));
    }

    private void enqueue(Pending pending) {
        Key key = pending.stored.key();
        Publication former = running.get(key);
        if (StagedChange.isCommit(pending.stored)) {
            leader.longRuns.onPublishable(pending.stored, pending.round);
        } else if (former != null) {
            former.next = former.next == null ? pending : joined(former.next, pending);
        } else if (!queued.containsKey(key) && (pending.dueAtMs > 0 || patched.has(key))) {
            patched.add(pending, this::joined);
        } else {
            batchBytes = (queued.isEmpty() ? 0 : batchBytes) + Rounds.sizeOf(pending.stored);
            hasUrgent = (hasUrgent && !queued.isEmpty()) || isUrgent(key);
            queued.merge(key, pending, this::joined);
            beginQueuedIfUrgent();
        }
    }

    /** A staged change holds its lock until its anchor is published, and eviction counts only what is stored. */
    private boolean isUrgent(Key key) {
        return Orphans.isAnchor(key)
                || (leader.here.table().isLed(key) && leader.here.settings(key).cacheLimit() != null);
    }

    /** Without partial rounds, each round would repeat all that waits. */
    private void beginQueuedIfUrgent() {
        if (hasUrgent
                || batchBytes >= BATCH_BYTES
                || isAwaited()
                || leader.waitsForRoom()
                || !leader.here.table().has(Feature.PARTIAL_ROUNDS)) {
            beginQueued();
        }
    }

    private boolean isAwaited() {
        return isPaused || !flushes.isEmpty() || leader.longRuns.isPublishing();
    }

    private void beginQueued() {
        while (!queued.isEmpty() && hasRoom()) {
            begin(queued.pollFirstEntry().getValue());
        }
    }

    private Pending joined(Pending earlier, Pending later) {
        earlier.stored = later.stored;
        leader.rounds.onSettled(later.round);
        return earlier;
    }

    /** Whether an object in the slot of this key is still to be published. */
    boolean hasAnyIn(Key other) {
        return Stream.concat(
                        patched.keys(), Stream.of(running, queued, withheld).flatMap(each -> each.keySet().stream()))
                .anyMatch(key -> key.slot() == other.slot() && key.baseBucket() == other.baseBucket());
    }

    boolean hasRoom() {
        return running.size() < MAX_RUNNING && runningBytes < MAX_RUNNING_BYTES;
    }

    /** Begins what has waited for room, or for its time. */
    void beginMore() {
        if (!queued.isEmpty()) {
            beginQueuedIfUrgent();
        }
        while (!patched.isEmpty() && hasRoom()) {
            Pending page = duePage();
            if (page == null) {
                return;
            }
            patched.remove(page);
            begin(page);
        }
    }

    private @Nullable Pending duePage() {
        Pending oldest = patched.oldest();
        boolean mayMakeRoom = running.size() < MAX_RUNNING_WITH_PATCHED;
        if (isAwaited()
                || Math.min(oldest.dueAtMs, patchedMs + IDLE_MS) <= leader.here.nowMs()
                || (mayMakeRoom && leader.rounds.room.hasTooManyPatches())) {
            return oldest;
        }
        return mayMakeRoom && leader.rounds.room.hasTooManyPages() ? patched.leastUseful() : null;
    }

    private void begin(Pending pending) {
        var publication = new Publication(leader, pending.stored, pending.round);
        running.put(publication.key(), publication);
        count(Rounds.sizeOf(pending.stored));
        publication.begin();
    }

    private void count(long moreBytes) {
        runningBytes += moreBytes;
        leader.shared.publishingBytes += moreBytes;
    }

    void onPublished(Publication done) {
        done.end();
        leader.onProgress();
        running.remove(done.key());
        count(-Rounds.sizeOf(done.stored));
        leader.keys.onPublished(done.stored);
        leader.rounds.onSettled(done.round);
        if (done.next != null) {
            enqueue(done.next);
        }
        if (!flushes.isEmpty() || !queued.isEmpty() || !patched.isEmpty() || leader.waitsForRoom()) {
            leader.becomeDue();
        }
    }

    @Override
    public void pause() {
        isPaused = true;
        beginMore();
    }

    @Override
    public boolean isIdle() {
        return running.isEmpty()
                && queued.isEmpty()
                && patched.isEmpty()
                && leader.adopted.isEmpty()
                && !leader.longRuns.isPublishing();
    }

    @Override
    public void resume() {
        isPaused = false;
        withheld.values().forEach(this::enqueue);
        withheld.clear();
    }

    @Override
    public Leading.Closing close(int maxMs) {
        return leader.closings.close(maxMs);
    }

    boolean hasFlushes() {
        return !flushes.isEmpty();
    }

    /** The decided round whose publication a flush awaits; otherwise 0. */
    long awaitedRound() {
        return flushes.stream()
                .mapToLong(flush -> flush.round)
                .filter(round -> round <= leader.rounds.decided())
                .max()
                .orElse(0);
    }

    /** Rule 10. */
    void flush(long intentsUpTo, Consumer<OptionalLong> done) {
        Flush flush = new Flush(done, leader.here.nowMs() + FLUSH_MS, intentsUpTo);
        flushes.add(flush);
        start(flush, leader.participant.oldestIntentRound());
    }

    /** Rule T16. A flush that has come before the election learns of the adopted intents only later. */
    private void start(Flush flush, OptionalLong oldestIntentRound) {
        if (oldestIntentRound.isPresent() && oldestIntentRound.getAsLong() <= flush.askedRound) {
            flush.round = Long.MAX_VALUE;
        } else if (flush.round == Long.MAX_VALUE) {
            leader.rounds.nextTime();
            flush.round = leader.rounds.want();
        }
    }

    void startFlushes() {
        OptionalLong oldestIntentRound = leader.participant.oldestIntentRound();
        flushes.forEach(flush -> start(flush, oldestIntentRound));
    }

    void onDecided() {
        beginMore();
        for (Flush flush : flushes) {
            if (flush.round == leader.rounds.decided()) {
                flush.time = leader.rounds.decidedTime();
                leader.becomeDue();
            }
        }
    }

    void answerFlushes() {
        if (hasFlushes()) {
            startFlushes();
            Predicate<Flush> isDone = flush -> flush.round <= leader.rounds.published();
            List<Flush> done = flushes.stream().filter(isDone).toList();
            flushes.removeIf(isDone);
            done.forEach(flush -> flush.done.accept(OptionalLong.of(flush.time)));
        }
    }

    void onTick() {
        if (!running.isEmpty()) {
            List.copyOf(running.values()).forEach(Publication::onTick);
        }
        beginQueued();
        beginMore();
        failFlushes(leader.here.nowMs());
    }

    void end() {
        running.values().forEach(Publication::end);
        withheld.clear();
        queued.clear();
        patched.clear();
        count(-runningBytes);
        failFlushes(Long.MAX_VALUE);
    }

    private void failFlushes(long upToMs) {
        while (!flushes.isEmpty() && flushes.element().deadlineMs <= upToMs) {
            flushes.remove().done.accept(OptionalLong.empty());
        }
    }
}
