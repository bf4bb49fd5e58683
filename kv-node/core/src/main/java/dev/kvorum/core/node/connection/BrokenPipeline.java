package dev.kvorum.core.node.connection;

import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.CrossSlot;
import org.jspecify.annotations.Nullable;

/**
 * Knows which writes were pipelined behind one that has failed for a temporary reason, and so must fail too (C2).
 *
 * <p>RESP does not mark the end of a pipeline. But a client that still lacks a reply when it sends a command is
 * pipelining. So the connection withholds its last reply until the client pauses, and the pipeline ends only when that
 * reply has left. A client that goes on sending, as the callers of a shared connection do, is never let through: its
 * connection ends instead. Its library may send unanswered commands again on a new connection, where they would run.
 * So the end falls early into one of its longer gaps, when all commands can be answered before the next is sent.
 */
final class BrokenPipeline {
    /** A pipeline that arrives in pieces may wait for a retransmission, or for the program that produces it. */
    private static final int PAUSES_BETWEEN_PIECES = 5;

    private static final int PAUSES_UNTIL_CLOSING = 20;
    private static final long NS_PER_MS = 1_000_000;

    /** Even where no pause is awaited, bytes that have waited in the socket get so long to arrive. */
    private static final int CATCH_UP_MS = 20;

    private static final String DETAIL =
            "this command was not run, because an earlier write of its pipeline has failed";

    private final Shell shell;
    private final ReplyQueue replies;
    private final Runnable onPaused;
    private Failed refusal = Failed.notApplied(ErrorCode.OVERLOADED, DETAIL);
    private boolean isOn;
    private boolean hasNewErrors;

    /** How many replies must have left the queue for the client to have all errors. */
    private long lastError;

    private boolean arrivesInPieces;
    private boolean hasPaused;
    private boolean isCatchingUp;
    private long silentSinceMs;
    private long resumedAtMs;
    private boolean isInLongGap;
    private long gapBeganNs;
    private long waitedNs;
    private boolean wasGapLong;

    /** A moving average in which each gap counts by its length, so that those within a burst hardly count. */
    private long usualGapNs;

    private @Nullable Runnable cancelTimer;

    BrokenPipeline(Shell shell, ReplyQueue replies, Runnable onPaused) {
        this.shell = shell;
        this.replies = replies;
        this.onPaused = onPaused;
    }

    /** Whether the commands of a connection keep their order in this bucket, as in a single Redis. */
    static boolean concerns(BucketSettings bucket) {
        return bucket.oneSlot() || bucket.traits().crossSlot() == CrossSlot.ORDER_BY_CONNECTION;
    }

    /** The other failures are the command's own, after which Redis goes on too. */
    private static boolean isTemporary(ErrorCode code) {
        return switch (code) {
            case QUORUM_UNAVAILABLE, TIMEOUT, OVERLOADED, STARTING, FENCED, POSSIBLE_LOSS, SESSION_BEHIND -> true;
            case STORAGE_FULL, BUCKET_FULL, NODES_TOO_OLD -> true;
            case BAD_REQUEST, KEY_TOO_LARGE, VALUE_TOO_LARGE, BUCKET_UNKNOWN, SIBLING_LIMIT, WRONG_KIND -> false;
            case IDEMPOTENCY_MISMATCH, CROSS_SLOT -> false;
        };
    }

    boolean isOn() {
        return isOn;
    }

    /** Whether the pipeline is broken, and its end is found by a pause. */
    boolean lastsUntilPause() {
        return isOn && shell.pipelinePauseMs() > 0;
    }

    /** Returns whether the failure breaks the pipeline. */
    boolean onFailed(Failed failed) {
        if (!isTemporary(failed.code()) || failed.detail().equals(DETAIL)) {
            return false;
        }
        refusal = Failed.notApplied(failed.code(), DETAIL);
        hasNewErrors = true;
        if (!isOn) {
            isOn = true;
            gapBeganNs = shell.nowNs();
            waitedNs = 0;
            usualGapNs = 0;
            isInLongGap = false;
        }
        return true;
    }

    /** Returns the error for a write of the broken pipeline. Further writes may be pipelined behind that one. */
    Failed refuse() {
        hasNewErrors |= shell.pipelinePauseMs() > 0;
        return refusal;
    }

    boolean awaitsPause() {
        return isOn && !hasPaused && (shell.pipelinePauseMs() > 0 || isCatchingUp);
    }

    /** Whether to close now, if all commands can be answered at once. */
    boolean isEndlessAndSilent() {
        return isInLongGap;
    }

    /**
     * Whether to close in place of reading the bytes that have just arrived, because no gap was long enough for a
     * timer. The commands of a burst, which may belong together, then all remain unanswered.
     */
    boolean isEndlessAndDense() {
        return wasGapLong && hasWaited(2 * PAUSES_UNTIL_CLOSING);
    }

    private boolean hasWaited(int pauses) {
        return lastsUntilPause() && waitedNs > NS_PER_MS * pauses * shell.pipelinePauseMs();
    }

    private long longGapNs() {
        return usualGapNs / 3;
    }

    /** Bytes arrive behind commands that have not begun, so they belong to the same pipeline. */
    void onBytesBehindCommands(long nowMs) {
        arrivesInPieces = true;
        restartPause(nowMs);
    }

    /** Bytes arrive when all earlier commands have begun. */
    void onBytes(long nowMs, long unsentBytes) {
        if (isOn) {
            lastError = hasNewErrors ? replies.added() : lastError;
            hasNewErrors = false;
            addGap(awaitsPause() ? shell.nowNs() - gapBeganNs : 0);
            isOn = awaitsPause() || replies.removed() < lastError || unsentBytes > 0;
            isCatchingUp &= nowMs - resumedAtMs < CATCH_UP_MS;
        }
        arrivesInPieces = isOn || !replies.isEmpty();
        restartPause(nowMs);
    }

    private void addGap(long gapNs) {
        long windowUs = 1_000L * PAUSES_BETWEEN_PIECES * Math.max(1, shell.pipelinePauseMs());
        long countedNs = Math.min(gapNs, 1_000 * windowUs);
        usualGapNs += Math.floorDiv((countedNs - usualGapNs) * (countedNs / 1_000), windowUs);
        wasGapLong = gapNs > longGapNs();
        waitedNs += gapNs;
    }

    /** The time in which the node did not read was no pause of the client, whose bytes may have waited meanwhile. */
    void onReadingAgain(long nowMs) {
        isCatchingUp = isOn;
        resumedAtMs = nowMs;
        restartPause(nowMs);
    }

    private void restartPause(long nowMs) {
        silentSinceMs = nowMs;
        gapBeganNs = isOn ? shell.nowNs() : gapBeganNs;
        hasPaused = false;
        isInLongGap = false;
        if (cancelTimer != null) {
            cancelTimer.run();
            cancelTimer = null;
        }
    }

    /** The socket is being read, and no command waits. */
    void watchForPause() {
        if (cancelTimer != null) {
            return;
        }
        if (!isInLongGap && hasWaited(PAUSES_UNTIL_CLOSING)) {
            afterSilence(longGapNs() / NS_PER_MS, this::becomeSilent);
        } else {
            long pauses = arrivesInPieces ? PAUSES_BETWEEN_PIECES : 1;
            afterSilence(pauses * shell.pipelinePauseMs(), this::becomePaused);
        }
    }

    /** If the node itself has stalled, bytes may wait in the socket. It is read between the two timers. */
    private void afterSilence(long silenceMs, Runnable task) {
        cancelTimer = shell.after(
                Math.max(1, silentSinceMs + silenceMs - shell.nowMs()), () -> cancelTimer = shell.after(1, task));
    }

    private void becomeSilent() {
        cancelTimer = null;
        isInLongGap = true;
        onPaused.run();
    }

    private void becomePaused() {
        cancelTimer = null;
        hasPaused = true;
        isCatchingUp = false;
        onPaused.run();
    }
}
