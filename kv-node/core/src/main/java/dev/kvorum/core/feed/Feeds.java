package dev.kvorum.core.feed;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.WatchMessage.KeyState;
import dev.kvorum.core.lane.WatchMessage.Poll;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.watch.Selection;
import dev.kvorum.core.ring.Key;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The feeds of the shards that a lane leads, within a bounded amount of memory. */
final class Feeds implements Leading.Listener {
    /** The bound for the feeds themselves, and again for their contents. */
    private static final int MAX_BYTES = 2 << 20;

    private static final int FEED_BYTES = 768;

    private final LaneState here;
    private final Leading leading;
    private final TreeMap<Integer, Map<Selection, Feed>> byShard = new TreeMap<>();
    private int feedBytes;
    private long contentBytes;
    private long nextRefreshMs = Long.MIN_VALUE;

    Feeds(LaneState here, Leading leading) {
        this.here = here;
        this.leading = leading;
    }

    /** The feed that the poll's bookmark names, with its lease renewed; null if it is over. */
    @Nullable
    Feed of(int shard, Poll poll) {
        Feed feed = find(shard, poll.selection());
        return feed != null && feed.id == poll.bookmark().feedId() ? feed : null;
    }

    /** The feed of the poll's selection, a new one if need be; null if there is no room. */
    @Nullable
    Feed open(int shard, Poll poll) {
        Feed feed = find(shard, poll.selection());
        if (feed == null && feedBytes < MAX_BYTES) {
            feed = new Feed(here, shard, poll);
            feedBytes += weight(feed);
            byShard.computeIfAbsent(shard, _ -> new LinkedHashMap<>()).put(feed.selection, feed);
        }
        return feed;
    }

    private @Nullable Feed find(int shard, Selection selection) {
        Map<Selection, Feed> feeds = byShard.get(shard);
        Feed feed = feeds == null ? null : feeds.get(selection);
        if (feed == null || feed.isOver()) {
            return null;
        }
        feed.onPolled();
        return feed;
    }

    private static int weight(Feed feed) {
        return FEED_BYTES + 2 * feed.selection.bytes().length;
    }

    @Override
    public void onDecided(int shard, long time, List<StoredObject> objects) {
        Map<Selection, Feed> feeds = byShard.isEmpty() ? null : byShard.get(shard);
        if (feeds == null) {
            return;
        }
        List<KeyState> states = objects.stream()
                .map(stored -> KeyState.of(stored, 0))
                .sorted(Comparator.comparingLong(KeyState::revision))
                .toList();
        for (Feed feed : feeds.values()) {
            contentBytes -= feed.bytes();
            feed.onDecided(time, states);
            contentBytes += feed.bytes();
        }
        if (contentBytes > 2L * MAX_BYTES) {
            trim(all());
        }
    }

    @Override
    public boolean awaitsChanges(int shard) {
        return byShard.containsKey(shard);
    }

    /** Their watches then subscribe again, and meet the mark. */
    @Override
    public void onCleared(int shard, int bucket) {
        Map<Selection, Feed> feeds = byShard.get(shard);
        for (Feed feed : feeds == null ? List.<Feed>of() : List.copyOf(feeds.values())) {
            if (Key.covers(bucket, feed.selection.bucket())) {
                feed.end();
            }
        }
    }

    @Override
    public void onTermEnded(int shard) {
        Map<Selection, Feed> feeds = byShard.remove(shard);
        if (feeds != null) {
            feeds.values().forEach(Feed::end);
        }
    }

    void look() {
        if (feedBytes == 0) {
            return;
        }
        byShard.values().forEach(feeds -> feeds.values().removeIf(Feed::isOver));
        byShard.values().removeIf(Map::isEmpty);
        List<Feed> all = all();
        feedBytes = all.stream().mapToInt(Feeds::weight).sum();
        trim(all);
        all.forEach(feed -> feed.look(leading));
        if (here.nowMs() >= nextRefreshMs) {
            nextRefreshMs = here.nowMs() + Feed.HOLD_MS;
            refresh(all);
        }
    }

    private List<Feed> all() {
        return byShard.values().stream()
                .flatMap(feeds -> feeds.values().stream())
                .toList();
    }

    /** Takes from the largest feeds first. */
    private void trim(List<Feed> all) {
        contentBytes = all.stream().mapToLong(Feed::bytes).sum();
        for (int each = MAX_BYTES / 8; contentBytes > MAX_BYTES && each > 0; each /= 2) {
            contentBytes = 0;
            for (Feed feed : all) {
                feed.trim(each);
                contentBytes += feed.bytes();
            }
        }
    }

    /** The time of an idle shard stands still. Without a flush, its next sweep would outdate the newest cursors. */
    private void refresh(List<Feed> all) {
        long staleMs = here.config.repair().removeAfterMs() / 10;
        all.stream()
                .filter(feed -> feed.idleMs() > staleMs)
                .map(feed -> feed.shard)
                .distinct()
                .forEach(shard -> leading.flush(shard, _ -> {}));
    }
}
