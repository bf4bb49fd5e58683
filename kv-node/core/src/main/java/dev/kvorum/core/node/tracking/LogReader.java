package dev.kvorum.core.node.tracking;

import dev.kvorum.core.lane.WatchMessage.Answer;
import dev.kvorum.core.lane.WatchMessage.KeyChange;
import dev.kvorum.core.lane.WatchMessage.Lag;
import dev.kvorum.core.lane.WatchMessage.LogPosition;
import dev.kvorum.core.lane.WatchMessage.Logged;
import dev.kvorum.core.lane.WatchMessage.Question;
import dev.kvorum.core.lane.WatchMessage.ReadLog;
import dev.kvorum.core.lane.WatchMessage.Unanswered;
import dev.kvorum.core.ring.SlotRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a log of changed keys in one shard. A leader that was replaced would only be silent, so the
 * reader also asks for the log's end from time to time. Having read up to there is its <b>proof</b> that it has missed
 * nothing from before that question. Without a recent proof it reports a gap.
 */
final class LogReader {

    private static final int PROVE_EVERY_MS = 2_000;
    private static final int RETRY_MS = 250;

    /** However many clients want proofs, a shard is asked no more often. */
    private static final int MIN_PAUSE_MS = 20;

    /** An unanswered question is repeated after this time, because links lose messages. */
    private static final int PATIENCE_MS = 1_000;

    /** Hears what the reader learns. */
    interface Listener {
        /** The key number of a bucket in the log. */
        int bucket();

        /** The question for the log's end. */
        Question findEnd(SlotRange slots);

        /** Returns a number above all that were returned before. */
        long nextMark();

        void onChanges(SlotRange slots, List<KeyChange> changes);

        /** Changes may have been missed, and may be until {@link #onEndFound}. */
        void onGap(SlotRange slots);

        /** The reader hears of all further changes for which the question at this mark has asked. */
        void onEndFound(SlotRange slots, long askedMark);

        void onProved();
    }

    private record Proof(long offset, long askedMs, long mark) {}

    final SlotRange slots;

    private final TrackingShell shell;
    private final Listener listener;

    /** Null during a gap. */
    private @Nullable LogPosition position;

    /** It counts when the log is read up to its offset. */
    private @Nullable Proof pending;

    private Proof proof = new Proof(0, Long.MIN_VALUE, 0);
    private long wantedMark;
    private long gapMs;
    private long askedMs = Long.MIN_VALUE / 2;
    private long askedMark;
    private long answeredMark;
    private long polledMs;
    private long polls;
    private boolean hasFailed;
    private boolean isPolling;
    private boolean isClosed;

    LogReader(TrackingShell shell, SlotRange slots, Listener listener) {
        this.shell = shell;
        this.slots = slots;
        this.listener = listener;
        this.gapMs = shell.nowMs();
    }

    boolean isOpen() {
        return position != null;
    }

    /** Whether it is open, or should soon be. */
    boolean isWorthWaitingFor() {
        return isOpen() || shell.nowMs() - gapMs < PATIENCE_MS;
    }

    /** It has heard of all writes that were acknowledged before this mark, or has reported a gap for them. */
    long provedMark() {
        return isOpen() ? proof.mark : 0;
    }

    boolean hasProved(long mark) {
        return provedMark() > mark;
    }

    void prove(long mark) {
        wantedMark = mark;
        askIfDue();
    }

    /** Asks at the next tick, unless a client waits before. */
    void proveSoon(long mark) {
        wantedMark = mark;
    }

    void close() {
        isClosed = true;
    }

    void onTick() {
        if (isOpen() && shell.nowMs() - proof.askedMs > Tracker.MAX_STALE_MS) {
            becomeGap();
        }
        askIfDue();
        if (shell.nowMs() - polledMs >= RETRY_MS && (!isPolling || isPollLost())) {
            poll(isPolling ? Lag.SOME : Lag.NONE);
        }
    }

    private boolean isPollLost() {
        return pending != null && shell.nowMs() - Math.max(pending.askedMs, polledMs) >= RETRY_MS;
    }

    private void askIfDue() {
        if (shell.nowMs() - askedMs < pauseMs()) {
            return;
        }
        long nowMs = shell.nowMs();
        long mark = listener.nextMark();
        askedMs = nowMs;
        askedMark = mark;
        shell.ask(listener.findEnd(slots), answer -> onEnd(nowMs, mark, answer));
    }

    private int pauseMs() {
        if (answeredMark < askedMark || pending != null) {
            return PATIENCE_MS;
        } else if (hasFailed) {
            return RETRY_MS;
        }
        return hasProved(wantedMark) ? PROVE_EVERY_MS : MIN_PAUSE_MS;
    }

    private void onEnd(long sinceMs, long mark, Answer answer) {
        if (isClosed || mark < answeredMark) {
            return;
        }
        answeredMark = mark;
        hasFailed = !(answer instanceof LogPosition) || shell.nowMs() - sinceMs > Tracker.MAX_STALE_MS;
        if (hasFailed || !(answer instanceof LogPosition end)) {
            return;
        }
        if (position != null && !position.isInLogOf(end)) {
            becomeGap();
        }
        pending = pending == null ? new Proof(end.offset(), sinceMs, mark) : pending;
        if (position == null) {
            position = end;
            poll(Lag.NONE);
        }
        listener.onEndFound(slots, mark);
        takeProof();
    }

    private void poll(Lag lag) {
        if (position != null && !isClosed) {
            long number = ++polls;
            LogPosition after = position;
            isPolling = true;
            polledMs = shell.nowMs();
            shell.ask(new ReadLog(listener.bucket(), slots, after, lag), answer -> onPolled(number, after, answer));
        }
    }

    /** A poll that was taken for lost may still be the first to bring its changes. */
    private void onPolled(long number, LogPosition after, Answer answer) {
        if (isClosed || !after.equals(position)) {
            return;
        }
        if (answer instanceof Logged(List<KeyChange> changes) && (number == polls || !changes.isEmpty())) {
            position = after.plus(changes.size());
            poll(Lag.NONE);
            listener.onChanges(slots, changes);
            takeProof();
        } else if (answer == Unanswered.FORGOTTEN) {
            becomeGap();
            askIfDue();
        } else if (number == polls) {
            isPolling = false;
            hasFailed = true;
        }
    }

    private void takeProof() {
        if (pending != null && position != null && position.offset() >= pending.offset) {
            proof = pending;
            pending = null;
            listener.onProved();
        }
    }

    private void becomeGap() {
        position = null;
        pending = null;
        gapMs = shell.nowMs();
        listener.onGap(slots);
    }
}
