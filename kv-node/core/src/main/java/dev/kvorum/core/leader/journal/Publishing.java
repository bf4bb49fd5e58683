package dev.kvorum.core.leader.journal;

import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.lane.Patch;
import dev.kvorum.core.lane.ReplicationEffect.Store;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.HashedWrite;
import dev.kvorum.core.lane.ReplicationMessage.PatchedWrite;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.ReplicationMessage.WriteByReference;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.state.AfterStore;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The decided objects that one leader is publishing, one at a time for each key, and the flushes that wait. Objects
 * wait for the next tick, so that the changes of a busy key share a write, and a patched page waits longer. Their sync
 * is deferred unless something waits for them.
 */
final class Publishing {

    private static final int FLUSH_MS = 5_000;

    /** How long a patched page waits, unless room is needed or no more patches come. */
    private static final int PATCHED_MS = 10_000;

    private static final int IDLE_MS = 500;

    /** So much does not wait for the tick. */
    private static final int BATCH_BYTES = 16 << 10;

    /** In a lane. More would delay the write that takes it along for as long as a sync of its own does. */
    private static final int MAX_DEFERRED_BYTES = 256 << 10;

    /** A large round is published in portions, or it would fill the links and the committer's queue. */
    private static final int MAX_RUNNING = 1_024;

    private static final int MAX_RUNNING_BYTES = 2 << 20;

    /** Room is freed only when a publication ends, so all that have begun by then are too early. */
    private static final int MAX_RUNNING_WITH_PATCHED = 128;

    /** The newest decided object of a key, and the earliest round that waits for it. */
    private static final class Pending {
        final Round round;
        final long dueAtMs;
        StoredObject stored;

        /** Whether its round has carried the whole object to the replicas. */
        boolean isInJournals;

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

    private final Leadership leadership;
    private final Rounds rounds;
    private final HeldKeys keys;
    private final JournalListener listener;
    private final LongMap<Publication> publicationsOfLane;
    private final LaneState here;
    private final Map<Key, Publication> running = new LinkedHashMap<>();
    private final ArrayDeque<Flush> flushes = new ArrayDeque<>(0);

    private final LinkedHashMap<Key, Pending> queued = new LinkedHashMap<>();
    private final PatchedPages patched = new PatchedPages();

    /** What was decided during the pause. */
    private final Map<Key, Pending> withheld = new LinkedHashMap<>();

    /** The commit records whose objects are being published, with the rounds that wait for them. */
    private final Map<Key, Round> staged = new HashMap<>(0);

    private long runningBytes;

    /** What has entered the queue since it was last empty. */
    private long batchBytes;

    private boolean hasUrgent;
    private long patchedMs;
    private boolean isPaused;

    Publishing(
            Leadership leadership,
            Rounds rounds,
            HeldKeys keys,
            JournalListener listener,
            LongMap<Publication> publicationsOfLane) {
        this.leadership = leadership;
        this.rounds = rounds;
        this.keys = keys;
        this.listener = listener;
        this.publicationsOfLane = publicationsOfLane;
        this.here = leadership.here;
    }

    void publish(Round.Change change, Round round) {
        // A renewal does not wait, or reads with R = 1 would miss a key that is still live.
        boolean isPage = change.isPatch && change.stored.key().isHidden();
        var pending = new Pending(change.stored, round, isPage ? here.nowMs() + PATCHED_MS : 0);
        patchedMs = isPage ? here.nowMs() : patchedMs;
        pending.isInJournals = !change.isPatch;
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
            staged.put(key, pending.round);
            leadership.becomeDue();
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
                || (here.table().isLed(key) && here.settings(key).cacheLimit() != null);
    }

    /** Without partial rounds, each round would repeat all that waits. */
    private void beginQueuedIfUrgent() {
        if (hasUrgent
                || batchBytes >= BATCH_BYTES
                || isAwaited()
                || isRoomAwaited()
                || !here.table().has(Feature.PARTIAL_ROUNDS)) {
            beginQueued();
        }
    }

    private boolean isAwaited() {
        return isPaused || !flushes.isEmpty() || !staged.isEmpty();
    }

    void hurryIfAwaited() {
        if (!running.isEmpty() && (isAwaited() || isRoomAwaited())) {
            leadership.hurry();
        }
    }

    private Durability durabilityOf(Key key) {
        boolean isMuch = leadership.lane.publishingBytes > MAX_DEFERRED_BYTES;
        return isAwaited() || isRoomAwaited() || Orphans.isAnchor(key) || isMuch
                ? leadership.urgent()
                : leadership.deferred();
    }

    private void beginQueued() {
        while (!queued.isEmpty() && hasRoom()) {
            begin(queued.pollFirstEntry().getValue());
        }
    }

    private Pending joined(Pending earlier, Pending later) {
        earlier.stored = later.stored;
        earlier.isInJournals = later.isInJournals;
        rounds.onSettled(later.round);
        return earlier;
    }

    /** Whether an object in the slot of this key is still to be published. */
    boolean hasAnyIn(Key other) {
        return Stream.concat(
                        patched.keys(), Stream.of(running, queued, withheld).flatMap(each -> each.keySet().stream()))
                .anyMatch(key -> key.slot() == other.slot() && key.baseBucket() == other.baseBucket());
    }

    /** The round that waits for a commit record; null until that is decided and no cut holds it back. */
    @Nullable
    Round roundOfStaged(Key commit) {
        return staged.get(commit);
    }

    void onStagedPublished(Key commit) {
        rounds.onSettled(Objects.requireNonNull(staged.remove(commit)));
    }

    boolean isRoomAwaited() {
        return !rounds.adopted.isEmpty() || listener.waitsForRoom();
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
                || Math.min(oldest.dueAtMs, patchedMs + IDLE_MS) <= here.nowMs()
                || (mayMakeRoom && rounds.room.hasTooManyPatches())) {
            return oldest;
        }
        return mayMakeRoom && rounds.room.hasTooManyPages() ? patched.leastUseful() : null;
    }

    private void begin(Pending pending) {
        var publication = new Publication(pending);
        running.put(publication.key(), publication);
        count(Rounds.sizeOf(pending.stored));
        publication.begin();
    }

    private void count(long moreBytes) {
        runningBytes += moreBytes;
        leadership.lane.publishingBytes += moreBytes;
    }

    private void onPublished(Publication done) {
        done.end();
        listener.onProgress();
        running.remove(done.key());
        count(-Rounds.sizeOf(done.stored));
        keys.onPublished(done.stored);
        rounds.onSettled(done.round);
        if (done.next != null) {
            enqueue(done.next);
        }
        if (!flushes.isEmpty() || !queued.isEmpty() || !patched.isEmpty() || isRoomAwaited()) {
            leadership.becomeDue();
        }
    }

    void pause() {
        isPaused = true;
        beginMore();
        hurryIfAwaited();
    }

    boolean isIdle() {
        return running.isEmpty()
                && queued.isEmpty()
                && patched.isEmpty()
                && rounds.adopted.isEmpty()
                && staged.isEmpty();
    }

    void resume() {
        isPaused = false;
        withheld.values().forEach(this::enqueue);
        withheld.clear();
    }

    boolean hasFlushes() {
        return !flushes.isEmpty();
    }

    /** The decided round whose publication a flush awaits; otherwise 0. */
    long awaitedRound() {
        return flushes.stream()
                .mapToLong(flush -> flush.round)
                .filter(round -> round <= rounds.decided())
                .max()
                .orElse(0);
    }

    /** Rule 10. */
    void flush(long intentsUpTo, Consumer<OptionalLong> done) {
        Flush flush = new Flush(done, here.nowMs() + FLUSH_MS, intentsUpTo);
        flushes.add(flush);
        start(flush, listener.oldestIntentRound());
    }

    /** Rule T16. A flush that has come before the election learns of the adopted intents only later. */
    private void start(Flush flush, OptionalLong oldestIntentRound) {
        if (oldestIntentRound.isPresent() && oldestIntentRound.getAsLong() <= flush.askedRound) {
            flush.round = Long.MAX_VALUE;
        } else if (flush.round == Long.MAX_VALUE) {
            leadership.clock.nextTime();
            flush.round = rounds.want();
        }
    }

    void startFlushes() {
        OptionalLong oldestIntentRound = listener.oldestIntentRound();
        flushes.forEach(flush -> start(flush, oldestIntentRound));
    }

    void onDecided() {
        beginMore();
        for (Flush flush : flushes) {
            if (flush.round == rounds.decided()) {
                flush.time = rounds.decidedTime();
                leadership.becomeDue();
            }
        }
    }

    void answerFlushes() {
        if (hasFlushes()) {
            startFlushes();
            Predicate<Flush> isDone = flush -> flush.round <= rounds.published();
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
        failFlushes(here.nowMs());
    }

    void end() {
        running.values().forEach(Publication::end);
        withheld.clear();
        queued.clear();
        patched.clear();
        staged.clear();
        count(-runningBytes);
        failFlushes(Long.MAX_VALUE);
    }

    private void failFlushes(long upToMs) {
        while (!flushes.isEmpty() && flushes.element().deadlineMs <= upToMs) {
            flushes.remove().done.accept(OptionalLong.empty());
        }
    }

    /** Writes one decided object to the stores of the replicas, until a majority with the leader has it (rule 6). */
    final class Publication implements LocalObjects.Task {
        private static final int ANSWER_MS = 5_000;

        final StoredObject stored;

        /** The earliest round with a change of the key that this publishes. */
        final Round round;

        /** Follows this one, if the key has been decided again meanwhile. */
        private @Nullable Pending next;

        private final LocalObjects objects;
        private final long id;
        private final Retry retry = new Retry();
        private final boolean isInJournals;
        private int holders;

        /** The replicas that have got only a reference to the object, or its renewal. */
        private int referred;

        private int refusers;
        private boolean isStoring;
        private boolean isSent;
        private boolean hasEnded;

        private Publication(Pending pending) {
            this.objects = leadership.lane.objects;
            this.stored = pending.stored;
            this.round = pending.round;
            this.isInJournals = pending.isInJournals;
            this.id = here.nextId();
        }

        @Override
        public Key key() {
            return stored.key();
        }

        void begin() {
            publicationsOfLane.put(id, this);
            retry.begin(here.nowMs(), leadership.lane.publishingBytes);
            storeOwn();
        }

        private void storeOwn() {
            if (isStoring || isHeldHere() || here.disks.isExhausted()) {
                return;
            }
            isStoring = true;
            Held held = keys.get(key());
            KvObject own = held == null ? null : held.stored(here.hashes);
            if (own == null || objects.isModifying(key())) {
                objects.modify(this);
            } else {
                onTurn(own);
            }
        }

        @Override
        public void onTurn(KvObject own) {
            if (hasEnded) {
                return;
            }
            // An adopted journal may still have a key of a deleted bucket, which the purge has removed already.
            KvObject merged = here.table().isDeleted(key()) ? own : own.merge(stored.object());
            if (merged.equals(own)) {
                sendOnce(write(stored.object(), Durability.FSYNC));
                objects.whenDurable(key(), own, Durability.FSYNC, new AfterStore.CountLed(id));
            } else if (here.horizons.mayRevive(leadership.shard, own, stored.object(), here.wallMs())) {
                // Rule 11.
                isStoring = false;
                onBeforeHorizon(here.self);
            } else {
                store(own, merged);
            }
        }

        private void store(KvObject own, KvObject merged) {
            long slotHash = here.hashes.of(key().slot());
            Durability durability = isSent ? Durability.FSYNC : durabilityOf(key());
            Store store = objects.store(key(), own, merged, durability, new AfterStore.CountLed(id));
            Held held = keys.get(key());
            if (held != null) {
                held.noteStored(merged, here.hashes);
            }
            Patch renewal = Patch.renewing(key(), own, merged);
            if (renewal != null && !isSent && here.table().has(Feature.RENEWALS)) {
                referred = Majority.ALL;
                send(new PatchedWrite(id, leadership.row.epoch(), renewal, durability, ANSWER_MS));
                return;
            }
            WriteReplica write = write(merged, durability);
            if (!here.hashes.isKnown(key().slot())) {
                sendOnce(write);
                return;
            }
            var hashed = new HashedWrite(write, slotHash, store.hashChange(), store.deletedBytes());
            if (!isSent && canRefer(merged)) {
                referred = Majority.ALL;
                send(WriteByReference.of(hashed));
            } else {
                sendOnce(hashed);
            }
        }

        /** Rule 30. A replica finds only the key's newest object. */
        private boolean canRefer(KvObject merged) {
            return isInJournals
                    && here.table().has(Feature.PUBLICATION_BY_REFERENCE)
                    && rounds.isNewest(stored)
                    && merged.equals(stored.object());
        }

        void onNotFound(NodeId replica) {
            if ((referred & leadership.majority.of(replica)) != 0) {
                referred &= ~leadership.majority.of(replica);
                here.send(replica, write(stored.object(), Durability.FSYNC));
            }
        }

        private WriteReplica write(KvObject object, Durability durability) {
            return new WriteReplica(id, leadership.row.epoch(), key(), object, durability, ANSWER_MS);
        }

        private void sendOnce(ReplicationMessage write) {
            if (!isSent) {
                send(write);
            }
        }

        private void send(ReplicationMessage write) {
            isSent = true;
            for (NodeId replica : leadership.majority.nodes(~holders)) {
                if (!replica.equals(here.self)) {
                    here.send(replica, write);
                }
            }
        }

        @Override
        public void onTurnFailed() {
            isStoring = false;
        }

        private boolean isHeldHere() {
            return (holders & leadership.majority.of(here.self)) != 0;
        }

        void onAck(NodeId from, long epoch) {
            if (epoch == leadership.row.epoch()) {
                onHeld(from);
            }
        }

        void onHeld(NodeId replica) {
            holders |= leadership.majority.of(replica);
            if (leadership.majority.isEnough(holders) && isHeldHere()) {
                leadership.lane.unacknowledged.onPublished(id, key(), leadership.majority.nodes(holders));
                onPublished(this);
            }
        }

        /**
         * A horizon on a majority follows a flush, so the object was published and then deleted. Only a journal that a
         * loss or a recovery by force has brought back holds such an object, and it would stay there for ever.
         */
        void onBeforeHorizon(NodeId replica) {
            refusers |= leadership.majority.of(replica);
            if (leadership.majority.isEnough(refusers)) {
                onPublished(this);
            }
        }

        void onTick() {
            if (retry.fires(here.nowMs())) {
                send(write(stored.object(), Durability.FSYNC));
                storeOwn();
            }
        }

        void end() {
            hasEnded = true;
            publicationsOfLane.remove(id);
        }
    }

    /**
     * The patched pages that wait for their publication. Inner pages are few and change with each element below them,
     * so they are kept in preference to leaves.
     */
    private static final class PatchedPages {

        private final LinkedHashMap<Key, Pending> leaves = new LinkedHashMap<>();
        private final LinkedHashMap<Key, Pending> inner = new LinkedHashMap<>();

        boolean isEmpty() {
            return leaves.isEmpty() && inner.isEmpty();
        }

        boolean has(Key key) {
            return leaves.containsKey(key) || inner.containsKey(key);
        }

        Stream<Key> keys() {
            return Stream.concat(leaves.sequencedKeySet().stream(), inner.sequencedKeySet().stream());
        }

        /** A page that waits already keeps its place. */
        void add(Pending page, BinaryOperator<Pending> join) {
            Key key = page.stored.key();
            boolean isInner = inner.containsKey(key) || (!leaves.containsKey(key) && !isLeaf(page));
            (isInner ? inner : leaves).merge(key, page, join);
        }

        private static boolean isLeaf(Pending page) {
            Sibling value = page.stored.object().latest();
            return value == null || PagedTree.isLeaf(value.value());
        }

        /** The page of the earliest round. There must be one. */
        Pending oldest() {
            Pending leaf = leastUseful();
            Pending other = inner.isEmpty() ? leaf : inner.firstEntry().getValue();
            return other.round.number < leaf.round.number ? other : leaf;
        }

        /** The page that is least likely to change again. There must be one. */
        Pending leastUseful() {
            return (leaves.isEmpty() ? inner : leaves).firstEntry().getValue();
        }

        void remove(Pending page) {
            if (leaves.remove(page.stored.key()) == null) {
                inner.remove(page.stored.key());
            }
        }

        void clear() {
            leaves.clear();
            inner.clear();
        }
    }
}
