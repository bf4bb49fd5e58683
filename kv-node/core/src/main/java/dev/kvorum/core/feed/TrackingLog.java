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
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;

/**
 * The latest changed keys of some buckets in one shard and term, for all nodes whose clients track them. Unlike a
 * {@link Feed}, it has no values, and a reader that has missed changes cannot catch up.
 */
final class TrackingLog {

    /** A log ends when nobody has asked for this long. */
    private static final int LEASE_MS = 2 * Feed.HOLD_MS;

    private static final int KEPT_MS = 5_000;
    private static final int MAX_HELD = 4_096;

    private record Held(LogPosition after, Consumer<Answer> door, long endMs) {}

    private final LaneState here;
    private final ArrayDeque<KeyChange> changes = new ArrayDeque<>();
    private final ArrayDeque<Held> held = new ArrayDeque<>(1);

    /** By base number. A bucket leaves the first two when no question has named it for a whole lease. */
    private final BitSet logged = new BitSet();

    private final BitSet expiring = new BitSet();
    private final BitSet renewed = new BitSet();
    private final BitSet renewedExpiring = new BitSet();
    private long leaseBeganMs;
    private LogPosition end;
    private long bytes;
    private long askedMs;
    private long agedMs;
    private long agedOffset;

    TrackingLog(LaneState here) {
        this.here = here;
        this.end = new LogPosition(here.session(), here.nextId(), 0);
        this.askedMs = here.nowMs();
        this.agedMs = askedMs;
        this.leaseBeganMs = askedMs;
    }

    LogPosition end() {
        return end;
    }

    boolean isAbandoned() {
        return here.nowMs() - askedMs > LEASE_MS;
    }

    void noteExpiries() {
        here.trackedExpiries.or(expiring);
    }

    void renew(BitSet buckets, BitSet withExpiries) {
        askedMs = here.nowMs();
        logged.or(buckets);
        renewed.or(buckets);
        expiring.or(withExpiries);
        renewedExpiring.or(withExpiries);
    }

    /** A reader that has only been slow must learn that it misses changes from here on. */
    void endLeases() {
        if (here.nowMs() - leaseBeganMs > LEASE_MS) {
            leaseBeganMs = here.nowMs();
            logged.stream().filter(bucket -> !renewed.get(bucket)).forEach(bucket -> note(bucket, KeyChange.UNLOGGED));
            logged.and(renewed);
            expiring.and(renewedExpiring);
            renewed.clear();
            renewedExpiring.clear();
        }
    }

    void onDecided(List<StoredObject> objects) {
        int before = changes.size();
        for (StoredObject stored : objects) {
            if (!stored.key().isHidden() && logged.get(stored.key().baseBucket())) {
                changes.add(new KeyChange(stored.key(), stored.object().highestHlc()));
                bytes += changes.getLast().weightBytes();
            }
        }
        if (changes.size() > before) {
            end = end.plus(changes.size() - before);
            release(Long.MAX_VALUE);
        }
    }

    void onCleared(int baseBucket) {
        if (logged.get(baseBucket)) {
            note(baseBucket, KeyChange.FLUSHED);
        }
    }

    private void note(int baseBucket, long event) {
        changes.add(new KeyChange(new Key(baseBucket, new byte[0]), event));
        bytes += changes.getLast().weightBytes();
        end = end.plus(1);
        release(Long.MAX_VALUE);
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
