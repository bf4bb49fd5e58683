package dev.kvorum.core.repair;

import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.NodeId;
import org.jspecify.annotations.Nullable;

/** A step of a {@link Copy} that reads from one source. It waits for one answer at a time, and reports to its copy. */
abstract sealed class CopyStep permits Pulling, Matching, Paging {

    private static final int MAX_SILENCE_MS = 16_000;

    final Copy copy;
    final LaneState here;
    final NodeId source;

    /** The id of what the step has last asked of its source or of the disk. */
    long id;

    private @Nullable ReplicationMessage question;
    private long repeatMs;
    private int silenceMs;

    CopyStep(Copy copy, NodeId source) {
        this.copy = copy;
        this.here = copy.copies.here;
        this.source = source;
    }

    abstract void begin();

    /** Called when the copy is given up. */
    void cancel() {}

    final long epoch() {
        return here.entry(copy.shard).epoch();
    }

    final void ask(ReplicationMessage message) {
        question = message;
        silenceMs = Copy.RETRY_MS;
        repeatMs = here.nowMs() + silenceMs;
        here.send(source, message);
    }

    /** Whether an answer from this node counts. Only the first does, if the question was repeated. */
    final boolean takeAnswer(NodeId from) {
        if (question == null || !from.equals(source) || !copy.isSource(from)) {
            return false;
        }
        question = null;
        return true;
    }

    /**
     * Repeats an unanswered question, less and less often: a slow disk may need seconds for a page. The step fails only
     * if the source is unreachable.
     */
    void onTick() {
        if (question == null) {
            return;
        }
        if (!here.view().isLive(source) && (here.nowMs() >= repeatMs || silenceMs > Copy.RETRY_MS)) {
            copy.onFailed();
        } else if (here.nowMs() >= repeatMs) {
            silenceMs = Math.min(MAX_SILENCE_MS, 2 * silenceMs);
            repeatMs = here.nowMs() + silenceMs;
            here.send(source, question);
        }
    }
}
