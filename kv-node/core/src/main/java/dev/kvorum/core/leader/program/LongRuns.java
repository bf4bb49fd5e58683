package dev.kvorum.core.leader.program;

import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.command.Effort;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.command.Restamp;
import dev.kvorum.core.command.Spill;
import dev.kvorum.core.command.SpilledAnswer;
import dev.kvorum.core.command.SpilledPages;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.leader.journal.Leadership;
import dev.kvorum.core.leader.journal.Retry;
import dev.kvorum.core.leader.journal.ShardJournal;
import dev.kvorum.core.leader.journal.Staging;
import dev.kvorum.core.leader.request.ChunkLeases;
import dev.kvorum.core.leader.request.LeaderRequest;
import dev.kvorum.core.leader.request.Replies;
import dev.kvorum.core.leader.request.RequestState;
import dev.kvorum.core.leader.request.Requests;
import dev.kvorum.core.leader.request.RunOffer;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Growth;
import dev.kvorum.core.request.KeyFilter;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.ReplyLimit;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The programs of one leader that are too long for its event loop (rules 22 and 23). Each runs on a worker thread while
 * it holds the lock of its slot. Writes to that slot wait, and reads go on and see the state before the program.
 */
public final class LongRuns {

    private static final int FIRST_MEMORY_BYTES = 2 << 20;
    private static final int STEP_BYTES = 1_024;

    /** Those who wait get more time only behind a run this long. A crowd of shorter runs is an overload. */
    private static final int LONG_MS = 100;

    /** Joined commands that need more memory run one by one. */
    private static final int MAX_JOINED_BYTES = 8 << 20;

    /** A request whose keys take more heap reads them on a worker thread, one at a time. */
    private static final int MAX_BRIEF_BYTES = 12 << 20;

    private static final int CATCH_UP_MS = 5_000;
    private static final int MAX_RUN_MS = 600_000;

    private static final Failed ABANDONED = Failed.notApplied(ErrorCode.TIMEOUT, "nobody waits for the reply");

    /** What a long program needs of the transactions across slots. */
    public interface AcrossSlots {

        /** Returns whether the program has its slot to itself. It takes the locks of younger attempts. */
        boolean clearSlotFor(LeaderRequest job);

        /** Takes the request over, and returns true, if its run has shown that it needs other slots. */
        boolean takeIfCrossing(LeaderRequest job, Programs.@Nullable Run run);
    }

    private record SlotOfBucket(int bucket, int slot) {

        static SlotOfBucket of(LeaderRequest job) {
            return of(job.key());
        }

        static SlotOfBucket of(Key key) {
            return new SlotOfBucket(key.baseBucket(), key.slot());
        }
    }

    private static final class Lock {
        final ArrayDeque<LeaderRequest> programs = new ArrayDeque<>();
        final ArrayDeque<LeaderRequest> others = new ArrayDeque<>();

        /** The others that were let go, and still load their keys or wait for their turn. */
        final List<LeaderRequest> released = new ArrayList<>(0);

        long releasedMs;

        @Nullable
        LeaderRequest owner;

        long sinceMs;
        long restsUntilMs;
        long memoryBytes;

        /** From the start of a run until its changes are in the journal. */
        @Nullable
        LongRun run;

        boolean hasEnded;

        @Nullable
        Commit commit;

        /** While this is set, the slot is closed to reads too. */
        @Nullable
        BooleanSupplier publication;

        boolean hasWaiting() {
            return !programs.isEmpty() || !others.isEmpty();
        }

        boolean isFree() {
            return owner == null && publication == null;
        }
    }

    private final Requests requests;
    private final Replies replies;
    private final SpilledAnswers answers;
    private final AcrossSlots transactions;
    private final ShardJournal journal;
    private final Leadership leadership;
    private final LaneState here;
    private final Listings listings;
    private final Map<SlotOfBucket, Lock> locks = new LinkedHashMap<>(0);

    private long catchUpUntilMs;

    /** When a round was last decided, or an object loaded or published. */
    private long progressMs;

    public LongRuns(
            Requests requests, Replies replies, SpilledAnswers answers, IntConsumer catchUp, AcrossSlots transactions) {
        this.requests = requests;
        this.replies = replies;
        this.answers = answers;
        this.transactions = transactions;
        this.journal = requests.journal;
        this.leadership = journal.leadership;
        this.here = leadership.here;
        this.listings = new Listings(requests, catchUp);
    }

    public boolean isEmpty() {
        return locks.isEmpty();
    }

    public void onProgress() {
        progressMs = here.nowMs();
        if (!isEmpty()) {
            leadership.becomeDue();
        }
    }

    /** Starts the request again as a long one. */
    public void add(LeaderRequest brief) {
        restart(brief, LeaderRequest.Mode.LONG);
    }

    private void restart(LeaderRequest former, LeaderRequest.Mode mode) {
        LeaderRequest job = former.restart(mode, RequestState.SLOT_LOCK);
        Lock lock = locks.computeIfAbsent(SlotOfBucket.of(job), _ -> new Lock());
        if (lock.owner != null || !lock.programs.isEmpty()) {
            job.releaseMemory();
        }
        lock.programs.add(job);
        leadership.becomeDue();
    }

    /** Returns true if the request has loaded too much, and so was started again or refused. */
    public boolean endsIfTooLarge(LeaderRequest job) {
        boolean isBrief = job.mode == LeaderRequest.Mode.BRIEF;
        if (isBrief && job.keys.loadedBytes() > MAX_BRIEF_BYTES) {
            add(job);
        } else if (job.mode == LeaderRequest.Mode.LONG && shouldSpill(job)) {
            restart(job, LeaderRequest.Mode.SPILLING);
        } else if (!isBrief && job.keys.loadedBytes() > LongRun.maxMemoryBytes(here)) {
            job.answer(tooLargeForNow());
        }
        return job.isAnswered();
    }

    /**
     * Until it has caught up, a leader loads each page through its lane, and keeps it. That is soon over unless it has
     * missed writes, so large programs wait for it, but only once in a term.
     */
    private boolean shouldSpill(LeaderRequest job) {
        if (job.keys.loadedBytes() <= here.charges.memory().spillBytes()
                || !here.table().has(Feature.SPILLING)) {
            return false;
        }
        catchUpUntilMs = catchUpUntilMs == 0 ? here.nowMs() + CATCH_UP_MS : catchUpUntilMs;
        return here.nowMs() < catchUpUntilMs
                || journal.keys.isCaughtUp(job.key().slot());
    }

    /** Returns true if the request's changes must be discarded. It then runs again when its slot is free. */
    public boolean blocks(LeaderRequest write) {
        Lock lock = locks.isEmpty() ? null : locks.get(SlotOfBucket.of(write));
        return lock != null && lock.owner != null && park(lock, write);
    }

    /** The same for any request that is about to run. */
    public boolean isClosedFor(LeaderRequest job) {
        Lock lock = locks.isEmpty() ? null : locks.get(SlotOfBucket.of(job));
        return lock != null && lock.publication != null && park(lock, job);
    }

    /** Whether an attempt of this age must wait to lock the key. An older one passes a program that is not running. */
    public boolean keepsSlotFrom(Key key, long ageMs) {
        Lock lock = locks.isEmpty() ? null : locks.get(SlotOfBucket.of(key));
        return lock != null
                && (lock.publication != null || lock.run != null || (lock.owner != null && lock.owner.ageMs() < ageMs));
    }

    /** Whether a program that runs, or a staged change that is being published, may yet change keys of the range. */
    public boolean mayChange(KeyFilter filter) {
        int bucket = filter.prefixes().getFirst().baseBucket();
        return locks.entrySet().stream()
                .filter(each -> each.getValue().run != null || each.getValue().publication != null)
                .anyMatch(
                        each -> each.getKey().bucket == bucket && filter.slots().contains(each.getKey().slot));
    }

    /** Whether a program that runs may yet change keys in the bucket of this number. */
    public boolean mayChange(int bucket) {
        return locks.entrySet().stream()
                .anyMatch(each -> each.getValue().run != null && each.getKey().bucket == Key.baseOf(bucket));
    }

    /** Whether a program or staged change in the bucket of this number has had its slot for long. */
    public boolean isLongIn(int bucket) {
        return locks.entrySet().stream()
                .filter(each -> each.getKey().bucket == Key.baseOf(bucket))
                .map(Map.Entry::getValue)
                .anyMatch(lock ->
                        (lock.run != null || lock.publication != null) && here.nowMs() - lock.sinceMs >= LONG_MS);
    }

    /** Whether rule 7 has ended for all these slots. If not, this hurries it (rule 26). */
    public boolean hasCaughtUp(Key inBucket, SlotRange slots) {
        return listings.hasCaughtUp(inBucket, slots);
    }

    private boolean park(Lock lock, LeaderRequest job) {
        if (job.equals(lock.owner)) {
            job.become(RequestState.SLOT_LOCK);
        } else {
            job.pause(RequestState.SLOT_LOCK);
            lock.others.add(job);
        }
        return true;
    }

    /** Closes the slot of a commit record that has entered the journal. */
    public void close(Key inSlot, BooleanSupplier publication) {
        locks.computeIfAbsent(SlotOfBucket.of(inSlot), _ -> new Lock()).publication = publication;
    }

    /** Hands the owner of a lock to a worker, now that the keys which it is known to lack are loaded. */
    public void begin(LeaderRequest job) {
        Lock lock = Objects.requireNonNull(locks.get(SlotOfBucket.of(job)));
        long bytes = job.keys.bytes() + lock.memoryBytes;
        job.become(RequestState.SLOT_LOCK);
        if (lock.run != null || journal.hasAdoptedPatches() || !transactions.clearSlotFor(job)) {
            return;
        }
        job.prolong();
        if (job.mode == LeaderRequest.Mode.SPILLING
                && here.nowMs() < catchUpUntilMs
                && !journal.keys.isCaughtUp(job.key().slot())) {
            // The next load of its key compares the hashes again.
            job.keys.reset();
            lock.restsUntilMs = here.nowMs() + LONG_MS;
            return;
        }
        if (!job.hold(bytes, bytes)) {
            job.crowdOut();
            return;
        }
        var width = here.table().has(Feature.LONG_PROGRAMS) ? Bounds.Width.WIDE : Bounds.Width.NARROW;
        var bounds = new Bounds(width, lock.memoryBytes, here.charges.memory().programBytes());
        var run = new LongRun(journal, job, bounds, listings.cursors, needs(job));
        run.effort.continueAfter(job.effort());
        job.become(RequestState.WORKER);
        lock.run = run;
        lock.hasEnded = false;
        here.trace(Event.LONG_RUN, leadership.shard);
        leadership.lane.onWorker(run, () -> onEnded(lock, job, run));
    }

    private EnumSet<LongRun.Need> needs(LeaderRequest job) {
        EnumSet<LongRun.Need> needs = EnumSet.noneOf(LongRun.Need.class);
        if (journal.keys.isCaughtUp(job.key().slot())) {
            needs.add(LongRun.Need.READ_STORE);
            if (here.table().has(Feature.SPILLING)
                    && here.table().has(Feature.LONG_PROGRAMS)
                    && !job.request().isJoinedWrite()) {
                needs.add(LongRun.Need.SPILL);
            }
        }
        if (here.audience.wantsEvents()) {
            needs.add(LongRun.Need.FIND_EXPIRED);
        }
        if (journal.lacksSpace(job.key())) {
            needs.add(LongRun.Need.JUDGE_SHRINKING);
        }
        return needs;
    }

    private void onEnded(Lock lock, LeaderRequest job, LongRun run) {
        if (lock.run != run) {
            run.spill.close();
            return;
        }
        lock.hasEnded = true;
        job.become(RequestState.OFFERING);
        leadership.becomeDue();
        if (run.isKilled) {
            // It may have ended for lack of a key or of memory just then, and must not run again.
            job.answer(LongRun.KILLED);
        } else if (job.isAnswered() || !transactions.takeIfCrossing(job, run.result)) {
            provideWhatItLacked(lock, job, run);
        }
    }

    private void provideWhatItLacked(Lock lock, LeaderRequest job, LongRun run) {
        if (run.lacksStore && !job.isAnswered()) {
            listings.awaitCatchUp(job);
        } else if (run.result instanceof Programs.Missing(List<Key> missing)) {
            lock.run = null;
            job.keep(run.effort);
            requests.load(job, missing);
        } else if (run.renewedBytes > Programs.MAX_RENEWED_BYTES
                && job.request().isJoinedWrite()) {
            // Together they would be staged with their values.
            job.answer(ReplyLimit.TOO_LARGE_TO_JOIN);
        } else if (run.effort.lacksMemory() && job.request().isJoinedWrite() && run.memoryBytes >= MAX_JOINED_BYTES) {
            job.answer(ReplyLimit.TOO_LARGE_TO_JOIN);
        } else if (run.effort.lacksMemory() && run.memoryBytes < LongRun.maxMemoryBytes(here)) {
            lock.run = null;
            job.become(RequestState.SLOT_LOCK);
            lock.memoryBytes = Math.min(LongRun.maxMemoryBytes(here), Math.max(4 * run.memoryBytes, run.wantedBytes));
        }
    }

    /** Until rule 7 has ended for the slot, a run keeps all that it reads in memory. */
    private Failed tooLargeForNow() {
        return !here.table().has(Feature.SPILLING)
                ? tooLarge()
                : Failed.notApplied(
                        ErrorCode.OVERLOADED,
                        "the leader of shard " + leadership.shard
                                + " must catch up before it can run so large a command");
    }

    private Failed tooLarge() {
        return Failed.notApplied(
                ErrorCode.VALUE_TOO_LARGE,
                "a command or transaction may take at most " + LongRun.maxMemoryBytes(here)
                        + " bytes of this node's memory: use smaller ranges or a scan, or give the nodes more memory");
    }

    /** The agreed hashes may have included an object that the disk has refused, so what was read is in doubt. */
    public void onStoreFailed() {
        for (Lock lock : locks.values()) {
            if (lock.run != null && (lock.commit == null || !lock.commit.isStaging())) {
                abandonRun(lock);
                Objects.requireNonNull(lock.owner).become(RequestState.SLOT_LOCK);
            }
        }
    }

    /** The files of a run that has not ended are closed when it does. */
    private void abandonRun(Lock lock) {
        if (lock.run != null) {
            lock.run.effort.interrupt(ABANDONED);
            if (lock.hasEnded) {
                lock.run.spill.close();
            }
        }
        lock.run = null;
        lock.commit = null;
    }

    public void resume() {
        for (var slot : locks.isEmpty() ? List.<SlotOfBucket>of() : List.copyOf(locks.keySet())) {
            Lock lock = Objects.requireNonNull(locks.get(slot));
            if (lock.publication != null && lock.publication.getAsBoolean()) {
                lock.publication = null;
            }
            boolean isWanted = lock.publication == null;
            while (isWanted) {
                advance(lock);
                isWanted = lock.isFree() && lock.released.isEmpty() && lock.hasWaiting();
            }
            if (lock.isFree() && !lock.hasWaiting()) {
                locks.remove(slot);
            }
        }
    }

    private void advance(Lock lock) {
        LeaderRequest owner = lock.owner == null ? pass(lock) : lock.owner;
        if (owner == null) {
            return;
        }
        owner.checkTicket();
        owner.checkClient();
        boolean isDone = lock.run != null && lock.hasEnded && !owner.isAnswered() && commit(lock, owner, lock.run);
        if (!isDone && lock.run == null && !owner.keys.isLoading() && here.nowMs() >= lock.restsUntilMs) {
            requests.run(owner);
        }
        if (isDone || owner.isAnswered()) {
            if (!isDone && lock.commit != null) {
                lock.commit.abandon();
            }
            abandonRun(lock);
            lock.owner = null;
            owner.endIfAnswered();
        }
    }

    /** The writes that have waited go first, so that a crowd of long programs cannot starve them. */
    private @Nullable LeaderRequest pass(Lock lock) {
        while (!lock.others.isEmpty()) {
            lock.released.add(lock.others.remove());
            lock.releasedMs = here.nowMs();
            requests.run(lock.released.getLast());
        }
        lock.released.removeIf(job -> job.hasRun() || job.isAnswered() || here.nowMs() - lock.releasedMs >= LONG_MS);
        if (!lock.released.isEmpty()) {
            return null;
        }
        LeaderRequest next = lock.programs.poll();
        if (next != null) {
            Operation operation = next.operation();
            long guess = 2 * operation.sizeBytes() + (long) STEP_BYTES * operation.weight();
            next.refuseIfLate();
            lock.memoryBytes =
                    Math.clamp(Math.max(guess, next.wantedBytes()), FIRST_MEMORY_BYTES, LongRun.maxMemoryBytes(here));
            lock.sinceMs = here.nowMs();
            lock.owner = next;
        }
        return next;
    }

    /** Returns false if the changes must wait for room, or if the program must run again. */
    private boolean commit(Lock lock, LeaderRequest job, LongRun run) {
        if (lock.commit == null) {
            lock.commit = new Commit(job, run);
        }
        if (lock.commit.mustRunAgain()) {
            abandonRun(lock);
            return false;
        }
        return lock.commit.goOn();
    }

    public void onTick() {
        for (Lock lock : locks.values()) {
            boolean isLong = !lock.isFree() && here.nowMs() - lock.sinceMs >= LONG_MS;
            if (lock.owner != null && mayGoOn(lock)) {
                lock.owner.prolongUpTo(MAX_RUN_MS);
            }
            for (ArrayDeque<LeaderRequest> waiting : List.of(lock.others, lock.programs)) {
                for (LeaderRequest job : waiting) {
                    if (isLong && mayGoOn(lock)) {
                        job.onBehindLong();
                    }
                    job.refuseIfLate();
                }
                waiting.removeIf(LeaderRequest::isAnswered);
            }
            leadership.becomeDue();
        }
        listings.onTick(this::add);
    }

    /** Whether the owner waits for a worker, or for replicas that make progress. */
    private boolean mayGoOn(Lock lock) {
        return (lock.run != null && !lock.hasEnded)
                || (lock.commit != null && lock.commit.waitsForWorker())
                || here.nowMs() - progressMs < LeaderRequest.LEAST_LEFT_MS;
    }

    public void end() {
        locks.values().forEach(this::abandonRun);
        locks.clear();
    }

    /** Takes the result of a run to the journal, through {@link Staging} if it is large (rules 23 and 24). */
    private final class Commit extends RunOffer {

        /** A larger change is staged. Each election would carry it in one piece, and might cause the next one. */
        private static final int MAX_JOURNAL_BYTES = 1 << 20;

        /** The same for the whole pages of a change whose patches are small. */
        private static final int MAX_HELD_BYTES = 8 << 20;

        private final ClientRequest request;
        private final LongRun run;
        private @Nullable Staging staging;

        Commit(LeaderRequest job, LongRun run) {
            super(job, (Programs.Done) Objects.requireNonNull(run.result));
            this.request = job.request();
            this.run = run;
        }

        boolean isStaging() {
            return staging != null;
        }

        boolean waitsForWorker() {
            return staging != null && staging.isCutting();
        }

        boolean mustRunAgain() {
            return staging == null
                    && (mayHaveMissedAWatch()
                            || (journal.lacksSpace(request.key())
                                    && !done.changed().isEmpty()
                                    && !run.has(LongRun.Need.JUDGE_SHRINKING)));
        }

        /** A watched key may have been written, deleted and removed since the run has noted the horizon. */
        private boolean mayHaveMissedAWatch() {
            return here.horizons.ms(leadership.shard) != run.times.horizonMs()
                    && request.operation() instanceof Operation.Program program
                    && !program.watched().isEmpty();
        }

        /** Returns false if the changes must wait for room, or if the request has been refused. */
        boolean goOn() {
            if (here.table().isDeleted(request.key())) {
                job.answer(Failed.deleted(here.table().settings(request.key())));
                return false;
            }
            if (!needsRound(job, done)) {
                keepReply();
                job.onRun(done.reply().equals(Effort.CROWDED) ? refusal() : done.reply(), List.of());
                replies.afterConfirmation(job);
                return true;
            }
            ShardJournal.Result result = journal.offer(this);
            if (result instanceof ShardJournal.Refused(Failed why)) {
                job.answer(why);
            }
            return result instanceof ShardJournal.Accepted;
        }

        private Failed refusal() {
            return run.has(LongRun.Need.READ_STORE) ? tooLarge() : tooLargeForNow();
        }

        /** Keeps what the client needs to read the reply: time, the scratch file, the chunks and the cursors. */
        private void keepReply() {
            job.prolong(LeaderRequest.LEAST_LEFT_MS
                    + 2 * Retry.carryingMs(done.reply().heapBytes()));
            SpilledAnswer spilled = run.spill.takeAnswer();
            if (spilled != null) {
                answers.keep(spilled);
            }
            if (run.effort.hasShownChunks()) {
                replies.chunks.onShown();
            }
            if (run.effort.hasShownChunks() && job.prolongedMs() > ChunkLeases.LEASE_MS) {
                // The minute for which its orphaned chunks stay has begun with the run.
                replies.chunks.leaseAll();
            }
            if (run.listed != null) {
                listings.onListed(job, run.listed);
            }
        }

        @Override
        protected Growth judge() {
            return run.growth;
        }

        /** Returns true once the commit record can follow, or if the change needs none. */
        @Override
        public boolean makeReady() {
            SpilledPages spilled = run.spill.pages();
            long leftOutBytes = Math.min(run.renewedBytes, Programs.MAX_RENEWED_BYTES);
            boolean isLarge = run.journalBytes - leftOutBytes > MAX_JOURNAL_BYTES
                    || run.heldBytes - leftOutBytes > MAX_HELD_BYTES
                    || !spilled.isEmpty();
            if (staging == null && isLarge && run.effort.isWide()) {
                staging = journal.stage(
                        new Staging.Source(request.key(), done.changed(), spilled, Programs.receiptKey(request)));
            }
            if (staging != null && staging.hasFailed()) {
                job.answer(Spill.DAMAGED);
            }
            return staging == null || (staging.goOn() && staging.isAnchorPublished());
        }

        /** The receipt holds the reply, whose revision is known only now, so it is never staged. */
        @Override
        public void write() {
            keepReply();
            leadership.clock.reach(run.highestRevision);
            var restamp = new Restamp(run.times.revision(), leadership.clock.nextTime());
            if (staging == null) {
                replies.commit(job, restamp.of(request, done), run.expired, run::before);
                return;
            }
            Key receipt = Programs.receiptKey(request);
            Programs.Done small = restamp.of(
                    request,
                    done,
                    receipt != null && done.changed().containsKey(receipt) ? List.of(receipt) : List.of());
            StoredObject commit = staging.commitAt(restamp.to());
            small.changed().put(commit.key(), commit.object());
            replies.commit(job, small, run.expired, run::before);
            journal.commitStaged(
                    commit,
                    done.changed().entrySet().stream()
                            .filter(each -> !each.getKey().isHidden())
                            .map(each -> new StoredObject(each.getKey(), Restamp.at(restamp.to(), each.getValue())))
                            .toList());
        }

        /** Deletes what has been staged. */
        void abandon() {
            if (staging != null) {
                staging.abandon();
            }
        }
    }
}
