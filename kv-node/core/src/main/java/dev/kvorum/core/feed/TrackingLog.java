package dev.kvorum.core.feed;

import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.WatchMessage.Answer;
import dev.kvorum.core.lane.WatchMessage.KeyChange;
import dev.kvorum.core.lane.WatchMessage.Lag;
import dev.kvorum.core.lane.WatchMessage.LogPosition;
import dev.kvorum.core.lane.WatchMessage.Logged;
import dev.kvorum.core.lane.WatchMessage.ReadLog;
import dev.kvorum.core.lane.WatchMessage.Unanswered;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.Key;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;

/**
 * The latest changed keys of one bucket in one shard and term, for all nodes whose clients track the bucket. Unlike a
 * {@link Feed}, it has no values, and a reader that has missed changes cannot catch up.
 */
final class TrackingLog {

    /** A log ends when nobody has asked for this long. */
    private static final int LEASE_MS = 2 * Feed.HOLD_MS;

    private static final int KEPT_MS = 5_000;
    private static final int MAX_HELD = 4_096;

    private record Held(LogPosition after, Consumer<Answer> door, long endMs) {}

    final int bucket;

    private final LaneState here;
    private final ArrayDeque<KeyChange> changes = new ArrayDeque<>();
    private final ArrayDeque<Held> held = new ArrayDeque<>(1);
    private LogPosition end;
    private long bytes;
    private long askedMs;
    private long agedMs;
    private long agedOffset;
    private long expiriesUntilMs = Long.MIN_VALUE;

    TrackingLog(LaneState here, int bucket) {
        this.here = here;
        this.bucket = bucket;
        this.end = new LogPosition(here.session(), here.nextId(), 0);
        this.askedMs = here.nowMs();
        this.agedMs = askedMs;
    }

    LogPosition end() {
        return end;
    }

    boolean isAbandoned() {
        return here.nowMs() - askedMs > LEASE_MS;
    }

    boolean logsExpiries() {
        return here.nowMs() < expiriesUntilMs;
    }

    void renew(boolean logsExpiries) {
        askedMs = here.nowMs();
        expiriesUntilMs = logsExpiries ? askedMs + LEASE_MS : expiriesUntilMs;
    }

    void onDecided(List<StoredObject> objects) {
        int before = changes.size();
        for (StoredObject stored : objects) {
            if (Key.covers(bucket, stored.key().bucket())) {
                changes.add(new KeyChange(stored.key(), stored.object().highestHlc()));
                bytes += changes.getLast().weightBytes();
            }
        }
        if (changes.size() > before) {
            end = end.plus(changes.size() - before);
            release(Long.MAX_VALUE);
        }
    }

    long bytes() {
        return bytes;
    }

    void trim(long maxBytes) {
        while (bytes > maxBytes) {
            bytes -= changes.remove().weightBytes();
        }
    }

    /** Readers fetch a change within moments, so quiet logs can leave the room to busy ones. */
    void dropOld() {
        if (here.nowMs() - agedMs >= KEPT_MS) {
            while (changes.size() > end.offset() - agedOffset) {
                bytes -= changes.remove().weightBytes();
            }
            agedMs = here.nowMs();
            agedOffset = end.offset();
        }
    }

    void serve(ReadLog read, Consumer<Answer> door) {
        if (read.lag() == Lag.SOME || !read.after().equals(end)) {
            door.accept(after(read.after()));
        } else if (held.size() >= MAX_HELD) {
            door.accept(Unanswered.OVERLOADED);
        } else {
            held.add(new Held(read.after(), door, here.nowMs() + Feed.HOLD_MS));
        }
    }

    private Answer after(LogPosition position) {
        long count = end.offset() - position.offset();
        if (!position.isInLogOf(end) || count > changes.size()) {
            return Unanswered.FORGOTTEN;
        }
        List<KeyChange> newest = changes.reversed().stream().limit(count).toList();
        return newest.stream().mapToLong(KeyChange::weightBytes).sum() > TrackingLogs.MAX_BYTES
                ? Unanswered.FORGOTTEN
                : new Logged(newest.reversed());
    }

    /** All that wait stand at the same position. */
    void release(long untilMs) {
        Answer answer = null;
        while (!held.isEmpty() && held.getFirst().endMs <= untilMs) {
            Held next = held.remove();
            answer = answer == null ? after(next.after) : answer;
            next.door.accept(answer);
        }
    }

    void close() {
        while (!held.isEmpty()) {
            held.remove().door.accept(Unanswered.FORGOTTEN);
        }
    }
}
