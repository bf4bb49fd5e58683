package dev.kvorum.core.leader;

import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.ReplyLimit;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The programs of one leader that are too long for its event loop (rules 22 and 23). Each runs on a worker thread while
 * it holds the lock of its slot. Writes to that slot wait, and reads go on and see the state before the program.
 */
final class LongRuns {

    private static final int FIRST_MEMORY_BYTES = 2 << 20;
    private static final int STEP_BYTES = 1_024;

    /** Every node can run what the narrow limits allow. */
    static final long LEAST_NODE_BYTES = 48 << 20;

    /** Those who wait get more time only behind a run this long. A crowd of shorter runs is an overload. */
    private static final int LONG_MS = 100;

    static final int LEAST_LEFT_MS = 1_500;
    /** Joined commands that need more memory run one by one. */
    private static final int MAX_JOINED_BYTES = 8 << 20;

    private static final int CATCH_UP_MS = 5_000;
    private static final int MEMORY_WAIT_MS = 4_000;
    static final int MAX_WAIT_MS = 15_000;
    private static final int MAX_RUN_MS = 600_000;

    private static final Failed ABANDONED = Failed.notApplied(ErrorCode.TIMEOUT, "nobody waits for the reply");

    private record SlotOfBucket(int bucket, int slot) {

        static SlotOfBucket of(LeaderRequest job) {
            return of(job.call.request().key());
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
        LongCommit commit;

        /** While this is set, the slot is closed to reads too. */
        @Nullable
        StagedPublication publication;

        boolean hasWaiting() {
            return !programs.isEmpty() || !others.isEmpty();
        }

        boolean isFree() {
            return owner == null && publication == null;
        }
    }

    private final Leader leader;
    private final LaneState here;
    private final Map<SlotOfBucket, Lock> locks = new LinkedHashMap<>(0);

    private long catchUpUntilMs;

    LongRuns(Leader leader) {
        this.leader = leader;
        this.here = leader.here;
    }

    boolean isEmpty() {
        return locks.isEmpty();
    }

    /** Starts the request again as a long one. Its loads may still be under way, so it becomes another request. */
    LeaderRequest add(LeaderRequest brief) {
        leader.keys.release(brief);
        LeaderRequest job = brief.asLong();
        Lock lock = locks.computeIfAbsent(SlotOfBucket.of(job), _ -> new Lock());
        if (lock.owner != null || !lock.programs.isEmpty()) {
            job.call.releaseMemory();
        }
        lock.programs.add(job);
        leader.becomeDue();
        return job;
    }

    /**
     * Until it has caught up, a leader loads each page through its lane, and keeps it. That is soon over unless it has
     * missed writes, so large programs wait for it, but only once in a term.
     */
    boolean restartsToSpill(LeaderRequest job) {
        if (job.awaitsSpill
                || job.keys.size() <= 1
                || job.loadedBytes <= here.charges.memory().spillBytes()
                || !here.table().has(Feature.SPILLING)) {
            return false;
        }
        catchUpUntilMs = catchUpUntilMs == 0 ? here.nowMs() + CATCH_UP_MS : catchUpUntilMs;
        boolean restarts = here.nowMs() < catchUpUntilMs
                || leader.keys.isCaughtUp(job.call.request().key().slot());
        if (restarts) {
            add(job).awaitsSpill = true;
        }
        return restarts;
    }

    /** Returns true if the request's changes must be discarded. It then runs again when its slot is free. */
    boolean blocks(LeaderRequest write) {
        Lock lock = locks.isEmpty() ? null : locks.get(SlotOfBucket.of(write));
        return lock != null && lock.owner != null && park(lock, write);
    }

    /** The same for any request that is about to run. */
    boolean isClosedFor(LeaderRequest job) {
        Lock lock = locks.isEmpty() ? null : locks.get(SlotOfBucket.of(job));
        return lock != null && lock.publication != null && (job.equals(lock.owner) || park(lock, job));
    }

    /** Whether an attempt of this age must wait to lock the key. An older one passes a program that is not running. */
    boolean keepsSlotFrom(Key key, long ageMs) {
        Lock lock = locks.isEmpty() ? null : locks.get(SlotOfBucket.of(key));
        return lock != null
                && (lock.publication != null
                        || lock.run != null
                        || (lock.owner != null && lock.owner.ageMs(here) < ageMs));
    }

    private boolean park(Lock lock, LeaderRequest job) {
        leader.keys.release(job);
        job.pause();
        lock.others.add(job);
        return true;
    }

    /** Closes the slot of a commit record that has entered the journal. */
    void close(StoredObject commit) {
        Lock lock = locks.computeIfAbsent(SlotOfBucket.of(commit.key()), _ -> new Lock());
        lock.publication = new StagedPublication(leader, commit);
    }

    void onPublishable(StoredObject commit, Round round) {
        Lock lock = Objects.requireNonNull(locks.get(SlotOfBucket.of(commit.key())));
        Objects.requireNonNull(lock.publication).begin(round);
        leader.becomeDue();
    }

    /** Whether the stores hold a part of a staged change, or will at any moment. */
    boolean isPublishing() {
        return !locks.isEmpty()
                && locks.values().stream().anyMatch(lock -> lock.publication != null && lock.publication.hasBegun());
    }

    /** Hands the owner of a lock to a worker, now that the keys which it is known to lack are loaded. */
    void begin(LeaderRequest job) {
        Lock lock = Objects.requireNonNull(locks.get(SlotOfBucket.of(job)));
        long bytes = job.keyBytes() + lock.memoryBytes;
        if (lock.run != null || !leader.adopted.isEmpty() || !leader.locks.clearSlotFor(job)) {
            return;
        }
        job.call.prolong(LEAST_LEFT_MS);
        if (job.awaitsSpill
                && here.nowMs() < catchUpUntilMs
                && !leader.keys.isCaughtUp(job.call.request().key().slot())) {
            // The next load of its key compares the hashes again.
            leader.keys.release(job);
            job.loadedBytes = 0;
            lock.restsUntilMs = here.nowMs() + LONG_MS;
            return;
        }
        if (!job.call.hold(bytes, bytes)) {
            leader.keys.crowdOut(job);
            return;
        }
        var width = here.table().has(Feature.LONG_PROGRAMS) ? Bounds.Width.WIDE : Bounds.Width.NARROW;
        var bounds = new Bounds(width, lock.memoryBytes, here.charges.memory().programBytes());
        var run = new LongRun(leader, job.call.request(), bounds, leader.keys.showSlot(job), needs(job));
        run.effort.continueAfter(job.effort);
        lock.run = run;
        lock.hasEnded = false;
        here.trace(Event.LONG_RUN, leader.shard);
        leader.shared.onWorker(run, () -> onEnded(lock, job, run));
    }

    private EnumSet<LongRun.Need> needs(LeaderRequest job) {
        EnumSet<LongRun.Need> needs = EnumSet.noneOf(LongRun.Need.class);
        if (leader.keys.isCaughtUp(job.call.request().key().slot())) {
            needs.add(LongRun.Need.READ_STORE);
            if (here.table().has(Feature.SPILLING)
                    && here.table().has(Feature.LONG_PROGRAMS)
                    && !job.call.request().isJoinedWrite()) {
                needs.add(LongRun.Need.SPILL);
            }
        }
        if (here.audience.wantsEvents()) {
            needs.add(LongRun.Need.FIND_EXPIRED);
        }
        if (leader.lacksSpace(job.call.request().key())) {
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
        leader.becomeDue();
        if (run.isKilled) {
            // It may have ended for lack of a key or of memory just then, and must not run again.
            job.call.answer(LongRun.KILLED);
        } else if (leader.convoys.areNeededBy(job.call.request(), run.result) && !job.isAnswered()) {
            leader.convoys.add(job);
        } else if (run.lacksStore && !job.isAnswered()) {
            leader.listings.awaitCatchUp(job.asLong());
        } else if (run.result instanceof Programs.Missing(List<Key> missing)) {
            lock.run = null;
            job.effort = run.effort;
            leader.keys.load(job, missing);
        } else if (run.effort.lacksMemory()
                && job.call.request().isJoinedWrite()
                && run.memoryBytes >= MAX_JOINED_BYTES) {
            job.call.answer(ReplyLimit.TOO_LARGE_TO_JOIN);
        } else if (run.effort.lacksMemory() && run.memoryBytes < maxMemoryBytes()) {
            lock.run = null;
            lock.memoryBytes = Math.min(maxMemoryBytes(), Math.max(4 * run.memoryBytes, run.wantedBytes));
        }
    }

    /**
     * Memory and links stay full for seconds after a large change, while the slowest replica takes it. A client that
     * sends one such write after another is no overload.
     */
    static void allowWaitForMemory(LeaderRequest job) {
        if (!job.call.request().operation().onlyReads() && job.call.prolongedMs() < MAX_WAIT_MS) {
            job.call.prolong(MEMORY_WAIT_MS);
        }
    }

    long maxMemoryBytes() {
        return Math.max(LEAST_NODE_BYTES, here.charges.memory().programBytes());
    }

    /** Until rule 7 has ended for the slot, a run keeps all that it reads in memory. */
    Failed tooLargeForNow() {
        return !here.table().has(Feature.SPILLING)
                ? tooLarge()
                : Failed.notApplied(
                        ErrorCode.OVERLOADED,
                        "the leader of shard " + leader.shard + " must catch up before it can run so large a command");
    }

    Failed tooLarge() {
        return Failed.notApplied(
                ErrorCode.VALUE_TOO_LARGE,
                "a command or transaction may take at most " + maxMemoryBytes()
                        + " bytes of this node's memory: use smaller ranges or a scan, or give the nodes more memory");
    }

    /** The agreed hashes may have included an object that the disk has refused, so what was read is in doubt. */
    void onStoreFailed() {
        locks.values().stream()
                .filter(lock -> lock.commit == null || !lock.commit.isStaging())
                .forEach(this::abandonRun);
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

    void resume() {
        for (var slot : locks.isEmpty() ? List.<SlotOfBucket>of() : List.copyOf(locks.keySet())) {
            Lock lock = Objects.requireNonNull(locks.get(slot));
            if (lock.publication != null && lock.publication.goOn()) {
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
        leader.checkTicket(owner);
        boolean isDone = lock.run != null && lock.hasEnded && !owner.isAnswered() && commit(lock, owner, lock.run);
        if (!isDone && lock.run == null && owner.missing == 0 && here.nowMs() >= lock.restsUntilMs) {
            leader.run(owner);
        }
        if (isDone || owner.isAnswered()) {
            if (!isDone && lock.commit != null) {
                lock.commit.abandon();
            }
            abandonRun(lock);
            lock.owner = null;
            leader.keys.release(owner);
        }
    }

    /** The writes that have waited go first, so that a crowd of long programs cannot starve them. */
    private @Nullable LeaderRequest pass(Lock lock) {
        while (!lock.others.isEmpty()) {
            lock.released.add(lock.others.remove());
            lock.releasedMs = here.nowMs();
            leader.run(lock.released.getLast());
        }
        lock.released.removeIf(
                job -> job.reply != null || job.isAnswered() || here.nowMs() - lock.releasedMs >= LONG_MS);
        if (!lock.released.isEmpty()) {
            return null;
        }
        LeaderRequest next = lock.programs.poll();
        if (next != null) {
            Operation operation = next.call.request().operation();
            long guess = 2 * operation.sizeBytes() + (long) STEP_BYTES * operation.weight();
            next.refuseIfLate(here.nowMs());
            lock.memoryBytes =
                    Math.clamp(Math.max(guess, next.call.wantedBytes()), FIRST_MEMORY_BYTES, maxMemoryBytes());
            lock.sinceMs = here.nowMs();
            lock.owner = next;
        }
        return next;
    }

    /** Returns false if the changes must wait for room, or if the program must run again. */
    private boolean commit(Lock lock, LeaderRequest job, LongRun run) {
        if (lock.commit == null) {
            lock.commit = new LongCommit(leader, job, run);
        }
        if (lock.commit.mustRunAgain()) {
            abandonRun(lock);
            return false;
        }
        return lock.commit.goOn();
    }

    void onTick() {
        for (Lock lock : locks.values()) {
            boolean isLong = !lock.isFree() && here.nowMs() - lock.sinceMs >= LONG_MS;
            if (lock.owner != null && lock.owner.call.prolongedMs() < MAX_RUN_MS && mayGoOn(lock)) {
                lock.owner.call.prolong(LEAST_LEFT_MS);
            }
            for (ArrayDeque<LeaderRequest> waiting : List.of(lock.others, lock.programs)) {
                for (LeaderRequest job : waiting) {
                    if (isLong && mayGoOn(lock) && job.call.prolongedMs() < MAX_WAIT_MS) {
                        job.call.prolong(LEAST_LEFT_MS);
                    }
                    job.refuseIfLate(here.nowMs());
                }
                waiting.removeIf(LeaderRequest::isAnswered);
            }
            leader.becomeDue();
        }
    }

    /** Whether the owner waits for a worker, or for replicas that make progress. */
    private boolean mayGoOn(Lock lock) {
        return (lock.run != null && !lock.hasEnded)
                || (lock.commit != null && lock.commit.waitsForWorker())
                || here.nowMs() - leader.progressMs < LEAST_LEFT_MS;
    }

    void end() {
        for (Lock lock : locks.values()) {
            abandonRun(lock);
            if (lock.publication != null) {
                lock.publication.end();
            }
            if (lock.owner != null) {
                lock.owner.call.routeAnew();
            }
            lock.others.forEach(job -> job.call.routeAnew());
            lock.programs.forEach(job -> job.call.routeAnew());
        }
        locks.clear();
    }
}
