package dev.kvorum.core.pubsub;

import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Arrays;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** For each source of messages, the number of the last one that a node knows of. Immutable. */
public final class VectorClock {
    public static final VectorClock EMPTY = new VectorClock(new long[0]);

    /** Pairs of a source and its number, sorted by source. */
    private final long[] pairs;

    private VectorClock(long[] pairs) {
        this.pairs = pairs;
    }

    static VectorClock of(long source, long number) {
        return new VectorClock(new long[] {source, number});
    }

    public int size() {
        return pairs.length / 2;
    }

    long source(int entry) {
        return pairs[2 * entry];
    }

    long number(int entry) {
        return pairs[2 * entry + 1];
    }

    /** The entries of both clocks. Where both have a source, the other's number counts. */
    VectorClock with(VectorClock other) {
        long[] merged = new long[pairs.length + other.pairs.length];
        int length = 0;
        for (int own = 0, its = 0; own < size() || its < other.size(); length += 2) {
            if (its == other.size() || (own < size() && source(own) < other.source(its))) {
                System.arraycopy(pairs, 2 * own++, merged, length, 2);
            } else {
                own += own < size() && source(own) == other.source(its) ? 1 : 0;
                System.arraycopy(other.pairs, 2 * its++, merged, length, 2);
            }
        }
        return new VectorClock(Arrays.copyOf(merged, length));
    }

    VectorClock filter(IntPredicate keepsEntry) {
        long[] kept = new long[pairs.length];
        int length = 0;
        for (int entry = 0; entry < size(); entry++) {
            if (keepsEntry.test(entry)) {
                kept[length++] = source(entry);
                kept[length++] = number(entry);
            }
        }
        return length == pairs.length ? this : new VectorClock(Arrays.copyOf(kept, length));
    }

    void write(WireWriter out) {
        out.putVar(size());
        for (int entry = 0; entry < size(); entry++) {
            out.putLong(source(entry)).putVar(number(entry));
        }
    }

    static VectorClock read(WireReader in) {
        long[] pairs = new long[2 * in.getCount(Long.BYTES + 1)];
        for (int at = 0; at < pairs.length; at += 2) {
            pairs[at] = in.getLong();
            pairs[at + 1] = in.getVar();
            if (at > 0 && pairs[at] <= pairs[at - 2]) {
                throw new MalformedException("the sources of a vector clock are not sorted");
            }
        }
        return new VectorClock(pairs);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof VectorClock clock && Arrays.equals(pairs, clock.pairs);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(pairs);
    }
}
