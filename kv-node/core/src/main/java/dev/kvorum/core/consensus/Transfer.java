package dev.kvorum.core.consensus;

import dev.kvorum.core.consensus.log.Mark;
import dev.kvorum.core.consensus.log.Position;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot that a leader is sending to one replica. Each piece is sent after the replica has confirmed the one before
 * it.
 */
final class Transfer {

    final long id;

    /**
     * The last log position that the snapshot includes, and the group's configuration there; null until the first piece
     * is loaded.
     */
    @Nullable
    Mark mark;

    long offset;
    long askedMs;

    Transfer(long id, long nowMs) {
        this.id = id;
        askedMs = nowMs;
    }

    /**
     * Whether the receiving replica has installed the snapshot, or no longer needs one because the leader's log has all
     * the entries that it lacks.
     */
    boolean isDone(long match, Position base) {
        return match >= base.index() || (mark != null && match >= mark.index());
    }

    boolean isOf(long markIndex) {
        return mark != null && mark.index() == markIndex;
    }
}
