package dev.kvorum.core.leader;

import dev.kvorum.core.command.Effort;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.command.Shrinking;
import dev.kvorum.core.lane.Evicting;
import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.LeaderMessage.ShardTerm;
import dev.kvorum.core.lane.LeaderMessage.Started;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.Term;
import dev.kvorum.core.lane.state.Claim;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.memory.NodeMemory;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Growth;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The leader of one shard in one term. It runs each request in one step, on the keys that it holds in memory. */
final class Leader {
    /** A read by rank in a busy queue could need yet another page in each run, unless it takes the lock. */
    private static final int MAX_RERUNS = 16;

    /** The time that a large reply gets for its round and its way, because a timeout would now lose it. */
    private static final int LARGE_REPLY_MS = 6_000;

    final Shared shared;
    final LaneState here;
    final int shard;
    final Row row;
    final SlotRange slots;
    final Term term;
    final Claim tenure;
    final Majority majority;
    final Election election;
    final Followers followers;
    final Rounds rounds;
    final AdoptedPatches adopted;
    final HeldKeys keys;
    final Publishing publishing;
    final Confirms confirms;
    final LongRuns longRuns;
    final Listings listings;
    final Completions completions;
    final JournalRecords records;
    final KeyLocks locks;
    final Participant participant;
    final Convoys convoys;
    final Decisions decisions;
    final Closings closings;
    final ChunkLeases chunkLeases;
    boolean hasEnded;

    /** The requests that wait for the term to start, or for room in the journal. */
    private final ArrayDeque<LeaderRequest> queued = new ArrayDeque<>();

    /** The writes that wait for room for their completion records. They do not hold up those of other senders. */
    private final ArrayDeque<LeaderRequest> unrecorded = new ArrayDeque<>(0);

    /** The requests that have run, and wait for a round. */
    private final ArrayDeque<LeaderRequest> undecided = new ArrayDeque<>();

    /** The requests that have their keys, and wait for time to run. */
    private final Set<LeaderRequest> deferred = new LinkedHashSet<>();

    /** The one of them that has waited for room in the journal before. */
    private @Nullable LeaderRequest dequeued;

    private boolean isDue;

    /** See {@link Programs.Times}. */
    private long shownUpTo = Long.MAX_VALUE;

    /** When a round was last decided, or an object loaded or published. */
    long progressMs;

    Leader(Shared shared, Row row, Term term, Claim tenure) {
        this.shared = shared;
        this.here = shared.here;
        this.shard = row.shard();
        this.row = row;
        this.slots = SlotRange.of(here.ring(), shard);
        this.term = term;
        this.tenure = tenure;
        majority = new Majority(here, row);
        election = new Election(this);
        followers = new Followers(this);
        rounds = new Rounds(this);
        adopted = new AdoptedPatches(this);
        keys = new HeldKeys(this);
        publishing = new Publishing(this);
        confirms = new Confirms(this);
        longRuns = new LongRuns(this);
        listings = new Listings(this);
        completions = new Completions(this);
        records = new JournalRecords(this);
        locks = new KeyLocks(this);
        participant = new Participant(this);
        convoys = new Convoys(this);
        decisions = new Decisions(this);
        closings = new Closings(this);
        chunkLeases = new ChunkLeases(here);
    }

    void onProgress() {
        progressMs = here.nowMs();
        if (!longRuns.isEmpty()) {
            becomeDue();
        }
    }

    /** Rule 3. */
    boolean serves() {
        return rounds.decided() > 0;
    }

    boolean waitsForRoom() {
        return !queued.isEmpty() || !adopted.isEmpty() || participant.waitsForRoom() || convoys.waitsForRoom();
    }

    void onElected(Journal journal) {
        rounds.reach(journal.time());
        for (StoredObject stored : journal.objects()) {
            if (JournalRecords.isRecord(stored.key())) {
                records.adopt(stored);
            } else {
                keys.change(stored, KvObject.ABSENT);
            }
        }
        publishing.startFlushes();
        adopted.adopt(journal);
        completions.adopt(journal);
        journal.objects().stream().filter(StagedChange::isCommit).forEach(longRuns::close);
        rounds.propose();
    }

    void take(LeaderRequest job) {
        if (job.ticket != null) {
            completions.release(job.ticket.release());
        }
        if (serves()) {
            run(job);
        } else {
            checkTicket(job);
            queued.add(job);
        }
    }

    void checkTicket(LeaderRequest job) {
        if (job.ticket != null && !job.isAnswered() && !completions.admits(job.ticket)) {
            ((Leading.Forwardable) job.call).turnAway(term);
        }
    }

    /** Runs the request, or begins to load the keys that it lacks. */
    void run(LeaderRequest job) {
        checkTicket(job);
        if (job.isAnswered()) {
            keys.release(job);
            return;
        }
        if (job.call.request().operation() instanceof Operation.Participate(var message)) {
            participant.run(job, message);
            return;
        }
        if (job.keys.isEmpty() && convoys.areNeededBy(job.call.request())) {
            convoys.add(job);
            return;
        }
        if (longRuns.isClosedFor(job)) {
            return;
        }
        if (job.keys.isEmpty()) {
            job.recorder.awaitOwn();
            keys.hold(job, job.call.request().key());
        }
        if (job.missing > 0 || !keys.charge(job, 0)) {
            return;
        }
        if (job.isLong) {
            longRuns.begin(job);
        } else if (!waitsForTurn(job)) {
            runBriefly(job);
        }
    }

    /** For a long run. It changes no earlier chunk in place, because a read may name that before the run ends. */
    Programs.Times nextTimes() {
        return new Programs.Times(rounds.nextTime(), rounds.decidedTime(), here.horizons.ms(shard));
    }

    private void runBriefly(LeaderRequest job) {
        Programs.Times times =
                new Programs.Times(rounds.nextTime(), rounds.decidedTime(), here.horizons.ms(shard), shownUpTo);
        job.effort.endWhen(here.deferrals::isOverdue);
        Programs.Run run = Programs.run(job.call.request(), key -> locks.show(job, key), times, here, job.effort);
        onRunEnded(job.effort);
        if (leavesToTransactions(job, run)) {
            return;
        }
        if (job.effort.hasPassedBounds() || (run instanceof Programs.Missing && ++job.reruns > MAX_RERUNS)) {
            longRuns.add(job);
            return;
        }
        switch (run) {
            case Programs.Missing missing -> keys.load(job, missing.keys());
            case Programs.Done done when done.reply().equals(Effort.CROWDED) -> keys.crowdOut(job);
            case Programs.Done done -> onRun(job, done, times.revision());
        }
    }

    /** Returns true if the run is discarded, because it has met a lock or needs other slots. */
    private boolean leavesToTransactions(LeaderRequest job, Programs.Run run) {
        if (job.lockWaits > 0) {
            // Others wait behind its place in the queue.
            becomeDue();
        }
        Key locked = job.lockedKey == null && run instanceof Programs.Done done
                ? locks.anyLocked(done.changed().keySet())
                : job.lockedKey;
        if (locked != null) {
            locks.await(job, locked);
        } else if (convoys.areNeededBy(job.call.request(), run)) {
            convoys.add(job);
        } else {
            return false;
        }
        return true;
    }

    void onRunEnded(Effort effort) {
        if (effort.hasShownChunks()) {
            onChunksShown();
        }
    }

    void onChunksShown() {
        shownUpTo = rounds.nextTime();
    }

    private boolean waitsForTurn(LeaderRequest job) {
        if (here.deferrals.admits(job.call.request())) {
            return false;
        }
        deferred.add(job);
        Runnable resume = () -> {
            if (deferred.remove(job)) {
                run(job);
                if (job == dequeued) {
                    dequeued = null;
                    runQueued();
                }
            }
        };
        here.deferrals.defer(job.call.request(), job.call.givesUpAtMs(), resume, refusal -> {
            job.call.answer(refusal);
            resume.run();
        });
        return true;
    }

    private void onRun(LeaderRequest job, Programs.Done done, long revision) {
        if (!done.changed().isEmpty() && longRuns.blocks(job)) {
            return;
        }
        job.reply = done.reply();
        Function<Key, @Nullable KvObject> before = key -> keys.show(job, key);
        if (!needsRound(job, done)) {
            confirms.await(job);
        } else if (chunkLeases.forbid(job.call.request().key(), done.changed().keySet())) {
            job.call.answer(ChunkLeases.LEASED);
        } else if (hasDiskFor(
                job, done, () -> Shrinking.judge(job.call.request(), job.effort, done.changed(), before, null))) {
            if (!rounds.room.hasRoom()) {
                queued.add(job);
                return;
            }
            if (!completions.hasRoomFor(job, done.reply())) {
                unrecorded.add(job);
                return;
            }
            job.expired = here.audience.wantsEvents() ? ExpiryEvents.of(done, before, revision) : List.of();
            journal(job, done, _ -> KvObject.ABSENT);
        }
        keys.release(job);
    }

    /** A script that only publishes needs a completion record too, or its repetition would publish again. */
    static boolean needsRound(LeaderRequest job, Programs.Done done) {
        return !done.changed().isEmpty()
                || (job.ticket != null && !done.reply().notices().isEmpty());
    }

    /** Refuses the request if the disks or its bucket are full, unless it may use their reserve. */
    boolean hasDiskFor(LeaderRequest job, Programs.Done done, Supplier<Growth> growth) {
        ClientRequest request = job.call.request();
        if (!lacksSpace(request.key())
                || request.operation().isRead()
                || done.changed().isEmpty()) {
            return true;
        }
        Failed refusal = request.key().isHidden() ? refusalByDisks(growth.get()) : refusal(request.key(), growth.get());
        if (refusal != null) {
            job.call.answer(refusal);
        }
        return refusal == null;
    }

    boolean lacksSpace(Key inBucket) {
        return majority.lacksRoom() || here.evicting.isFull(inBucket);
    }

    /** Null if the bucket and the disks have space for such changes. */
    @Nullable
    Failed refusal(Key inBucket, Growth growth) {
        return here.evicting.admits(inBucket, growth) ? refusalByDisks(growth) : Evicting.NOTHING_TO_EVICT;
    }

    private @Nullable Failed refusalByDisks(Growth growth) {
        return !majority.lacksRoom() || here.disks.admits(growth)
                ? null
                : Failed.notApplied(
                        ErrorCode.STORAGE_FULL, "the disks of too many replicas of shard " + shard + " are full");
    }

    /** Puts the changes into the next round. {@code before} knows the former objects of keys that are not held. */
    void journal(LeaderRequest job, Programs.Done done, Function<Key, KvObject> before) {
        job.reply = done.reply();
        done.changed()
                .forEach((key, object) -> job.round = keys.change(new StoredObject(key, object), before.apply(key)));
        complete(job, done.reply());
    }

    /** Answers a request when the next round, which has its changes, is decided. */
    void complete(LeaderRequest job, ClientReply reply) {
        if (reply.heapBytes() > NodeMemory.SMALL_BYTES && here.table().has(Feature.REPLY_ROOM)) {
            job.call.prolong(LARGE_REPLY_MS);
        }
        if (job.ticket != null) {
            job.round = completions.add((Leading.Forwardable) job.call, job.ticket, reply);
        }
        job.writes = true;
        job.call.onJournaled();
        job.recorder.awaitMajority(term, job.round);
        undecided.add(job);
    }

    /** No answer leaves before all that its request has written or seen is decided (rule 8). */
    void answerWhenDecided(LeaderRequest job, Achieved achieved) {
        if (job.round <= rounds.decided()) {
            job.answer(achieved, here.audience);
        } else {
            undecided.add(job);
        }
    }

    void onDecided(Round round, Collection<Round.Change> changes, Achieved achieved) {
        onProgress();
        if (rounds.decided() == 1) {
            start(achieved);
        }
        decisions.onDecided();
        convoys.onDecided();
        queued.forEach(job -> job.refuseIfLate(here.nowMs()));
        for (int left = undecided.size(); left > 0; left--) {
            answerWhenDecided(undecided.remove(), achieved);
        }
        List<StoredObject> changed = new ArrayList<>(changes.size());
        for (Round.Change change : changes) {
            if (JournalRecords.isRecord(change.stored.key())) {
                records.onDecided(change.stored, round);
            } else {
                changed.add(change.stored);
                publishing.publish(change, round);
            }
        }
        round.staged.forEach(changed::addAll);
        round.staged = List.of();
        publishing.onDecided();
        for (Leading.Listener listener : shared.listeners) {
            listener.onDecided(shard, rounds.decidedTime(), changed);
        }
    }

    private void start(Achieved achieved) {
        here.trace(Event.TERM_STARTED, shard);
        chunkLeases.leaseAll();
        shownUpTo = rounds.decidedTime();
        announce(achieved);
        adopted.loadMore();
        for (int left = queued.size(); left > 0; left--) {
            run(queued.remove());
        }
    }

    /** Rule 14. A term that ended in its first round has announced nothing, so its news is passed on too. */
    private void announce(Achieved by) {
        for (Journal.Ancestor ancestor : election.ancestors()) {
            send(
                    Majority.ALL,
                    new Started(
                            here.nextId(), slots, term, ancestor.term(), ancestor.round(), by.replicas(), by.zones()));
        }
    }

    void send(int replicas, LeaderMessage message) {
        for (NodeId replica : majority.nodes(replicas)) {
            shared.send(replica, message);
        }
    }

    /** Sends a message to the leader of a slot. Its reply is dropped after the end of this term. */
    void ask(Key inBucket, int slot, TransactionMessage message, int timeoutMs, Consumer<ClientReply> then) {
        shared.request(inBucket.hiddenIn(slot, new byte[1]), message, timeoutMs, reply -> {
            if (!hasEnded) {
                then.accept(reply);
            }
        });
    }

    /** Asks for {@link #resume} at the end of the event loop's turn, so that its requests share their messages. */
    void becomeDue() {
        if (!isDue) {
            isDue = true;
            shared.due.add(this);
            if (shared.due.size() == 1) {
                here.emit(new ReplicationEffect.Resume(here.nextId()));
            }
        }
    }

    void resume(Map<NodeId, List<ShardTerm>> questions) {
        if (serves()) {
            // Transactions get the room first, because they hold locks in other shards.
            participant.resume();
            convoys.resume();
            runQueued();
            longRuns.resume();
            runUnrecorded();
            locks.resume();
            publishing.beginMore();
            adopted.loadMore();
            publishing.answerFlushes();
            rounds.proposeIfWanted();
            confirms.askIfWanted(questions);
        }
        isDue = false;
    }

    /** Stops at a request that has to wait for time. Otherwise all would run later, only to find the journal full. */
    private void runQueued() {
        while (dequeued == null && !queued.isEmpty() && rounds.room.hasRoom()) {
            LeaderRequest job = queued.remove();
            job.refuseIfLate(here.nowMs());
            run(job);
            dequeued = deferred.contains(job) ? job : null;
        }
    }

    private void runUnrecorded() {
        for (int left = unrecorded.size(); left > 0; left--) {
            LeaderRequest job = unrecorded.remove();
            job.refuseIfLate(here.nowMs());
            if (job.isAnswered() || completions.hasRoomFor(job, Objects.requireNonNull(job.reply))) {
                run(job);
            } else {
                unrecorded.add(job);
            }
        }
    }

    void onTick() {
        election.onTick();
        completions.onTick();
        rounds.onTick();
        keys.onTick();
        adopted.onTick();
        publishing.onTick();
        confirms.onTick();
        longRuns.onTick();
        listings.onTick();
        chunkLeases.onTick();
        records.onTick();
        locks.onTick();
        participant.onTick();
        convoys.onTick();
        decisions.onTick();
        // A request that has timed out still owes the events of the expired values that it deletes.
        undecided.removeIf(job -> job.isAnswered() && job.expired.isEmpty());
        if (!queued.isEmpty()) {
            queued.stream().filter(LeaderRequest::isAnswered).forEach(keys::release);
            queued.removeIf(LeaderRequest::isAnswered);
            becomeDue();
        }
    }

    void end(Handovers handovers) {
        hasEnded = true;
        shared.due.remove(this);
        for (LeaderRequest job : undecided) {
            if (job.writes && job.round <= rounds.sent()) {
                handovers.add(term, job);
            } else {
                job.call.routeAnew();
            }
        }
        confirms.end();
        longRuns.end();
        listings.end();
        convoys.end();
        participant.onTermEnded();
        locks.end();
        queued.forEach(job -> job.call.routeAnew());
        unrecorded.forEach(job -> job.call.routeAnew());
        deferred.forEach(job -> job.call.routeAnew());
        deferred.clear();
        keys.end();
        rounds.end();
        completions.end();
        publishing.end();
        shared.listeners.forEach(listener -> listener.onTermEnded(shard));
    }
}
