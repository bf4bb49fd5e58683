package dev.kvorum.core.leader.request;

import dev.kvorum.core.leader.journal.Held;
import dev.kvorum.core.leader.journal.HeldKeys;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The keys that one request has pinned in the leader's memory, those that it still lacks, and their size. */
public final class RequestKeys {

    /** About the heap for the bookkeeping of one key. */
    private static final int KEY_BYTES = 256;

    static final int FIRST_LOADS = 16;

    /** What a run takes from the object cache is charged only afterwards. */
    private static final int MAX_CACHED_BYTES = 1 << 20;

    private final HeldKeys all;
    private final List<Held> pinned = new ArrayList<>(2);

    /** How many of the pinned keys are being loaded. */
    private int missing;

    /** The keys that the last run has lacked, of which the first {@link #asked} are pinned. */
    private List<Key> lacking = List.of();

    private int asked;
    private long loadedBytes;

    RequestKeys(HeldKeys all) {
        this.all = all;
    }

    public int size() {
        return pinned.size();
    }

    public boolean isLoading() {
        return missing > 0;
    }

    /** The heap that the loaded objects take. */
    public long loadedBytes() {
        return loadedBytes;
    }

    /** The same with their bookkeeping. */
    public long bytes() {
        return loadedBytes + (long) KEY_BYTES * pinned.size();
    }

    /** Expects the missing keys to be like the last. */
    long expectedBytes(long lastBytes) {
        return bytes() + lastBytes * Math.max(0, missing - 1 + lacking.size() - asked);
    }

    /** Also looks into the object cache. Otherwise each page on a path through a tree would cost a load and a run. */
    @Nullable
    Held find(Key key) {
        Held one = all.get(key);
        Held cached = one == null && loadedBytes < MAX_CACHED_BYTES ? all.pinCached(key) : null;
        if (cached != null) {
            pinned.add(cached);
            loadedBytes += Objects.requireNonNull(cached.object()).heapBytes();
            return cached;
        }
        return one;
    }

    /** Returns the key's object; null if the waiter is told when it is loaded. */
    @Nullable
    KvObject pin(Key key, HeldKeys.Waiter waiter) {
        Held one = all.pin(key);
        pinned.add(one);
        KvObject object = one.object();
        missing += object == null ? 1 : 0;
        loadedBytes += object == null ? all.await(one, waiter) : object.heapBytes();
        return object;
    }

    /** How many keys the last run has lacked. */
    int lacking() {
        return lacking.size();
    }

    void onLacking(List<Key> keys) {
        lacking = keys;
        asked = 0;
    }

    /**
     * It loads a few keys at first, and twice as many with each round. So little is loaded in vain if the values prove
     * too large for the memory that is free.
     */
    boolean mayLoadMore(int maxLoads) {
        return asked < lacking.size() && missing < maxLoads && 2 * missing < FIRST_LOADS + pinned.size();
    }

    Key nextToLoad() {
        return lacking.get(asked++);
    }

    void onGrown(int moreBytes) {
        loadedBytes += moreBytes;
    }

    void onLoaded() {
        missing--;
    }

    /** Leaves it to the owner of the list to unpin the keys. */
    public void moveTo(List<Held> other) {
        other.addAll(pinned);
        pinned.clear();
    }

    void release() {
        for (Held one : pinned) {
            all.unpin(one);
        }
        pinned.clear();
    }

    /** Releases the keys of a request that will begin again. */
    public void reset() {
        release();
        loadedBytes = 0;
        onLacking(List.of());
    }
}
