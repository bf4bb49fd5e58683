package dev.kvorum.core.leader.journal;

import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.Patch;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The patches that a leader has found in the adopted journal (rule 21). Those of a page are applied when that is
 * loaded, and count as changes of the first round. Pages that no request needs are loaded a few at a time.
 *
 * <p>A renewal is treated like a page. A small journal can name gigabytes of values, so the leaders of a lane share
 * the memory for those that they load (rule N2).
 */
final class AdoptedPatches {

    private static final int MAX_LOADS = 64;

    /** A shard that lacks voters for its loads leaves the lane's memory to the others after this time. */
    private static final int STALLED_MS = 1_000;

    private final LeaderLane lane;
    private final Map<Key, List<Patch>> unapplied = new LinkedHashMap<>(0);
    private final ArrayDeque<Key> toLoad = new ArrayDeque<>(0);
    private final Set<Key> loading = new LinkedHashSet<>(0);
    private @Nullable Round first;
    private int renewedKeys;

    /** The size of each renewed value until it is published. Until it is loaded, the bucket's limit stands for it. */
    private final Map<Key, Integer> renewing = new HashMap<>(0);

    private long renewingBytes;

    /** The part of {@link #renewingBytes} that the lane counts. */
    private long sharedBytes;

    private long progressMs;

    AdoptedPatches(LeaderLane lane) {
        this.lane = lane;
    }

    boolean hasRenewals() {
        return renewedKeys > 0;
    }

    boolean isEmpty() {
        return unapplied.isEmpty();
    }

    boolean has(Key key) {
        return !isEmpty() && unapplied.containsKey(key);
    }

    long sizeBytes() {
        return unapplied.values().stream()
                .flatMap(List::stream)
                .mapToLong(Patch::sizeBytes)
                .sum();
    }

    void adopt(Journal journal) {
        for (Patch patch : journal.patches()) {
            unapplied.computeIfAbsent(patch.key(), _ -> new ArrayList<>(1)).add(patch);
        }
        toLoad.addAll(unapplied.keySet());
        renewedKeys = (int) toLoad.stream().filter(key -> !key.isHidden()).count();
    }

    /** The patches for a whole round. */
    List<Patch> patchesFor(Round round) {
        if (round.number == 1) {
            first = round;
            round.unpublished += unapplied.size();
        }
        return isEmpty()
                ? List.of()
                : unapplied.values().stream().flatMap(List::stream).toList();
    }

    /** Begins to load some of the pages that no request has needed. */
    void loadMore(Consumer<Key> load) {
        while (!toLoad.isEmpty() && loading.size() < MAX_LOADS && mayLoad(toLoad.element())) {
            Key key = toLoad.remove();
            if (has(key)) {
                loading.add(key);
                if (!key.isHidden()) {
                    count(key, mostBytes(key));
                }
                load.accept(key);
            }
        }
    }

    /** The former leader may have known of a bucket before this node does. */
    private int mostBytes(Key key) {
        return lane.here.table().isLed(key)
                ? Math.min(BucketTraits.MAX_PIECE_BYTES, lane.here.settings(key).maxPairBytes())
                : BucketTraits.MAX_PIECE_BYTES;
    }

    private boolean mayLoad(Key key) {
        long bytes = lane.renewingBytes + renewingBytes - sharedBytes;
        return key.isHidden() || bytes <= lane.here.charges.memory().pageBytes();
    }

    /** Gives a renewed value another size, or forgets it if that is 0. */
    private void count(Key key, int bytes) {
        Integer former = bytes == 0 ? renewing.remove(key) : renewing.put(key, bytes);
        renewingBytes += bytes - Objects.requireNonNullElse(former, 0);
        progressMs = lane.here.nowMs();
        share(renewingBytes);
    }

    private void share(long bytes) {
        lane.renewingBytes += bytes - sharedBytes;
        sharedBytes = bytes;
    }

    void onPublished(Key key) {
        if (!renewing.isEmpty() && renewing.containsKey(key)) {
            count(key, 0);
        }
    }

    void onTick() {
        if (lane.here.nowMs() - progressMs >= STALLED_MS) {
            share(0);
        }
    }

    void end() {
        share(0);
    }

    /** Applies the patches of a page that {@link #has} some, and forgets them. */
    KvObject apply(Key key, KvObject loaded) {
        KvObject page = loaded;
        for (Patch patch : Objects.requireNonNull(unapplied.remove(key))) {
            page = patch.applyTo(page);
        }
        loading.remove(key);
        renewedKeys -= key.isHidden() ? 0 : 1;
        if (renewing.containsKey(key)) {
            count(key, page.valueBytes());
        }
        return page;
    }

    List<Key> loading() {
        return List.copyOf(loading);
    }

    Round firstRound() {
        return Objects.requireNonNull(first);
    }
}
