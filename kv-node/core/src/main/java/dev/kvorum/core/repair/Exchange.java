package dev.kvorum.core.repair;

import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.NodeId;

/**
 * One phase of anti-entropy or of a cut with another replica: comparing hashes, or fetching objects. It waits for one
 * answer at a time, from that replica or from the local store.
 */
abstract sealed class Exchange permits Descent, Fetch, Vouching {

    /** The timeout for an answer. Without it, a request lost on a broken connection would stall anti-entropy. */
    static final int PATIENCE_MS = 10_000;

    final LaneState here;
    final NodeId peer;

    private long id;
    private long askedMs;
    private boolean waits;

    Exchange(LaneState here, NodeId peer) {
        this.here = here;
        this.peer = peer;
    }

    /** Returns the id for the next request. Late or repeated answers to earlier ones are ignored from now on. */
    final long nextQuestion() {
        id = here.nextId();
        askedMs = here.nowMs();
        waits = true;
        return id;
    }

    final void stopWaiting() {
        waits = false;
    }

    final boolean waits() {
        return waits;
    }

    final boolean awaits(long answerId) {
        return waits && id == answerId;
    }

    final boolean isOverdue() {
        return waits && here.nowMs() - askedMs > PATIENCE_MS;
    }

    abstract boolean isDone();
}
