package dev.kvorum.core.feed;

import java.util.Arrays;

/**
 * The earliest times at which the keys of a {@link DatabaseCount} end. With them, a count stays exact while keys
 * expire, and needs another scan only when they are used up.
 */
final class NextEnds {

    /** It keeps a sixteenth of the keys within these bounds, so a scan reads about 32 keys for each that has ended. */
    private static final int LEAST_ENTRIES = 1 << 10;

    private static final int MAX_ENTRIES = 1 << 16;

    /** In no order: twice the end of a key that was added, or one more for a key that was taken away again. */
    private long[] entries = {};

    private int size;
    private long earliestMs = Long.MAX_VALUE;

    /** From this time on, the ends are not kept. */
    private long horizonMs = Long.MAX_VALUE / 2;

    private long passedMs = Long.MIN_VALUE;
    private long ended;

    /** Of the ends that have passed. An overflow cancels out in {@link #livedMsSince}. */
    private long endedSumMs;

    /** @param sign 1 for a key that is added to the count, and -1 for one that is taken away */
    void count(long endMs, int sign, long keys) {
        if (endMs < horizonMs && size == entries.length) {
            makeRoom(Math.clamp(keys / 16, LEAST_ENTRIES, MAX_ENTRIES));
        }
        if (endMs <= passedMs) {
            pass(endMs, sign);
        } else if (endMs < horizonMs) {
            entries[size++] = 2 * endMs + (sign < 0 ? 1 : 0);
            earliestMs = Math.min(earliestMs, endMs);
        }
    }

    private void makeRoom(int maxEntries) {
        if (size < maxEntries) {
            entries = Arrays.copyOf(entries, Math.clamp(2L * size, 4, maxEntries));
            return;
        }
        tidy();
        if (size > entries.length / 2) {
            horizonMs = entries[entries.length / 2] / 2;
            tidy();
        }
    }

    /** Returns false if the ends are not known up to this time. Otherwise {@link #ended} includes them from now on. */
    boolean reach(long shardMs) {
        if (shardMs >= horizonMs) {
            return false;
        }
        passedMs = Math.max(passedMs, shardMs);
        if (earliestMs <= passedMs) {
            tidy();
        }
        return true;
    }

    long ended() {
        return ended;
    }

    /** For how long the keys that have ended outlived this time, in total. */
    long livedMsSince(long timeMs) {
        return endedSumMs - ended * timeMs;
    }

    private void pass(long endMs, int sign) {
        ended += sign;
        endedSumMs += sign * endMs;
    }

    /** Sorts the entries, and drops those that cancel each other, have passed, or lie beyond the horizon. */
    private void tidy() {
        Arrays.sort(entries, 0, size);
        int kept = 0;
        for (int at = 0; at < size && entries[at] / 2 < horizonMs; at++) {
            boolean isAdded = entries[at] % 2 == 0;
            if (entries[at] / 2 <= passedMs) {
                pass(entries[at] / 2, isAdded ? 1 : -1);
            } else if (!isAdded && kept > 0 && entries[kept - 1] == entries[at] - 1) {
                kept--;
            } else {
                entries[kept++] = entries[at];
            }
        }
        size = kept;
        earliestMs = size == 0 ? Long.MAX_VALUE : entries[0] / 2;
    }
}
