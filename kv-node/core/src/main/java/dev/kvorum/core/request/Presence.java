package dev.kvorum.core.request;

import dev.kvorum.core.request.ClientReply.Failed;
import java.util.function.BooleanSupplier;

/**
 * Whether a client still waits for its writes. One that closes its connection while the node stalls has timed out, and
 * has probably written newer values through another node. Outside a stall a close means nothing, because it looks like
 * the end of the sending side, after which {@code nc} still awaits its replies.
 *
 * <p>A write carries this on its client's node, and each part that would forward or propose it asks first (rule C7).
 * May be used from any thread.
 */
public final class Presence {

    public static final Failed ABANDONED = Failed.notApplied(
            ErrorCode.TIMEOUT,
            "this write was not run, because its client closed the connection while the node stalled");

    private static final long OPEN = Long.MAX_VALUE;

    /** Less than a full socket holds. */
    private static final int BACKLOG_BYTES = 32 << 10;

    /** A client that sends for longer is there. */
    private static final int MAX_POURING_MS = 1_000;

    /** What is known of the client. */
    public enum State {
        PRESENT,
        /** Only reading the socket shows a close behind a backlog, or that of TLS or a stream. The write must wait. */
        IN_DOUBT,
        GONE
    }

    private final LoopStalls loop;
    private final long openedMs;
    private final BooleanSupplier hasClosed;
    private final BooleanSupplier hasEnded;
    private volatile long closedMs = OPEN;
    private volatile boolean isGone;
    private volatile long pouredMs = LoopStalls.NEVER;
    private volatile long pouringSinceMs = LoopStalls.NEVER;
    private int backlogBytes;

    /**
     * @param loop the event loop that reads the connection
     * @param openedMs when the host took the connection, which may be long before the process did
     * @param hasClosed whether the client's close has reached the host, even behind unread bytes. It is seldom
     *     asked, and on any thread
     */
    public Presence(LoopStalls loop, long openedMs, BooleanSupplier hasClosed) {
        this(loop, openedMs, hasClosed, () -> false);
    }

    private Presence(LoopStalls loop, long openedMs, BooleanSupplier hasClosed, BooleanSupplier hasEnded) {
        this.hasEnded = hasEnded;
        this.loop = loop;
        this.openedMs = openedMs;
        this.hasClosed = hasClosed;
    }

    /** The presence of one stream of this connection. An ended stream awaits no reply, so its time does not matter. */
    public Presence ofStream(BooleanSupplier hasEnded) {
        return new Presence(loop, openedMs, hasClosed, hasEnded);
    }

    /**
     * The event loop has read bytes. If the socket was full during a stall, the client's host still has the rest of the
     * pipeline, and sends the close only behind that.
     */
    public void onBytes(long nowMs, int count) {
        backlogBytes = isInDoubt(nowMs) && loop.hasStalledSince(openedMs, nowMs) ? backlogBytes + count : 0;
        if (backlogBytes >= BACKLOG_BYTES) {
            backlogBytes = 0;
            pouringSinceMs = isPouring(nowMs) ? pouringSinceMs : nowMs;
            pouredMs = nowMs;
        }
    }

    private boolean isInDoubt(long nowMs) {
        return loop.isBehind(nowMs) || isPouring(nowMs);
    }

    private boolean isPouring(long nowMs) {
        return nowMs - pouringSinceMs < MAX_POURING_MS && !loop.isSilenceSince(pouredMs);
    }

    /** The event loop has seen the client close the connection, or its sending side. */
    public void onClosed(long nowMs) {
        if (closedMs == OPEN) {
            closedMs = nowMs;
            noteIfGone(loop, nowMs);
        }
    }

    /** Whether the client has closed at least its sending side, in a stall or not. */
    public boolean hasClosed() {
        return closedMs != OPEN || hasClosed.getAsBoolean();
    }

    /** Whether the event loop has seen the client close at least its sending side, at this time or earlier. */
    public boolean hadClosedAt(long ms) {
        return closedMs <= ms;
    }

    /** For the connection's own event loop. */
    public State state(long nowMs) {
        noteIfGone(loop, nowMs);
        return isGone ? State.GONE : isInDoubt(nowMs) ? State.IN_DOUBT : State.PRESENT;
    }

    /** For a lane, whose event loop may have stalled alone. */
    public State state(long nowMs, LoopStalls ofLane) {
        noteIfGone(ofLane, nowMs);
        return state(nowMs);
    }

    private void noteIfGone(LoopStalls stalls, long nowMs) {
        long seenMs = closedMs;
        boolean isInStall = !isGone && stalls.hasOutlasted(openedMs, seenMs == OPEN ? nowMs : seenMs, nowMs);
        if ((isInStall && (seenMs != OPEN || hasClosed.getAsBoolean()))
                || (stalls.hasStalledSince(openedMs, nowMs) && hasEnded.getAsBoolean())) {
            isGone = true;
        }
    }

    @Override
    public String toString() {
        return isGone ? "gone" : "present";
    }
}
