package dev.kvorum.core.redis.streams;

import dev.kvorum.core.redis.ordered.End;
import dev.kvorum.core.resp.Answer;
import org.jspecify.annotations.Nullable;

/**
 * Counts how far a group has read, and how far it is behind, by the rules of Redis 7.2. Both counts include entries
 * that are gone, so a gap that {@code XDEL} has left can make them unknown.
 */
final class Lag {

    static final long UNKNOWN = -1;

    private final StreamLog log;
    private final StreamLog.Header header;

    /** Read only when it is needed, because it may lie on a page of its own. */
    private @Nullable StreamId first;

    Lag(StreamLog log) {
        this.log = log;
        this.header = log.header();
    }

    /** A group's count of read entries after it has also read the next one, which has this id. */
    long afterReading(StreamId id, long entriesRead) {
        return entriesRead != UNKNOWN && !hasGapFrom(id) ? Math.max(entriesRead, entriesRead + 1) : addedUpTo(id);
    }

    /** How many entries were added after the group's last one; nil if that is unknown. */
    Answer of(ConsumerGroup group) {
        boolean isCounted = header.added() > 0 && group.entriesRead() != UNKNOWN && !hasGapFrom(group.lastDelivered());
        long read = isCounted ? group.entriesRead() : addedUpTo(group.lastDelivered());
        return read == UNKNOWN ? Answer.NIL : Answer.integer(header.added() - read);
    }

    private boolean hasGapFrom(StreamId id) {
        return !id.isAfter(header.highestDeleted()) && hasGap();
    }

    private boolean hasGap() {
        StreamId deleted = header.highestDeleted();
        return header.length() > 0 && !deleted.equals(StreamId.LOWEST) && !first().isAfter(deleted);
    }

    private long addedUpTo(StreamId id) {
        if (header.added() == 0) {
            return 0;
        } else if (id.isAfter(header.last())) {
            return UNKNOWN;
        } else if (header.length() == 0 || id.equals(header.last())) {
            return header.added();
        } else if (hasGap() || id.isAfter(first())) {
            return UNKNOWN;
        }
        return header.added() - header.length() + (id.equals(first()) ? 1 : 0);
    }

    private StreamId first() {
        if (first == null) {
            first = log.idAt(End.FIRST);
        }
        return first;
    }
}
