package dev.kvorum.core.feed;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.WatchMessage.KeyState;
import dev.kvorum.core.lane.state.LaneState;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads keys when they expire, in buckets that publish the event {@code expired}. The read deletes the key, which makes
 * the event. It knows only keys that this lane has written as the leader, and of these the earliest to expire.
 */
final class DueKeys implements Leading.Listener {
    private static final int MAX_BYTES = 2 << 20;
    private static final int READS_AT_ONCE = 128;

    private final LaneState here;
    private final UpcomingExpiries expiries = new UpcomingExpiries();
    private final List<OwnRead> reads = new ArrayList<>();

    DueKeys(LaneState here) {
        this.here = here;
    }

    @Override
    public void onDecided(int shard, long time, List<StoredObject> objects) {
        if (!here.audience.wantsEvents()) {
            return;
        }
        for (StoredObject stored : objects) {
            if (!stored.key().isHidden()
                    && here.audience.wantsExpiries(stored.key().baseBucket())) {
                expiries.note(KeyState.of(stored, 0));
            }
        }
        expiries.trim(MAX_BYTES);
    }

    @Override
    public void onTermEnded(int shard) {
        // The next term is often this node's too, so the keys stay until they are due.
    }

    void look(Leading leading) {
        reads.removeIf(OwnRead::isAnswered);
        if (expiries.bytes() == 0) {
            return;
        }
        for (KeyState due : expiries.due(here.wallMs(), READS_AT_ONCE - reads.size())) {
            int shard = here.shardOf(due.key());
            expiries.remove(due);
            if (leading.leads(shard)) {
                reads.add(new OwnRead(here, due.key(), _ -> {}));
                leading.take(shard, reads.getLast());
            }
        }
    }
}
