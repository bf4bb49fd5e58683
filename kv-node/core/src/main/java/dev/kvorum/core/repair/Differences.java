package dev.kvorum.core.repair;

import java.util.BitSet;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/**
 * Tracks the slots in which this node and one other replica differ, and decides when to fetch their keys.
 *
 * <p>Most differences are writes in flight, and are gone at the next comparison. A difference is <em>lasting</em> if
 * the XOR of the two replicas' hashes is the same twice in a row. Writes to other keys that reach both replicas do not
 * change that XOR. A lasting difference is fetched at once. A slot with a key that is written all the time never shows
 * the same XOR twice, so any slot that keeps differing is fetched too, less and less often.
 */
final class Differences {

    private static final int FIRST_WAIT_MS = 10_000;
    private static final int MAX_WAIT_MS = 600_000;

    /**
     * If a slot still differs this long after its keys were fetched, this node recomputes its hash from the objects.
     * The delay lets the other replica fetch first, in case that replica is the one behind.
     */
    static final int DOUBT_MS = 5_000;

    /** A node without room gets the writes that it must skip again with each fetch, so it fetches seldom. */
    private static final int SHRINK_EVERY_MS = 60_000;

    private enum Stage {
        SEEN,
        LASTING,
        FETCHED,
        DOUBTED
    }

    private static final class Difference {
        Stage stage = Stage.SEEN;
        long xor;
        long sameSinceMs;
        long waitsSinceMs;
        int waitMs = FIRST_WAIT_MS;

        Difference(long nowMs) {
            waitsSinceMs = nowMs;
        }

        void see(long seen, long nowMs) {
            if (seen != xor) {
                xor = seen;
                sameSinceMs = nowMs;
                stage = Stage.SEEN;
            } else if (stage == Stage.SEEN) {
                stage = Stage.LASTING;
            }
        }

        boolean isDue(long nowMs, boolean delaysHotSlots) {
            int dueMs = delaysHotSlots && stage == Stage.SEEN ? MAX_WAIT_MS : waitMs;
            return stage == Stage.LASTING || nowMs - waitsSinceMs >= dueMs;
        }
    }

    private final TreeMap<Integer, Difference> bySlot = new TreeMap<>();
    private long shrinkBegunMs;
    private long shrinksFromMs = Long.MIN_VALUE;

    /** Records the result of a comparison: for each slot that differs, the XOR of the two replicas' hashes. */
    void onCompared(SortedMap<Integer, Long> found, long nowMs) {
        bySlot.keySet().retainAll(found.keySet());
        found.forEach((slot, xor) ->
                bySlot.computeIfAbsent(slot, first -> new Difference(nowMs)).see(xor, nowMs));
    }

    /**
     * The slots whose keys should now be fetched from the replica with which this node compares itself. A slot is due
     * if it differed in the same way twice in a row, or has kept differing for its whole back-off time.
     *
     * @param delaysHotSlots whether slots that differ in another way each time get the longest back-off at once
     */
    BitSet due(long nowMs, boolean delaysHotSlots) {
        BitSet due = new BitSet();
        bySlot.forEach((slot, difference) -> due.set(slot, difference.isDue(nowMs, delaysHotSlots)));
        return due;
    }

    /** Whether a node without room for missed writes may now fetch those that free space. */
    boolean takeTurnToShrink(long nowMs) {
        if (nowMs < shrinksFromMs) {
            return false;
        }
        shrinkBegunMs = nowMs;
        onShrinking(nowMs);
        return true;
    }

    /** Called as such a fetch proceeds. The next one waits for at least four times as long as this one has taken. */
    void onShrinking(long nowMs) {
        shrinksFromMs = nowMs + Math.max(SHRINK_EVERY_MS, 4 * (nowMs - shrinkBegunMs));
    }

    /** Called when this node has fetched and merged all objects that the other replica held in this slot. */
    void onFetched(int slot, long nowMs) {
        Difference difference = Objects.requireNonNull(bySlot.get(slot));
        if (difference.stage != Stage.LASTING) {
            difference.waitMs = Math.min(MAX_WAIT_MS, 2 * difference.waitMs);
        }
        difference.stage = difference.stage == Stage.SEEN ? Stage.SEEN : Stage.FETCHED;
        difference.waitsSinceMs = nowMs;
    }

    /**
     * Reports each slot that still differs some time after its keys were fetched, once per fetch. This node's hash of
     * the slot may be wrong, so the caller recomputes it.
     */
    void doubt(long nowMs, IntConsumer doubted) {
        bySlot.forEach((slot, difference) -> {
            if (difference.stage == Stage.FETCHED && nowMs - difference.waitsSinceMs >= DOUBT_MS) {
                difference.stage = Stage.DOUBTED;
                doubted.accept(slot);
            }
        });
    }

    /**
     * Adds to {@code slots} those that differed in the same way in two comparisons in a row. Returns the age of the
     * oldest such difference in milliseconds.
     */
    long lasting(long nowMs, BitSet slots) {
        long oldestMs = 0;
        for (var entry : bySlot.entrySet()) {
            if (entry.getValue().stage != Stage.SEEN) {
                slots.set(entry.getKey());
                oldestMs = Math.max(oldestMs, nowMs - entry.getValue().sameSinceMs);
            }
        }
        return oldestMs;
    }
}
