package dev.kvorum.core.leader.request;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.leader.journal.HeldKeys;
import dev.kvorum.core.leader.journal.ShardJournal;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.step.Invariants;
import dev.kvorum.core.version.KvObject;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * All requests of one leader, in one queue for each state. It loads their keys, frees those of requests that have timed
 * out, and routes all again when the term ends. Lock tables and convoys only point to requests that stand here.
 */
public final class Requests {

    /** Carries the requests out. */
    public interface Runner {

        /** Takes a running request as far as it can go, and so gives it another state. */
        void run(LeaderRequest job);

        /** Returns true if the request has ended, because its keys take too much memory for its mode. */
        boolean endsIfTooLarge(LeaderRequest job);
    }

    /** An answer with locks takes no further object beyond this size. The coordinator asks for the rest. */
    public static final int MAX_SHOWN_BYTES = 2 << 20;
    /** A request that has loaded more keeps its further objects in their compact form. */
    private static final int COMPACT_FROM_BYTES = 2 << 20;

    public final ShardJournal journal;

    private final LaneState here;
    private final Runner runner;
    private final Map<RequestState, SequencedSet<LeaderRequest>> queues = new EnumMap<>(RequestState.class);
    private @Nullable Predicate<Key> held;

    public Requests(ShardJournal journal, Runner runner) {
        this.journal = journal;
        this.here = journal.leadership.here;
        this.runner = runner;
    }

    public void take(Leading.Call call) {
        var job =
                new LeaderRequest(call, here.explanations.of(call.origin()), LeaderRequest.Mode.BRIEF, journal, queues);
        if (job.ticket != null) {
            journal.completions.release(job.ticket.release());
        }
        if (journal.serves() && !isHeld(job)) {
            run(job);
        } else {
            job.checkTicket();
            job.become(journal.serves() ? RequestState.HELD : RequestState.ELECTION);
        }
    }

    /** A write also stays behind those that were released and have not run yet. */
    private boolean isHeld(LeaderRequest job) {
        return (held == null ? has(RequestState.HELD) : held.test(job.key()))
                && !job.isFromLeader()
                && !job.operation().onlyReads();
    }

    public void holdWrites(Predicate<Key> which) {
        held = which;
    }

    public void releaseWrites() {
        held = null;
        if (has(RequestState.HELD)) {
            journal.leadership.becomeDue();
        }
    }

    public void runReleased() {
        if (held == null) {
            forEach(RequestState.HELD, this::run);
        }
    }

    /** Ends the request's wait. It begins from the top, so whatever has held it up before is checked again. */
    public void run(LeaderRequest job) {
        job.checkClient();
        job.checkTicket();
        if (!job.endIfAnswered()) {
            job.become(RequestState.RUNNING);
            runner.run(job);
            Invariants.check(job.state() != RequestState.RUNNING || job.endIfAnswered(), "a request waits for nothing");
        }
    }

    // ---- queues

    public boolean has(RequestState state) {
        SequencedSet<LeaderRequest> queue = queues.get(state);
        return queue != null && !queue.isEmpty();
    }

    /** The request that has had this state for longest. There must be one. */
    public LeaderRequest first(RequestState state) {
        return Objects.requireNonNull(queues.get(state)).getFirst();
    }

    /** Visits the state's present requests in their order. The action may change the state of any. */
    public void forEach(RequestState state, Consumer<LeaderRequest> action) {
        if (has(state)) {
            for (LeaderRequest job : List.copyOf(Objects.requireNonNull(queues.get(state)))) {
                if (job.state() == state) {
                    action.accept(job);
                }
            }
        }
    }

    /** Runs those of the state's requests whose wait is over, and refuses those that have waited too long. */
    public void runReady(RequestState state, Predicate<LeaderRequest> isReady) {
        forEach(state, job -> {
            job.refuseIfLate();
            if (job.isAnswered() || isReady.test(job)) {
                run(job);
            }
        });
    }

    public void onTick() {
        if (queues.isEmpty()) {
            return;
        }
        forEach(RequestState.HELD, LeaderRequest::onBehindLong);
        for (RequestState state : List.copyOf(queues.keySet())) {
            if (state.isPolled() && has(state)) {
                journal.leadership.becomeDue();
            }
            forEach(state, LeaderRequest::endIfAnswered);
        }
        queues.values().removeIf(Set::isEmpty);
    }

    public void end(Handovers handovers) {
        for (RequestState state : RequestState.values()) {
            forEach(state, job -> job.onTermEnded(handovers));
        }
    }

    // ---- keys

    /** Returns whether the request has its first key, and memory for all. Otherwise it loads, or has ended. */
    public boolean provideKeys(LeaderRequest job) {
        if (job.keys.size() == 0) {
            job.recorder.awaitOwn();
            new Loading(job).pin(job.key());
        }
        if (job.keys.isLoading()) {
            job.become(RequestState.LOADING);
            return false;
        }
        return charge(job, 0);
    }

    /** Loads the keys that a run has lacked, and then runs the request again. */
    public void load(LeaderRequest job, List<Key> missing) {
        job.become(RequestState.LOADING);
        job.keys.onLacking(missing);
        new Loading(job).pinMore();
    }

    /** Whether a request for locks has as many objects as one answer takes. */
    public static boolean hasLoadedEnough(LeaderRequest job) {
        return job.isFromLeader() && job.keys.loadedBytes() >= MAX_SHOWN_BYTES;
    }

    /** Charges the request's keys, of which the last had this size. Returns false if the request has ended for that. */
    public boolean charge(LeaderRequest job, long lastBytes) {
        if (job.isAnswered()) {
            return true;
        }
        if (job.keys.size() > 1 && !job.isFromLeader() && runner.endsIfTooLarge(job)) {
            return false;
        }
        boolean fits = job.hold(job.keys.bytes(), job.keys.expectedBytes(lastBytes));
        if (!fits) {
            job.crowdOut();
        }
        return fits;
    }

    private final class Loading implements HeldKeys.Waiter {

        private final LeaderRequest job;

        Loading(LeaderRequest job) {
            this.job = job;
        }

        void pin(Key key) {
            KvObject object = job.keys.pin(key, this);
            if (object != null) {
                job.recorder.onOwn(object);
            }
        }

        void pinMore() {
            int maxLoads = maxLoads();
            while (!job.isAnswered() && !hasLoadedEnough(job) && job.keys.mayLoadMore(maxLoads)) {
                pin(job.keys.nextToLoad());
            }
        }

        /**
         * No size ends a participant's request, so with an overdraft it keeps every value whose load has begun. If
         * the values are known to be large, an answer takes only few of them.
         */
        private int maxLoads() {
            if (!job.isFromLeader()) {
                return Integer.MAX_VALUE;
            }
            long meanBytes = job.wantedBytes() / Math.max(1, job.keys.lacking());
            return meanBytes > MAX_SHOWN_BYTES / RequestKeys.FIRST_LOADS ? 2 : RequestKeys.FIRST_LOADS;
        }

        /** An explanation shows the look-up of a request's first key. */
        @Override
        public void onOwnCopy(Key key, KvObject own, long loadId) {
            if (!here.explanations.isIdle() && job.key().equals(key)) {
                job.recorder.onOwn(own);
                job.recorder.follow(loadId);
            }
        }

        @Override
        public boolean onGrown(int moreBytes, int bytes) {
            job.keys.onGrown(moreBytes);
            return charge(job, bytes) && job.keys.loadedBytes() > COMPACT_FROM_BYTES;
        }

        @Override
        public void onLoaded(KvObject own) {
            job.recorder.onOwn(own);
            job.keys.onLoaded();
            pinMore();
            if (!job.keys.isLoading()) {
                run(job);
            }
        }

        @Override
        public void onFailed() {
            if (!job.endIfAnswered()) {
                job.answer(Failed.notApplied(
                        ErrorCode.QUORUM_UNAVAILABLE, "the shard's leader could not read the key from its disk"));
            }
        }

        @Override
        public boolean leaves() {
            return job.endIfAnswered();
        }
    }
}
