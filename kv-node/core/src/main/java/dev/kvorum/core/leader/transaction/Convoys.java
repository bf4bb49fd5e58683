package dev.kvorum.core.leader.transaction;

import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.command.Effort;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.leader.journal.Leadership;
import dev.kvorum.core.leader.journal.ShardJournal;
import dev.kvorum.core.leader.program.LongRun;
import dev.kvorum.core.leader.request.LeaderRequest;
import dev.kvorum.core.leader.request.RequestState;
import dev.kvorum.core.request.AttemptId;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.WholeCommand;
import dev.kvorum.core.ring.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The requests across slots that one leader coordinates. Writes that were routed to the same key would only wait for
 * each other's locks, so they queue here, and those that have waited go together as one {@link Convoy}. So do reads
 * that name no key, because they mostly list keys, which takes a request to every shard.
 */
final class Convoys {

    private static final int MAX_REQUESTS = 64;
    private static final int MAX_WEIGHT = 2_000;
    private static final int MAX_BYTES = 4 << 20;
    private static final byte[] READS = {};

    /** @param goesAlone whether it must not share a convoy that it heads */
    private record Queued(LeaderRequest job, long sinceMs, boolean goesAlone) {}

    private record Committed(Convoy convoy, long round) {}

    /** The attempts that have neither committed nor given up. */
    final Map<AttemptId, Convoy> running = new HashMap<>(0);

    private final Coordination coordination;
    private final LaneTransactions lane;
    private final ShardJournal journal;
    private final Leadership leadership;
    private final LaneState here;

    /** By {@link #queueOf}. Has each queue whose convoy is under way. */
    private final Map<Key, ArrayDeque<Queued>> queues = new LinkedHashMap<>(0);

    private final Set<Convoy> active = new LinkedHashSet<>(0);
    private final ArrayDeque<Committed> committed = new ArrayDeque<>(0);
    private final ArrayDeque<Runnable> waitingForRoom = new ArrayDeque<>(0);

    /** The queues whose next convoy can begin. */
    private final ArrayDeque<Key> free = new ArrayDeque<>(0);

    Convoys(Coordination coordination) {
        this.coordination = coordination;
        this.lane = coordination.lane();
        this.journal = coordination.journal();
        this.leadership = journal.leadership;
        this.here = leadership.here;
    }

    int size() {
        return active.size() + queues.size();
    }

    boolean waitsForRoom() {
        return !waitingForRoom.isEmpty();
    }

    /** Takes the request over, so that it waits nowhere else. */
    void add(LeaderRequest former) {
        LeaderRequest job = former.restart(LeaderRequest.Mode.LONG, RequestState.CONVOY);
        ClientRequest request = job.request();
        // Its age counts from now, and not from the end of its wait in the queue.
        job.ageMs();
        var queued = new Queued(job, here.nowMs(), false);
        lane.counts.crossing++;
        Failed refusal = request.operation().weight() <= Bounds.BRIEF.steps()
                ? null
                : Programs.refusalAcrossSlots(request.key(), request.operation(), Bounds.WIDEST);
        Key queue = queueOf(job);
        if (refusal != null) {
            job.answer(refusal);
        } else if (request.operation().onlyReads() && namesKeys(request.operation())) {
            beginAlone(job);
        } else if (queues.containsKey(queue)) {
            job.releaseMemory();
            queues.get(queue).add(queued);
        } else {
            queues.put(queue, new ArrayDeque<>(List.of(queued)));
            beginNext(queue);
        }
    }

    private static Key queueOf(LeaderRequest job) {
        if (WholeCommand.of(job.operation()) != null) {
            return job.key().hidden(job.key().bytes());
        }
        return job.operation().onlyReads() ? job.key().hidden(READS) : job.key();
    }

    private static boolean namesKeys(Operation operation) {
        return operation instanceof Operation.Program program
                ? !program.watched().isEmpty() || program.steps().stream().anyMatch(step -> namesKeys(step.operation()))
                : !(operation instanceof Operation.Call call && call.keys().isEmpty());
    }

    private void beginNext(Key name) {
        ArrayDeque<Queued> queue = Objects.requireNonNull(queues.get(name));
        List<LeaderRequest> members = new ArrayList<>();
        boolean goesAlone = !queue.isEmpty() && queue.element().goesAlone;
        long weight = 0;
        long bytes = 0;
        while (!queue.isEmpty() && members.size() < MAX_REQUESTS) {
            LeaderRequest next = queue.element().job;
            weight += next.operation().weight();
            bytes += next.operation().sizeBytes();
            if (!members.isEmpty() && (weight > MAX_WEIGHT || bytes > MAX_BYTES || goesAlone)) {
                break;
            }
            members.add(next);
            next.recorder.onLockWait(here.nowMs() - queue.remove().sinceMs);
        }
        if (members.isEmpty()) {
            queues.remove(name);
        } else {
            begin(new Convoy(members, true));
        }
    }

    private void beginAlone(LeaderRequest job) {
        begin(new Convoy(new ArrayList<>(List.of(job)), false));
    }

    private void begin(Convoy convoy) {
        active.add(convoy);
        lane.counts.convoys++;
        convoy.begin();
    }

    /** Lets the members try one by one, so that a limit fails only the request that passes it. */
    private void split(Convoy convoy) {
        for (LeaderRequest job : convoy.members.reversed()) {
            job.releaseMemory();
            Objects.requireNonNull(queues.get(convoy.queue)).addFirst(new Queued(job, here.nowMs(), true));
        }
        convoy.end();
    }

    /** Lets each member go on by itself, beside the queue. */
    private void stepAside(Convoy convoy) {
        convoy.end();
        convoy.members.forEach(this::beginAlone);
    }

    void onDecided() {
        while (!committed.isEmpty() && committed.element().round <= journal.decided()) {
            committed.remove().convoy.end();
        }
    }

    void resume() {
        for (int left = waitingForRoom.size(); left > 0; left--) {
            waitingForRoom.remove().run();
        }
        while (!free.isEmpty()) {
            beginNext(free.remove());
        }
    }

    void onTick() {
        if (size() == 0) {
            return;
        }
        Set<Key> slow = new HashSet<>(0);
        for (Convoy convoy : List.copyOf(active)) {
            if (convoy.needsTime()) {
                slow.add(convoy.queue);
            }
            convoy.onTick();
        }
        queues.forEach((name, queue) -> {
            queue.forEach(queued -> waitInQueue(queued.job, slow.contains(name)));
            queue.removeIf(queued -> queued.job.isAnswered());
        });
        if (!free.isEmpty() || waitsForRoom()) {
            leadership.becomeDue();
        }
    }

    /** A request that ran out of time in its convoy would make all others begin again, so it gives up earlier. */
    private void waitInQueue(LeaderRequest job, boolean isBehindLong) {
        if (isBehindLong) {
            job.onBehindLong();
        }
        job.refuseNearDeadline(job.request().timeoutMs() / 8, Convoy.TOO_MANY);
    }

    void end() {
        active.forEach(Convoy::onTermEnded);
    }

    /**
     * Requests across slots that share their locks and their commit. It makes one {@link Attempt} after another, and
     * keeps what they have in common: the age, the deadlines, and the memory, which the first member pays for.
     */
    final class Convoy implements ConvoyMemory.Holder, WholeAttempt.Owner {

        /** A run on the event loop may keep so much. */
        private static final int BRIEF_BYTES = 2 << 20;

        private static final int STEP_BYTES = 1_024;
        private static final int PAUSE_MS = 10;
        private static final int MAX_PAUSE_MS = 100;

        /** A long convoy gets more time for so long after its last progress, and for so many attempts. */
        static final int LONG_STEP_MS = 10_000;

        private static final int MAX_LONG_ATTEMPTS = 16;
        private static final int MAX_LONG_MS = 60_000;
        private static final int BEHIND_LONG_MS = 1_000;

        private static final Failed SLOW_SHARDS = Failed.notApplied(
                ErrorCode.OVERLOADED,
                "the shards of a request across slots did not answer in time: look for a busy or slow node");

        static final Failed TOO_MANY = Failed.notApplied(
                ErrorCode.OVERLOADED,
                "the request waited too long behind other requests across slots: send fewer at once");

        final List<LeaderRequest> members;
        final Key first;
        final Key queue;
        final long ageMs;

        /** Whether the further requests of its queue wait for it. */
        final boolean headsQueue;

        /** False once a read has found an expired value, which it must delete. */
        boolean sharesLocks;

        /** False once guessed answers may have led an attempt past its limits. */
        boolean mayGuessAnswers = true;

        /** False once a script has needed a string that the other steps only renew. */
        boolean mayWithhold = true;

        Bounds bounds = Bounds.BRIEF;
        long runBytes = BRIEF_BYTES;

        /** What the members are told if their time runs out. */
        Failed obstacle = SLOW_SHARDS;

        private @Nullable Try attempt;
        private int attempts;
        private long beginsAtMs;

        /** The most that an attempt has locked, also before a wait for memory. The next reserves as much. */
        private long lockedBytes;

        private long longUntilMs = Long.MIN_VALUE;
        private long behindLongUntilMs = Long.MIN_VALUE;

        Convoy(List<LeaderRequest> members, boolean headsQueue) {
            this.members = members;
            this.first = members.getFirst().key();
            this.queue = queueOf(members.getFirst());
            this.headsQueue = headsQueue;
            this.lockedBytes = members.getFirst().wantedBytes();
            this.ageMs = members.getFirst().ageMs();
            this.sharesLocks = members.getFirst().operation().onlyReads();
        }

        @Override
        public boolean needsTime() {
            return here.nowMs() < Math.max(longUntilMs, behindLongUntilMs);
        }

        void onLongProgress() {
            longUntilMs = attempts <= MAX_LONG_ATTEMPTS ? here.nowMs() + LONG_STEP_MS : Long.MIN_VALUE;
        }

        void onBehindLong() {
            behindLongUntilMs = here.nowMs() + BEHIND_LONG_MS;
        }

        /** Rule T11. */
        void begin() {
            members.removeIf(LeaderRequest::isAnswered);
            if (members.isEmpty()) {
                end();
            } else if (!sharesLocks && coordination.participant().isClosed()) {
                obstacle = Participant.CLOSED;
            } else if (!lane.convoyMemory.hold(this, lockedBytes)) {
                obstacle = TOO_MANY;
                members.forEach(LeaderRequest::releaseMemory);
                if (lane.convoyMemory.isOldestLong()) {
                    onBehindLong();
                }
            } else {
                lane.counts.restarts += attempts > 0 ? 1 : 0;
                attempts++;
                var id = new AttemptId(first.slot(), here.session(), here.nextId());
                attempt = WholeCommand.of(members.getFirst().operation()) == null
                        ? new Attempt(coordination, this, id)
                        : new WholeAttempt(coordination, this, members, id);
                running.put(id, this);
                attempt.begin();
            }
        }

        /** Whether all members still wait. One that was told of a failure must have no effect. */
        @Override
        public boolean isWhole() {
            members.forEach(LeaderRequest::checkTicket);
            members.forEach(LeaderRequest::checkClient);
            return members.stream().noneMatch(LeaderRequest::isAnswered);
        }

        /** Begins again: at once, unless that has not helped before. */
        void restart() {
            pause(obstacle);
            if (attempts <= 2) {
                begin();
            }
        }

        /** Begins again later, and holds neither locks nor memory meanwhile. */
        void pause(Failed why) {
            abort();
            obstacle = why;
            members.forEach(LeaderRequest::releaseMemory);
            lane.convoyMemory.release(this);
            // Convoys that have hindered each other must not return together.
            beginsAtMs =
                    here.nowMs() + 1 + Math.floorMod(here.nextId(), Math.min(MAX_PAUSE_MS, PAUSE_MS * attempts) + 1);
        }

        /** If a shard stays away, the requests that do not need it must not wait behind those that do. */
        void onUnavailable(Failed why) {
            pause(why);
            lane.convoyMemory.onEnded(this);
            if (headsQueue && attempts > 2) {
                stepAside(this);
            }
        }

        @Override
        public void fail(Failed why) {
            abort();
            if (members.size() > 1) {
                split(this);
            } else {
                members.getFirst().answer(why);
                end();
            }
        }

        private void abort() {
            if (attempt != null) {
                running.remove(attempt.id());
                attempt.abort();
                attempt = null;
            }
        }

        /** Returns false if the attempt has ended, because the members must wait for memory. */
        boolean hold(long keyBytes, long moreBytes) {
            lockedBytes = Math.max(lockedBytes, keyBytes);
            if (!lane.convoyMemory.hold(this, lockedBytes)) {
                lockedBytes *= 2;
                pause(TOO_MANY);
                return false;
            }
            long bytes = keyBytes + moreBytes;
            LeaderRequest payer = members.getFirst();
            boolean fits = payer.hold(bytes, 2 * bytes);
            if (!fits) {
                if (needsTime()) {
                    payer.allowWaitForMemory();
                }
                fail(Effort.CROWDED);
            }
            return fits;
        }

        /** Moves the runs to a worker thread, or gives them more memory there. Returns false if they have all. */
        boolean widen(long wantedBytes) {
            long maxBytes = LongRun.maxMemoryBytes(here);
            if (runBytes >= maxBytes) {
                return false;
            }
            long guess = members.stream()
                    .map(job -> job.operation())
                    .mapToLong(operation -> 2 * operation.sizeBytes() + (long) STEP_BYTES * operation.weight())
                    .sum();
            runBytes = Math.clamp(Math.max(wantedBytes, bounds.isWide() ? 4 * runBytes : guess), BRIEF_BYTES, maxBytes);
            bounds = new Bounds(
                    Bounds.Width.WIDE, runBytes, here.charges.memory().programBytes());
            return true;
        }

        /** Hands the results to the members, just before they are answered or journaled. */
        void onVoted(ConvoyRun run, int slots) {
            onVoted();
            for (int at = 0; at < members.size(); at++) {
                LeaderRequest job = members.get(at);
                job.onRun(run.results.get(at).reply(), run.results.get(at).expired());
                job.recorder.onCrossed(slots, attempts, members.size());
            }
        }

        @Override
        public void onVoted() {
            running.remove(Objects.requireNonNull(attempt).id());
        }

        @Override
        public void rest(Failed why, long restMs) {
            pause(why);
            beginsAtMs += restMs;
            onProgress();
        }

        @Override
        public void onProgress() {
            if (sharesLocks) {
                behindLongUntilMs = Math.max(beginsAtMs, here.nowMs()) + BEHIND_LONG_MS;
            }
        }

        @Override
        public void awaitRoom(Runnable offerAgain) {
            waitingForRoom.add(offerAgain);
        }

        /** The next convoy could get no locks before this round is decided, and grows meanwhile. */
        @Override
        public void onCommitted(long round) {
            active.remove(this);
            lane.convoyMemory.onEnded(this);
            committed.add(new Committed(this, round));
        }

        @Override
        public void end() {
            active.remove(this);
            lane.convoyMemory.onEnded(this);
            if (headsQueue) {
                free.add(queue);
                leadership.becomeDue();
            }
        }

        void onTick() {
            for (LeaderRequest job : members) {
                if (here.nowMs() < longUntilMs) {
                    job.prolongUpTo(MAX_LONG_MS);
                }
                if (needsTime()) {
                    job.onBehindLong();
                }
                job.refuseNearDeadline(0, obstacle);
            }
            if (here.table().isDeleted(first)) {
                fail(Failed.deleted(here.settings(first)));
            } else if (attempt == null) {
                if (here.nowMs() >= beginsAtMs) {
                    begin();
                }
            } else if (!isWhole()) {
                if (attempt instanceof WholeAttempt locking) {
                    locking.rest(obstacle);
                } else {
                    restart();
                }
            }
        }

        void onTermEnded() {
            abort();
            lane.convoyMemory.onEnded(this);
        }
    }
}
