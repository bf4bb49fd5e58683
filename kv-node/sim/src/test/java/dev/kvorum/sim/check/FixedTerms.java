package dev.kvorum.sim.check;

import dev.kvorum.core.ring.Key;
import java.util.function.LongUnaryOperator;

/** The checker's view of a cluster in which W is always 2 and no loss is ever accepted. */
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
}
