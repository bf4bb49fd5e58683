package dev.kvorum.core.feed;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.WatchMessage.KeyState;
import dev.kvorum.core.lane.WatchMessage.Lag;
import dev.kvorum.core.lane.WatchMessage.Poll;
import dev.kvorum.core.lane.WatchMessage.States;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.watch.Bookmark;
import dev.kvorum.core.lane.watch.Selection;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The next keys to expire of one bucket, in one shard and term. It learns them from a scan of a majority, and from the
 * rounds that are decided meanwhile and afterwards. If they do not all fit its memory, it forgets the latest, and scans
 * again shortly before the first of those is due. A key that it knows by an outdated state only costs a needless read.
 */
final class ExpirySchedule {
    private static final int RETRY_MS = 250;
    private static final int MAX_PAGE_BYTES = 64 << 10;

    /** A scan waits while this many keys are due, so one scan serves any number of keys that expire together. */
    private static final int MAX_BACKLOG = 256;

    private enum Stage {
        UNSCANNED,
        FLUSHING,
        SCANNING,
        SCANNED
    }

    final int shard;
    final int bucket;

    private final LaneState here;
    private final Selection selection;
    private final UpcomingExpiries expiries = new UpcomingExpiries();
    private Stage stage = Stage.UNSCANNED;
    private int mostBytes;
    private @Nullable Key reached;
    private long scanBegunMs;
    private long lastScanMs;
    private long scansFromMs = Long.MIN_VALUE;
    private long readsFromMs = Long.MIN_VALUE;
    private long decidedTimeMs;
    private long decidedAtMs;

    ExpirySchedule(LaneState here, int shard, Selection selection) {
        this.here = here;
        this.shard = shard;
        this.bucket = Key.baseOf(selection.bucket());
        this.selection = selection;
        this.decidedAtMs = here.nowMs();
    }

    void limitTo(int bytes) {
        mostBytes = bytes;
        expiries.trim(mostBytes);
    }

    /** The time by which the shard's values expire. A shard's time that is ahead runs at 15/16 of the clock. */
    private long timeMs() {
        long shardTime = Hlc.plus(0, decidedTimeMs + (here.nowMs() - decidedAtMs) * 15 / 16);
        return Math.max(here.wallMs(), Hlc.millis(here.expiryTime(shardTime)));
    }

    void onDecided(long time, List<StoredObject> objects) {
        if (Hlc.millis(time) > decidedTimeMs) {
            decidedTimeMs = Hlc.millis(time);
            decidedAtMs = here.nowMs();
        }
        for (StoredObject stored : objects) {
            if (Key.covers(selection.bucket(), stored.key().bucket())) {
                note(KeyState.of(stored, Long.MAX_VALUE));
            }
        }
    }

    /** A key that expires after a forgotten one is left to the next scan, so the memory empties before that. */
    private void note(KeyState state) {
        boolean isLeft = state.expiresAtMs() >= expiries.forgottenMs() && state.expiresAtMs() > timeMs();
        expiries.note(isLeft ? new KeyState(state.key(), state.revision(), 0, null) : state);
        expiries.trim(mostBytes);
    }

    /** Hands out keys that are due. The result of reading each must be given to {@link #onRead}. */
    List<KeyState> takeDue(int most) {
        if (here.nowMs() < readsFromMs || expiries.firstMs() > timeMs()) {
            return List.of();
        }
        List<KeyState> due = expiries.due(timeMs(), most);
        due.forEach(expiries::remove);
        return due;
    }

    /** A read that has failed, or has come too early by the shard's time, is repeated after a pause. */
    void onRead(KeyState due, Optional<KvObject> found) {
        KeyState state = found.map(object -> KeyState.of(new StoredObject(due.key(), object), Long.MAX_VALUE))
                .orElse(due);
        if (state.revision() == due.revision()) {
            readsFromMs = here.nowMs() + RETRY_MS;
        }
        note(state);
    }

    /** The flush gets the writes into the stores that this schedule has not seen, or has forgotten. */
    void beginScanIfDue(Leading leading) {
        boolean runsOut = stage == Stage.SCANNED
                && expiries.bytes() <= mostBytes / 2
                && expiries.forgottenMs() <= timeMs() + 2 * lastScanMs;
        if ((stage == Stage.UNSCANNED || runsOut) && here.nowMs() >= scansFromMs) {
            stage = Stage.FLUSHING;
            scanBegunMs = here.nowMs();
            expiries.expectForgotten();
            leading.flush(shard, time -> {
                stage = time.isPresent() ? Stage.SCANNING : Stage.UNSCANNED;
                scansFromMs = time.isPresent() ? here.nowMs() : here.nowMs() + RETRY_MS;
            });
        }
    }

    boolean wantsPage() {
        int backlog = Math.clamp(mostBytes / 1_024, 1, MAX_BACKLOG);
        return stage == Stage.SCANNING
                && here.nowMs() >= scansFromMs
                && expiries.due(timeMs(), backlog).size() < backlog;
    }

    void readPage(MajorityScans scans, Runnable done) {
        long askedMs = here.nowMs();
        // The replicas leave out the objects up to the bookmark's revision, which here are all.
        var bookmark = new Bookmark(Long.MAX_VALUE, 0, 0, new Bookmark.Scanning(0, 0, reached));
        var poll = new Poll(selection, bookmark, Math.clamp(mostBytes / 16, 1, MAX_PAGE_BYTES), Lag.SOME);
        scans.read(shard, poll, page -> {
            if (page.isPresent()) {
                onPage(page.get(), askedMs);
            } else {
                scansFromMs = here.nowMs() + RETRY_MS;
            }
            done.run();
        });
    }

    private void onPage(States page, long askedMs) {
        here.throttle.spend(page.keys().stream().mapToLong(KeyState::sizeBytes).sum(), askedMs, here.nowMs());
        page.keys().forEach(this::note);
        reached = page.reached();
        if (reached == null) {
            stage = Stage.SCANNED;
            lastScanMs = here.nowMs() - scanBegunMs;
        }
    }
}
