package dev.kvorum.core.leader;

import dev.kvorum.core.command.Audience;
import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.command.Effort;
import dev.kvorum.core.explain.Recorder;
import dev.kvorum.core.lane.LeaderMessage.Ticket;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.request.TransactionAnswer;
import dev.kvorum.core.ring.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A client request at the leader: first the keys that it needs, then its reply and what that waits for. */
final class LeaderRequest {
    /** About the heap for the bookkeeping of one key. */
    private static final int KEY_BYTES = 256;

    private static final Failed TOO_MANY_WRITES = Failed.notApplied(
            ErrorCode.OVERLOADED,
            "the request waited too long behind other requests for its shard: send fewer at once");

    final Leading.Call call;
    final @Nullable Ticket ticket;
    final Recorder recorder;
    final boolean isLong;

    Effort effort = new Effort(this::holdForRun, Bounds.BRIEF);
    final List<Held> keys = new ArrayList<>(2);

    /** How many of the keys are being loaded. */
    int missing;

    /** The keys that the last run has lacked, of which the first {@link #asked} are among {@link #keys}. */
    List<Key> lacking = List.of();

    int asked;

    /** The heap that the loaded keys take. */
    long loadedBytes;

    int reruns;

    /** Whether it has begun again, to wait until it can spill. */
    boolean awaitsSpill;

    @Nullable
    ClientReply reply;

    boolean writes;

    /** The events of the expired values that the request deletes. */
    List<Notice> expired = List.of();

    /** The round that holds the request's changes, or the latest change that it has seen. */
    long round;

    /** A Confirm with a higher id was sent after the request ran. */
    long ranAtId;

    long ranAtMs;

    /** The key that the last run has found locked. */
    @Nullable
    Key lockedKey;

    int lockWaits;

    /** For a coordinator's request for locks. */
    @Nullable
    Branch branch;

    long queuedMs;

    /** Whether it must not share a convoy. */
    boolean goesAlone;

    private long ageMs;
    private boolean isReplaced;

    LeaderRequest(Leading.Call call, Recorder recorder) {
        this(call, recorder, false);
    }

    private LeaderRequest(Leading.Call call, Recorder recorder, boolean isLong) {
        this.isLong = isLong;
        this.call = call;
        this.ticket = call instanceof Leading.Forwardable forwarded ? forwarded.ticket() : null;
        this.recorder = recorder;
    }

    /** The request that takes this one's place, and will run on a worker thread or across slots. */
    LeaderRequest asLong() {
        isReplaced = true;
        return new LeaderRequest(call, recorder, true);
    }

    boolean isAnswered() {
        return isReplaced || call.isAnswered();
    }

    /** Forgets the keys, which were released, and frees their memory while the request waits. */
    void pause() {
        reply = null;
        lockedKey = null;
        loadedBytes = 0;
        lacking = List.of();
        asked = 0;
        reruns = 0;
        effort = new Effort(this::holdForRun, Bounds.BRIEF);
        call.releaseMemory();
    }

    /** For a request that is queued at a leader which makes progress. If it ran this late, it might time out. */
    void refuseIfLate(long nowMs) {
        if (!isAnswered() && call.givesUpAtMs() <= nowMs) {
            call.answer(TOO_MANY_WRITES);
        }
    }

    /** The time of day at which it first competed for a lock. */
    long ageMs(LaneState here) {
        ageMs = ageMs == 0 ? here.wallMs() : ageMs;
        return ageMs;
    }

    /** For a request that waits for locks: gives it more time behind a long program, or refuses it near its end. */
    void waitOn(long nowMs, boolean isBehindLong, Failed refusal) {
        if (isBehindLong && call.prolongedMs() < LongRuns.MAX_WAIT_MS) {
            call.prolong(LongRuns.LEAST_LEFT_MS);
        }
        if (!isAnswered() && call.deadlineMs() - call.request().timeoutMs() / 16 <= nowMs) {
            call.answer(refusal);
        }
    }

    /** Whether a request for locks has as many objects as one answer takes. */
    boolean hasLoadedEnough() {
        return branch != null && loadedBytes >= Participant.MAX_SHOWN_BYTES;
    }

    /** For an answer to another leader that promises nothing, and so needs no majority. */
    void answerAtOnce(TransactionAnswer answer) {
        call.answer(new ClientReply.Participated(answer, Achieved.NOTHING));
    }

    /** Charges the loaded keys, and expects the missing ones to be like the last. Returns whether they fit. */
    boolean holdKeys(long lastBytes) {
        return isAnswered()
                || call.hold(keyBytes(), keyBytes() + lastBytes * Math.max(0, missing - 1 + lacking.size() - asked));
    }

    private boolean holdForRun(long runBytes, long expectedBytes) {
        return call.hold(keyBytes() + runBytes, keyBytes() + expectedBytes);
    }

    long keyBytes() {
        return loadedBytes + (long) KEY_BYTES * keys.size();
    }

    boolean hasNotices() {
        return !Objects.requireNonNull(reply).notices().isEmpty();
    }

    void answer(Achieved achieved, Audience audience) {
        Notice.Cause cause = ticket == null ? null : ticket.cause();
        if (!expired.isEmpty()) {
            audience.hear(call.request().key().baseBucket(), expired, cause);
        }
        if (writes || hasNotices()) {
            audience.onAcknowledged(call.request(), Objects.requireNonNull(reply), cause);
        }
        call.answer(Objects.requireNonNull(reply).with(achieved));
    }
}
