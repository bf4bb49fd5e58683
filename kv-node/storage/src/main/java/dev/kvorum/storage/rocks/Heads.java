package dev.kvorum.storage.rocks;

import dev.kvorum.core.version.Renewal;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Tells readers whether an object and its {@linkplain Renewal#head head} belong together. They are two look-ups, and a
 * snapshot for each would slow down all reads. Only the committer changes this, before and after it writes a batch.
 */
final class Heads {

    /** Says that the stored object is complete. A deletion would do, but each scan would have to pass over it. */
    static final byte[] NONE = {};

    private static final int STRIPES = 1_024;

    /** For the keys of each stripe, the last batch that changes one of their heads. */
    private final AtomicLongArray changedIn = new AtomicLongArray(STRIPES);

    private volatile long written;
    private volatile boolean areUsed;

    static boolean mayHaveOne(byte[] object) {
        return object.length >= Renewal.MIN_BYTES;
    }

    static byte[] join(byte[] head, byte[] stored) {
        return head.length == 0 ? stored : Renewal.join(head, stored);
    }

    /** False until the first renewal, so that other stores pay nothing. */
    boolean areUsed() {
        return areUsed;
    }

    void onFound() {
        areUsed = true;
    }

    void onChanging(byte[] key) {
        areUsed = true;
        changedIn.set(stripeOf(key), written + 1);
    }

    void onChangingAll() {
        for (int stripe = 0; stripe < STRIPES; stripe++) {
            changedIn.set(stripe, written + 1);
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // there is one writer
    void onWritten() {
        written++;
    }

    /** To be taken before the first look-up. */
    long stamp() {
        return written;
    }

    /** To be asked after the second look-up. */
    boolean isUnchangedSince(long stamp, byte[] key) {
        return changedIn.get(stripeOf(key)) <= stamp;
    }

    private static int stripeOf(byte[] key) {
        return Math.floorMod(Arrays.hashCode(key), STRIPES);
    }
}
