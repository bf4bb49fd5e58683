package dev.kvorum.core.version;

import dev.kvorum.core.step.Invariants;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Arrays;

/**
 * A set of dots, each of which names one write to the key. The version of an object covers the writes that the object
 * takes into account, also those replaced since. The context of a client covers the writes that the client has seen.
 *
 * <p>The set is kept as a version vector and single dots beyond it. A vector entry {@code actor → n} covers all writes
 * of that actor (writer id) to this key up to n. A single dot that the vector covers, or that follows it without a gap,
 * always becomes part of the vector. So two versions are equal exactly if they cover the same dots, and {@link #merge}
 * is set union.
 *
 * <p>A single dot must never be widened to the dots before it. Sequences are counted per actor, not per key. So an
 * earlier dot may name another value of this key, which the client never saw and its next write would then delete. Only
 * {@link #advance} covers earlier dots.
 *
 * <p>Immutable; each operation that changes nothing returns an existing instance.
 */
public final class Version {

    /** The version that covers no write. */
    public static final Version EMPTY = new Version(new long[0], new long[0]);

    /**
     * The vector as pairs (actor, n), sorted by unsigned actor, n ≥ 1. A pair covers the actor's writes to this key up
     * to n.
     */
    final long[] vector;

    /**
     * The single dots as pairs (actor, sequence), sorted like {@link Dot}. The vector neither covers them nor reaches
     * them without a gap.
     */
    final long[] dots;

    Version(long[] vector, long[] dots) {
        this.vector = vector;
        this.dots = dots;
    }

    public boolean isEmpty() {
        return vector.length == 0 && dots.length == 0;
    }

    /** The number of actors with a vector entry. */
    public int vectorSize() {
        return vector.length / 2;
    }

    /** The number of single dots beyond the vector. */
    public int dotCount() {
        return dots.length / 2;
    }

    public boolean covers(Dot dot) {
        return covers(dot.actor(), dot.sequence());
    }

    /** Whether this version covers every dot that {@code other} covers. */
    public boolean covers(Version other) {
        return coversVector(other.vector) && coversDots(other.dots);
    }

    /**
     * The highest sequence of the actor that this version covers, by the vector or by a single dot; 0 when there is
     * none.
     */
    public long highest(long actor) {
        int last = VersionForm.firstNotBelow(dots, actor, Long.MAX_VALUE);
        if (last == dots.length || dots[last] != actor) {
            last -= 2;
        }
        return last >= 0 && dots[last] == actor ? dots[last + 1] : vectorEntry(actor);
    }

    /**
     * The version that covers what either version covers. The vector entries of a client's context are taken over as
     * they are: they come from versions of this key's object, so they hold for every replica. Its single dots stay
     * single, unless the merged vector covers them or reaches them without a gap.
     */
    public Version merge(Version other) {
        if (covers(other)) {
            return this;
        }
        if (other.covers(this)) {
            return other;
        }
        return VersionForm.canonical(
                VersionForm.unionOfVectors(vector, other.vector), VersionForm.unionOfDots(dots, other.dots));
    }

    /**
     * The version that also covers the new dot and all earlier writes of its actor to this key. Only the actor that
     * makes the write may do this, on the object that it has just read: that object takes all its earlier writes into
     * account, so none is replaced unseen.
     */
    public Version advance(Dot ownDot) {
        Invariants.check(highest(ownDot.actor()) < ownDot.sequence(), "%s does not advance %s", ownDot, this);
        long[] one = {ownDot.actor(), ownDot.sequence()};
        return VersionForm.canonical(VersionForm.unionOfVectors(vector, one), dots);
    }

    /** This version with the given dot added. The actor's earlier dots are not added. */
    public Version withDot(Dot dot) {
        return covers(dot) ? this : merge(VersionForm.ofDot(dot));
    }

    /** Appends the binary form; versions that are equal have equal bytes. */
    public void write(WireWriter out) {
        VersionForm.write(this, out);
    }

    /**
     * Reads a version that {@link #write} wrote.
     *
     * @throws dev.kvorum.core.wire.MalformedException if the bytes end early or are not in canonical form
     */
    public static Version read(WireReader in) {
        return VersionForm.read(in);
    }

    boolean covers(long actor, long sequence) {
        return sequence <= vectorEntry(actor) || hasDot(actor, sequence);
    }

    long vectorEntry(long actor) {
        int entry = VersionForm.firstNotBelow(vector, actor, 0);
        return entry < vector.length && vector[entry] == actor ? vector[entry + 1] : 0;
    }

    private boolean hasDot(long actor, long sequence) {
        int dot = VersionForm.firstNotBelow(dots, actor, sequence);
        return dot < dots.length && dots[dot] == actor && dots[dot + 1] == sequence;
    }

    /**
     * Whether this version covers all vector entries of the other one. Both vectors are sorted. Only this vector is
     * looked at: single dots cannot cover a vector entry, because dots from 1 upwards without a gap are always part of
     * the vector.
     */
    private boolean coversVector(long[] other) {
        int here = 0;
        for (int i = 0; i < other.length; i += 2) {
            while (here < vector.length && Long.compareUnsigned(vector[here], other[i]) < 0) {
                here += 2;
            }
            if (here == vector.length || vector[here] != other[i] || vector[here + 1] < other[i + 1]) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether this version covers all single dots of the other one. Goes through the arrays only once, because a client
     * may send a context with thousands of dots.
     */
    private boolean coversDots(long[] other) {
        int entry = 0;
        int dot = 0;
        for (int i = 0; i < other.length; i += 2) {
            while (entry < vector.length && Long.compareUnsigned(vector[entry], other[i]) < 0) {
                entry += 2;
            }
            while (dot < dots.length && VersionForm.isBelow(dots, dot, other[i], other[i + 1])) {
                dot += 2;
            }
            boolean inVector = entry < vector.length && vector[entry] == other[i] && vector[entry + 1] >= other[i + 1];
            boolean inDots = dot < dots.length && dots[dot] == other[i] && dots[dot + 1] == other[i + 1];
            if (!inVector && !inDots) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof Version version
                        && Arrays.equals(vector, version.vector)
                        && Arrays.equals(dots, version.dots));
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(vector) + Arrays.hashCode(dots);
    }

    /** The version as text, such as {@code [a1→7 b2→3 +b2:9]}: two vector entries and a single dot. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("[");
        for (int i = 0; i < vector.length; i += 2) {
            text.append(text.length() > 1 ? " " : "").append(Long.toHexString(vector[i]));
            text.append('→').append(vector[i + 1]);
        }
        for (int i = 0; i < dots.length; i += 2) {
            text.append(text.length() > 1 ? " +" : "+").append(Long.toHexString(dots[i]));
            text.append(':').append(dots[i + 1]);
        }
        return text.append(']').toString();
    }
}
