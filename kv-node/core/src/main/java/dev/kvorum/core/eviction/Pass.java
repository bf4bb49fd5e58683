package dev.kvorum.core.eviction;

import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.ring.Key;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One scan of a cache's keys in one shard. It counts them exactly, although they are written meanwhile. */
final class Pass {
    final int shard;

    /** The present sum of the keys up to {@link #after}. */
    Tally passed = Tally.NONE;

    @Nullable
    Key after;

    /** The id of the page that is being read; 0 if there is none. */
    long scanId;

    long askedMs;
    boolean isThrottled;

    /** The keys ahead whose newest object that page may or may not show. */
    private final Map<Key, Tally> racing = new LinkedHashMap<>();

    Pass(int shard) {
        this.shard = shard;
    }

    void onChanged(Key key, Tally before, Tally now) {
        if (isPassed(key)) {
            passed = passed.plus(now).minus(before);
        } else {
            onStoring(key, now);
        }
    }

    /** Takes an object that is on its way to the disk. */
    void onStoring(Key key, Tally now) {
        if (scanId != 0 && !isPassed(key)) {
            racing.put(key, now);
        }
    }

    private boolean isPassed(Key key) {
        return after != null && Key.STORE_ORDER.compare(key, after) <= 0;
    }

    /** Counts the page, and returns whether it was the last. The function sees the objects that are still current. */
    boolean onPage(Scanned page, Function<StoredObject, Tally> current) {
        after = page.cursor();
        for (StoredObject stored : page.objects()) {
            if (!racing.containsKey(stored.key())) {
                passed = passed.plus(current.apply(stored));
            }
        }
        racing.forEach((key, now) -> passed = after == null || isPassed(key) ? passed.plus(now) : passed);
        endPage();
        return after == null;
    }

    void endPage() {
        scanId = 0;
        racing.clear();
    }
}
