package dev.kvorum.core.leader.request;

import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.command.Effort;
import dev.kvorum.core.explain.Recorder;
import dev.kvorum.core.lane.LeaderMessage.Ticket;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.memory.NodeMemory;
import dev.kvorum.core.leader.journal.Held;
import dev.kvorum.core.leader.journal.ShardJournal;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Presence;
import dev.kvorum.core.request.TransactionAnswer;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.KvObject;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * A request at the leader. It has one {@link RequestState}, and stands in that state's queue. Only this class moves its
 * deadline, charges and frees its memory, and ends it.
 */
public final class LeaderRequest {

    /** Where and how the request runs. */
    public enum Mode {
        BRIEF,
        /** On a worker thread, or across slots. */
        LONG,
        /** On a worker thread, after a wait until it can spill. */
        SPILLING
    }

    /** The time that a prolonged request has at least. */
    public static final int LEAST_LEFT_MS = 1_500;

    /** How much more time a request gets in all while it waits for others. */
    private static final int MAX_WAIT_MS = 15_000;

    private static final int MEMORY_WAIT_MS = 4_000;
    private static final Failed TOO_MANY_WRITES = Failed.notApplied(
            ErrorCode.OVERLOADED,
            "the request waited too long behind other requests for its shard: send fewer at once");

    public final @Nullable Ticket ticket;
    public final Recorder recorder;
    public final Mode mode;
    public final RequestKeys keys;

    private final Leading.Call call;
    private final ShardJournal journal;
    private final LaneState here;
    private final Map<RequestState, SequencedSet<LeaderRequest>> queues;
    private RequestState state = RequestState.RUNNING;
    private long sinceMs;

    private Effort effort = new Effort(this::holdForRun, Bounds.BRIEF);
    private int reruns;
    private @Nullable ClientReply reply;
    private List<Notice> expired = List.of();
    private boolean writes;
    private long round;
    private long ranAtId;

    private long ageMs;
    private int lockWaits;
    private long lockStamp;

    LeaderRequest(
            Leading.Call call,
            Recorder recorder,
            Mode mode,
            ShardJournal journal,
            Map<RequestState, SequencedSet<LeaderRequest>> queues) {
        this.call = call;
        this.ticket = call instanceof Leading.Forwardable forwarded ? forwarded.ticket() : null;
        this.recorder = recorder;
        this.mode = mode;
        this.keys = new RequestKeys(journal.keys);
        this.journal = journal;
        this.here = journal.leadership.here;
        this.queues = queues;
    }

    public ClientRequest request() {
        return call.request();
    }

    public Key key() {
        return request().key();
    }

    public Operation operation() {
        return request().operation();
    }

    /** Whether it is a message of a transaction's coordinator or participant. */
    boolean isFromLeader() {
        return operation() instanceof Operation.Participate;
    }

    @Nullable
    NodeId forwarder() {
        return call instanceof Leading.Forwardable forwarded ? forwarded.forwarder() : null;
    }

    // ---- the state

    public RequestState state() {
        return state;
    }

    /** When it got its state. */
    long sinceMs() {
        return sinceMs;
    }

    /** The only transition. A request that has ended stays so. */
    public void become(RequestState next) {
        if (state == next || state == RequestState.ENDED) {
            return;
        }
        if (state.hasQueue()) {
            Objects.requireNonNull(queues.get(state)).remove(this);
        }
        state = next;
        sinceMs = here.nowMs();
        if (next.hasQueue()) {
            queues.computeIfAbsent(next, _ -> new LinkedHashSet<>(2)).add(this);
        }
        if (!next.needsKeys()) {
            keys.release();
        }
    }

    /** Discards the last run, and waits without keys and memory. */
    public void pause(RequestState next) {
        keys.reset();
        reply = null;
        reruns = 0;
        effort = new Effort(this::holdForRun, Bounds.BRIEF);
        releaseMemory();
        become(next);
    }

    /** Returns the request that takes this one's place. This one's loads may still be under way. */
    public LeaderRequest restart(Mode as, RequestState next) {
        become(RequestState.ENDED);
        var successor = new LeaderRequest(call, recorder, as, journal, queues);
        successor.become(next);
        return successor;
    }

    // ---- runs

    /** The key's object, which the request has then seen; null if it is not loaded. */
    public @Nullable KvObject show(Key key) {
        Held one = keys.find(key);
        return one == null ? null : see(one);
    }

    /** The same for all loaded objects of its slot. */
    public Map<Key, KvObject> showSlot() {
        Map<Key, KvObject> objects = new HashMap<>();
        int slot = key().slot();
        for (Held one : journal.keys.loaded(key -> key.slot() == slot)) {
            objects.put(one.key, Objects.requireNonNull(see(one)));
        }
        return objects;
    }

    private @Nullable KvObject see(Held one) {
        dependOn(one.round());
        KvObject object = one.object();
        if (object == null || !journal.marks.latest().hides(one.key, object)) {
            return object;
        }
        dependOn(journal.marks.round());
        return journal.marks.latest().shown(one.key, object);
    }

    /** The round that holds the request's changes, or the latest change that it has seen. */
    public long round() {
        return round;
    }

    public void dependOn(long number) {
        round = Math.max(round, number);
    }

    public Effort effort() {
        return effort;
    }

    /** The next run builds on this effort. */
    public void keep(Effort last) {
        effort = last;
    }

    /** Returns how many runs have lacked keys, the last one included. */
    public int countRerun() {
        return ++reruns;
    }

    /** Notes the reply, and the events of the expired values that the request deletes. */
    public void onRun(ClientReply result, List<Notice> events) {
        reply = result;
        expired = events;
    }

    public boolean hasRun() {
        return reply != null;
    }

    public ClientReply reply() {
        return Objects.requireNonNull(reply);
    }

    /** Its changes are in the next round, to which this adds its completion record (rule 16). */
    void onJournaled() {
        if (ticket != null) {
            dependOn(journal.completions.add(key(), forwarder(), ticket, call.prolongedMs(), reply()));
        }
        writes = true;
        call.onJournaled();
        become(RequestState.DECISION);
    }

    void awaitConfirmation() {
        ranAtId = here.nextId();
        become(RequestState.CONFIRMATION);
    }

    /** Whether the Confirm with this id was sent after the request ran. */
    boolean ranBefore(long id) {
        return ranAtId < id;
    }

    // ---- locks

    /** The time of day at which it first competed for a lock. */
    public long ageMs() {
        ageMs = ageMs == 0 ? here.wallMs() : ageMs;
        return ageMs;
    }

    public int lockWaits() {
        return lockWaits;
    }

    public int countLockWait() {
        return ++lockWaits;
    }

    /** For a coordinator's request for locks, the stamp under which it has begun to take them; otherwise 0. */
    public long lockStamp() {
        return lockStamp;
    }

    public void onLocking(long stamp) {
        lockStamp = stamp;
    }

    // ---- the deadline

    /** When it is refused if it is still queued. */
    public long givesUpAtMs() {
        return call.givesUpAtMs();
    }

    public int prolongedMs() {
        return call.prolongedMs();
    }

    /** Rule 23. */
    public void prolong() {
        prolong(LEAST_LEFT_MS);
    }

    public void prolong(int leastMs) {
        call.prolong(leastMs);
    }

    /** Returns false, and does nothing, once the deadline has moved so far in all. */
    public boolean prolongUpTo(int maxMs) {
        boolean may = prolongedMs() < maxMs;
        if (may) {
            prolong();
        }
        return may;
    }

    /**
     * Memory and links stay full for seconds after a large change, while the slowest replica takes it. A client that
     * sends one such write after another is no overload.
     */
    public void allowWaitForMemory() {
        if (!operation().onlyReads() && prolongedMs() < MAX_WAIT_MS) {
            prolong(MEMORY_WAIT_MS);
        }
    }

    /** For a request that is queued at a leader which makes progress. If it ran this late, it might time out. */
    public void refuseIfLate() {
        if (!isAnswered() && givesUpAtMs() <= here.nowMs()) {
            answer(TOO_MANY_WRITES);
        }
    }

    /** For a request that waits for a long program or transaction, which is no overload. */
    public void onBehindLong() {
        prolongUpTo(MAX_WAIT_MS);
    }

    /** For a request that waits for locks. It is refused while a sixteenth of its time, and this margin, are left. */
    public void refuseNearDeadline(int marginMs, Failed refusal) {
        if (!isAnswered() && call.deadlineMs() - request().timeoutMs() / 16 <= here.nowMs() + marginMs) {
            answer(refusal);
        }
    }

    // ---- memory

    /** Returns false if the bytes do not fit. The request must then be {@linkplain #crowdOut crowded out}. */
    public boolean hold(long bytes, long expectedBytes) {
        return call.hold(bytes, expectedBytes);
    }

    private boolean holdForRun(long runBytes, long expectedBytes) {
        return hold(keys.bytes() + runBytes, keys.bytes() + expectedBytes);
    }

    /** What it has last asked for, also before it was crowded out. */
    public long wantedBytes() {
        return call.wantedBytes();
    }

    public void releaseMemory() {
        call.releaseMemory();
    }

    /** Sends the request to wait for memory outside the leader. */
    public void crowdOut() {
        if (mode != Mode.BRIEF || renewsLargeValue()) {
            allowWaitForMemory();
        }
        answer(Effort.CROWDED);
    }

    /** Such a request is tiny, so its client cannot tell that a few of them fill the memory. */
    private boolean renewsLargeValue() {
        return wantedBytes() > NodeMemory.SMALL_BYTES
                && (operation() instanceof Operation.Program program
                        ? program.steps().stream().anyMatch(step -> step.operation() instanceof Operation.Expire)
                        : operation() instanceof Operation.Expire);
    }

    // ---- the end

    /** Its coordinator answers it at the deadline, which the state shows only from the next run or tick on. */
    public boolean isAnswered() {
        return state == RequestState.ENDED || call.isAnswered();
    }

    /** Returns whether it has ended. One that has timed out still owes the events of the values that it deletes. */
    public boolean endIfAnswered() {
        if (isAnswered() && expired.isEmpty()) {
            become(RequestState.ENDED);
        }
        return state == RequestState.ENDED;
    }

    /** For a refusal, or another reply that promises nothing. */
    public void answer(ClientReply refusal) {
        become(RequestState.ENDED);
        call.answer(refusal);
    }

    /** For an answer to another leader that promises nothing, and so needs no majority. */
    public void answerAtOnce(TransactionAnswer answer) {
        answer(new ClientReply.Participated(answer, Achieved.NOTHING));
    }

    /** Rule 15: turns the request away if its ticket is not valid. */
    public void checkTicket() {
        if (ticket != null && !isAnswered() && !journal.completions.admits(ticket)) {
            ((Leading.Forwardable) call).turnAway(journal.leadership.term);
        }
    }

    /** Rule C7: refuses a write that has had no effect yet, if its client has gone during a stall. */
    public void checkClient() {
        if (!writes && here.presence(request()) == Presence.State.GONE && !isAnswered()) {
            answer(Presence.ABANDONED);
        }
    }

    /** Leaves the confirmation to the node that has forwarded the request. */
    void answerUnconfirmed(Achieved by) {
        become(RequestState.ENDED);
        ((Leading.Forwardable) call)
                .answerUnconfirmed(journal.leadership.term, leavingReply().with(by));
    }

    /** Sends the reply of its run, with its events and messages. */
    public void acknowledge(Achieved by) {
        become(RequestState.ENDED);
        acknowledgement().send(by, here.audience);
    }

    private Acknowledgement acknowledgement() {
        return new Acknowledgement(call, ticket, leavingReply(), expired, writes);
    }

    /** Only now is it known in which intervals of the change log the rounds lie on which a vote relies. */
    private ClientReply leavingReply() {
        long interval = journal.leadership.here.recorder.open();
        return interval != 0 && reply instanceof ClientReply.Participated(TransactionAnswer.Done vote, Achieved by)
                ? new ClientReply.Participated(new TransactionAnswer.Done(vote.slots(), interval), by)
                : reply();
    }

    /** Rule 14. Only a write that was proposed can have had an effect. */
    void onTermEnded(Handovers handovers) {
        become(RequestState.ENDED);
        if (writes && round <= journal.sent()) {
            handovers.add(journal.leadership.term, round, acknowledgement());
        } else {
            call.routeAnew();
        }
    }
}
