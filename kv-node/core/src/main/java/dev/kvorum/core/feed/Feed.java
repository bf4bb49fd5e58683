package dev.kvorum.core.feed;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.WatchMessage.Answer;
import dev.kvorum.core.lane.WatchMessage.Changes;
import dev.kvorum.core.lane.WatchMessage.KeyState;
import dev.kvorum.core.lane.WatchMessage.Lag;
import dev.kvorum.core.lane.WatchMessage.Poll;
import dev.kvorum.core.lane.WatchMessage.States;
import dev.kvorum.core.lane.WatchMessage.Unanswered;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.watch.Bookmark;
import dev.kvorum.core.lane.watch.Selection;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Consumer;

/**
 * The latest changes of one selection in one shard and term, shared by all watches of that selection. It keeps only the
 * newest object of each key. A watch that needs more than it has kept must scan.
 */
final class Feed {
    /** How long a poll waits for a change. */
    static final int HOLD_MS = 10_000;

    /** A feed ends when nobody has polled for this long. */
    private static final int LEASE_MS = 2 * HOLD_MS;

    private static final int KEPT_PAGES = 8;
    private static final int ENTRY_BYTES = 256;
    private static final int MAX_HELD = 1_024;
    private static final int READS_AT_ONCE = 64;

    private record Held(Poll poll, Consumer<Answer> door, long endMs) {}

    final long id;
    final int shard;
    final Selection selection;

    private final LaneState here;
    private final long mostBytes;
    private final long begunMs;

    /** In the order of their revisions. */
    private final SequencedMap<Key, KeyState> changes = new LinkedHashMap<>();

    private final UpcomingExpiries expiries = new UpcomingExpiries();
    private final ArrayDeque<Held> held = new ArrayDeque<>(1);
    private final List<OwnRead> reads = new ArrayList<>();

    /** The feed has all changes after this revision, up to {@link #time}. */
    private long since;

    private long time;
    private long timedMs;
    private int changeBytes;
    private long polledMs;
    private long rescanFromMs;
    private Stage stage = Stage.FLUSHING;

    private enum Stage {
        FLUSHING,
        /** No watch has scanned to the end yet, so not all expiries are known. */
        SCANNING,
        SERVING,
        OVER
    }

    Feed(LaneState here, int shard, Poll first) {
        this.here = here;
        this.id = here.nextId();
        this.shard = shard;
        this.selection = first.selection();
        this.mostBytes = (long) KEPT_PAGES * first.pageBytes();
        this.begunMs = here.nowMs();
        this.polledMs = begunMs;
        this.timedMs = begunMs;
    }

    /** About what the state takes on the heap. */
    static int weight(KeyState state) {
        return ENTRY_BYTES + state.sizeBytes();
    }

    int bytes() {
        return changeBytes + expiries.bytes();
    }

    /** For how long the shard has decided no later time. */
    long idleMs() {
        return here.nowMs() - timedMs;
    }

    boolean isOver() {
        return stage == Stage.OVER;
    }

    boolean continues(Bookmark bookmark) {
        return stage == Stage.SERVING && bookmark.after() >= since;
    }

    void onPolled() {
        polledMs = here.nowMs();
    }

    void onFlushed(long flushed) {
        reach(flushed);
        if (stage == Stage.FLUSHING) {
            since = Math.max(since, flushed);
            stage = Stage.SCANNING;
        }
    }

    /** Takes a page of a scan that began after a flush for this feed. */
    void onPage(States page) {
        for (KeyState state : page.keys()) {
            if (state.revision() > time && selection.match() == Selection.Match.PREFIX) {
                // A later leader has written this, so the feed could take the watch back to an older state.
                end();
            } else if (!changes.containsKey(state.key())) {
                expiries.note(state);
            }
        }
        trim(mostBytes);
        if (page.reached() == null && stage == Stage.SCANNING) {
            stage = Stage.SERVING;
            rescanFromMs = here.nowMs() + Math.min(HOLD_MS, 4 * (here.nowMs() - begunMs));
        }
    }

    /** Takes the objects of a decided round, in the order of their revisions. */
    void onDecided(long decided, List<KeyState> states) {
        reach(decided);
        boolean hasChanged = false;
        for (KeyState state : states) {
            if (selection.contains(state.key())) {
                KeyState former = changes.putLast(state.key(), state);
                changeBytes += weight(state) - (former == null ? 0 : weight(former));
                expiries.note(state);
                hasChanged = true;
            }
        }
        if (hasChanged) {
            release(Long.MAX_VALUE);
            trim(mostBytes);
        }
    }

    private void reach(long decided) {
        if (decided > time) {
            time = decided;
            timedMs = here.nowMs();
        }
    }

    /** Keeps at most so many bytes of changes, and as many of expiries. */
    void trim(long bytes) {
        while (changeBytes > bytes) {
            KeyState oldest = Objects.requireNonNull(changes.pollFirstEntry()).getValue();
            changeBytes -= weight(oldest);
            since = Math.max(since, oldest.revision());
        }
        expiries.trim(bytes);
    }

    void serve(Poll poll, Consumer<Answer> door) {
        Changes found = changes(poll);
        if (poll.lag() == Lag.SOME || !found.objects().isEmpty()) {
            door.accept(found);
        } else if (held.size() >= MAX_HELD) {
            door.accept(Unanswered.OVERLOADED);
        } else {
            held.add(new Held(poll, door, here.nowMs() + HOLD_MS));
        }
    }

    /** A page never ends between two keys of one revision, because a bookmark could not tell them apart. */
    Changes changes(Poll poll) {
        List<KeyState> newer = changes.sequencedValues().reversed().stream()
                .takeWhile(state -> state.revision() > poll.bookmark().after())
                .toList();
        List<StoredObject> page = new ArrayList<>();
        long reached = 0;
        int bytes = 0;
        for (KeyState state : newer.reversed()) {
            if (bytes >= poll.pageBytes() && state.revision() > reached) {
                return new Changes(page, bookmark(reached), Lag.SOME);
            }
            page.add(new StoredObject(state.key(), Objects.requireNonNull(state.object())));
            reached = state.revision();
            bytes += state.sizeBytes();
        }
        return new Changes(page, bookmark(time), Lag.NONE);
    }

    private Bookmark bookmark(long reached) {
        return new Bookmark(reached, UpcomingExpiries.before(expiries.firstMs(), reached), id, null);
    }

    private void release(long untilMs) {
        while (!held.isEmpty() && held.getFirst().endMs <= untilMs) {
            Held next = held.remove();
            next.door.accept(isOver() ? Unanswered.UNAVAILABLE : changes(next.poll));
        }
    }

    void look(Leading leading) {
        release(here.nowMs());
        // The shard's time may be ahead. A read that comes too early is repeated.
        long timeMs = Math.max(here.wallMs(), Hlc.millis(here.expiryTime(Hlc.plus(time, idleMs()))));
        reads.removeIf(OwnRead::isAnswered);
        if (here.nowMs() - polledMs > LEASE_MS || !leading.leads(shard)) {
            end();
        } else if (stage == Stage.SERVING && reads.isEmpty() && expiries.firstMs() <= timeMs) {
            expire(expiries.due(timeMs, READS_AT_ONCE), leading);
        }
    }

    private void expire(List<KeyState> due, Leading leading) {
        if (due.isEmpty() && here.nowMs() >= rescanFromMs) {
            // A forgotten expiry is due. The scan for the next feed finds it.
            end();
        }
        for (KeyState state : due) {
            if (!isOver()) {
                var call = new OwnRead(here, state.key(), read -> read.ifPresent(object -> onRead(state, object)));
                leading.take(shard, call.among(reads));
            }
        }
    }

    private void onRead(KeyState due, KvObject object) {
        if (!object.isAbsent()) {
            expiries.note(KeyState.of(new StoredObject(due.key(), object), 0));
        } else if (expiries.has(due)) {
            // A sweep came first, so there will be no tombstone. At the next feed, the watches meet its horizon.
            end();
        }
    }

    void end() {
        stage = Stage.OVER;
        release(Long.MAX_VALUE);
    }
}
