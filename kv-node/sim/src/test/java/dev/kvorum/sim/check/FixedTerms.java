package dev.kvorum.sim.check;

import dev.kvorum.core.ring.Key;
import java.util.function.LongUnaryOperator;

/**
 * Describes a simple cluster to the {@link DotChecker} under test. The write quorum W is always 2, no volume is
 * replaced, and no administrator accepts a data loss.
 *
 * @param lost for a virtual time, how many nodes have lost unsynced writes since then, as in a power failure
 */
record FixedTerms(LongUnaryOperator lost) implements DotChecker.Terms {

    @Override
    public int write(Key key) {
        return 2;
    }

    @Override
    public int lostSince(long us) {
        return (int) lost.applyAsLong(us);
    }

    @Override
    public long excusedUntilUs(Key key) {
        return 0;
    }

    @Override
    public long volumeLostUs() {
        return 0;
    }

    @Override
    public long nowUs() {
        return 0;
    }

    /** The tests stamp their writes within millisecond 0, so those clocks lead by one. */
    @Override
    public long slowestClockMs(long us) {
        return us / 1_000 - 1;
    }
}
