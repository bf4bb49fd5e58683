package dev.kvorum.core.feed;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.WatchMessage.Answer;
import dev.kvorum.core.lane.WatchMessage.Changes;
import dev.kvorum.core.lane.WatchMessage.Flush;
import dev.kvorum.core.lane.WatchMessage.FlushToList;
import dev.kvorum.core.lane.WatchMessage.Flushed;
import dev.kvorum.core.lane.WatchMessage.KeyState;
import dev.kvorum.core.lane.WatchMessage.Lag;
import dev.kvorum.core.lane.WatchMessage.Poll;
import dev.kvorum.core.lane.WatchMessage.Question;
import dev.kvorum.core.lane.WatchMessage.States;
import dev.kvorum.core.lane.WatchMessage.Unanswered;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.watch.Bookmark;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Answers the doors' questions as a shard's leader. */
final class Polls {
    private final LaneState here;
    private final Leading leading;
    private final Feeds feeds;
    private final MajorityScans scans;
    private final TrackingLogs logs;

    Polls(LaneState here, Leading leading, Feeds feeds, MajorityScans scans, TrackingLogs logs) {
        this.here = here;
        this.leading = leading;
        this.feeds = feeds;
        this.scans = scans;
        this.logs = logs;
    }

    void onQuestion(Question question, Consumer<Answer> door) {
        int shard = Watching.shardOf(here, question.slots());
        boolean leads = shard >= 0 && leading.leads(shard) && !here.hasStopped(shard);
        if (!leads && !(question instanceof WatchMessage.ReadView)) {
            door.accept(Unanswered.UNAVAILABLE);
            return;
        }
        switch (question) {
            case Flush _ ->
                leading.flushAfterIntents(
                        shard,
                        time -> door.accept(time.isEmpty() ? Unanswered.UNAVAILABLE : new Flushed(time.getAsLong())));
            case FlushToList flush -> onFlushToList(shard, flush, door);
            case Poll poll -> onPoll(shard, poll, door);
            case WatchMessage.Clear clear -> leading.clear(shard, clear, door);
            case WatchMessage.ReadView read -> leading.read(read, door);
            case WatchMessage.FindLogEnd find -> logs.onFindEnd(shard, find, door);
            case WatchMessage.FindSharedLogEnd find -> logs.onFindEnd(shard, find, door);
            case WatchMessage.ReadLog read -> logs.onRead(shard, read, door);
            case WatchMessage.CountReplicas _, WatchMessage.CountKeys _ ->
                throw new IllegalArgumentException("that is no flush or poll");
        }
    }

    /** An idle leader loads no key, and so would never find out that it has caught up. */
    private void onFlushToList(int shard, FlushToList flush, Consumer<Answer> door) {
        Leading.OwnStore store = leading.ownStore(shard);
        if (store != null && here.table().isLed(new Key(flush.bucket(), new byte[1]))) {
            store.catchUp(flush.bucket(), flush.slots());
        }
        leading.flushAfterIntents(
                shard,
                time -> door.accept(
                        time.isEmpty()
                                ? Unanswered.UNAVAILABLE
                                : withMark(shard, flush, flushed(shard, flush, time.getAsLong()))));
    }

    private Answer withMark(int shard, FlushToList flush, Answer flushed) {
        long mark = leading.marks(shard).revisionOf(flush.bucket());
        return mark == 0
                ? flushed
                : new WatchMessage.Marked(mark, flushed instanceof WatchMessage.Complete complete ? complete : null);
    }

    private Answer flushed(int shard, FlushToList flush, long time) {
        Leading.OwnStore store = leading.ownStore(shard);
        return store != null && here.votes() && store.isComplete(flush.slots())
                ? new WatchMessage.Complete(here.self, here.entry(shard).epoch())
                : new Flushed(time);
    }

    private void onPoll(int shard, Poll poll, Consumer<Answer> door) {
        Feed feed = feeds.of(shard, poll);
        Key any = new Key(poll.selection().bucket(), new byte[1]);
        if (!here.table().isLed(any) || here.table().isDeleted(any)) {
            // The door knows of a new bucket before this node does, or has yet to hear of a deletion.
            door.accept(Unanswered.UNAVAILABLE);
        } else if (poll.bookmark().scan() != null) {
            scans.read(
                    shard,
                    poll,
                    page -> door.accept(page.isEmpty() ? Unanswered.UNAVAILABLE : onPage(shard, poll, page.get())));
        } else if (feed != null && feed.continues(poll.bookmark())) {
            feed.serve(poll, door);
        } else {
            subscribe(shard, poll, door);
        }
    }

    /** The flush also proves that this node still leads. A former leader could show a state older than one seen. */
    private void subscribe(int shard, Poll poll, Consumer<Answer> door) {
        Feed feed = feeds.open(shard, poll);
        if (feed == null) {
            door.accept(Unanswered.OVERLOADED);
        } else {
            leading.flushAfterIntents(
                    shard,
                    time -> door.accept(
                            time.isEmpty() || feed.isOver()
                                    ? Unanswered.UNAVAILABLE
                                    : onFlushed(feed, poll, time.getAsLong())));
        }
    }

    private Answer onFlushed(Feed feed, Poll poll, long time) {
        feed.onFlushed(time);
        Bookmark bookmark = poll.bookmark();
        // A bookmark from the future is left over from writes that the shard has lost.
        if (bookmark.after() > time || bookmark.isBehind(here.horizons.ms(feed.shard))) {
            return Unanswered.FORGOTTEN;
        }
        if (bookmark.after() > 0 && isClearedAfter(bookmark.after(), feed.shard, poll)) {
            return Unanswered.FORGOTTEN;
        }
        return feed.continues(bookmark)
                ? feed.changes(poll)
                : new Changes(List.of(), bookmark.scanningAfter(time, feed.id), Lag.SOME);
    }

    /** The deletions that follow a mark come late, and the watch would take the keys for present until then. */
    private boolean isClearedAfter(long revision, int shard, Poll poll) {
        return leading.marks(shard).revisionOf(poll.selection().bucket()) > revision;
    }

    private Answer onPage(int shard, Poll poll, States page) {
        Bookmark bookmark = poll.bookmark();
        if (leading.ownStore(shard) == null
                && here.settings(new Key(poll.selection().bucket(), new byte[1]))
                        .isRedis()) {
            // It does not know the marks before its first round.
            return Unanswered.UNAVAILABLE;
        }
        // A SCAN has no feed, and cannot begin again. A watch without one meets the mark when it subscribes.
        if (bookmark.feedId() != 0
                && isClearedAfter(Objects.requireNonNull(bookmark.scan()).flushed(), shard, poll)) {
            return Unanswered.FORGOTTEN;
        }
        if (bookmark.isBehind(page.horizonMs())) {
            return Unanswered.FORGOTTEN;
        }
        Feed feed = feeds.of(shard, poll);
        if (feed != null) {
            feed.onPage(page);
        }
        Bookmark.Scanning scan = Objects.requireNonNull(bookmark.scan());
        List<StoredObject> objects = new ArrayList<>();
        ClearMarks marks = leading.marks(shard);
        for (KeyState state : page.keys()) {
            KvObject object = state.object();
            if (object != null && marks.hides(state.key(), object)) {
                continue;
            }
            // An expired value is left out, because its deletion follows. A first listing needs no tombstones.
            if (object != null
                    && (object.newest(Hlc.millis(here.expiryTime(scan.flushed()))) != null
                            || (state.expiresAtMs() == 0 && bookmark.after() > 0))) {
                objects.add(new StoredObject(state.key(), object));
            }
        }
        return new Changes(objects, advanced(bookmark, scan, page, feed == null ? 0 : feed.id), Lag.SOME);
    }

    private static Bookmark advanced(Bookmark bookmark, Bookmark.Scanning scan, States page, long feedId) {
        long cursor = scan.cursor();
        for (KeyState state : page.keys()) {
            cursor = state.expiresAtMs() == 0 ? cursor : UpcomingExpiries.before(state.expiresAtMs(), cursor);
        }
        if (page.reached() == null) {
            return new Bookmark(scan.flushed(), cursor, feedId, null);
        }
        var next = new Bookmark.Scanning(scan.flushed(), cursor, page.reached());
        return new Bookmark(bookmark.after(), bookmark.cursor(), feedId, next);
    }
}
