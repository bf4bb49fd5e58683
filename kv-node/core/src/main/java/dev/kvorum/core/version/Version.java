package dev.kvorum.core.version;

import dev.kvorum.core.step.Invariants;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Arrays;

/**
 * A set of writes to one key, as a dotted version vector. Each write is identified by a dot: the id of the writing
 * process (its actor) and a sequence number. A version "covers" the dots in its set. A stored object's version covers
 * all writes that it reflects, including replaced ones; a client's version covers those that the client has seen.
 *
 * <p>The set is kept as a version vector and single dots beyond it. A vector entry {@code actor → n} covers all writes
 * of that actor to this key up to n. A single dot that the vector covers, or that follows it without a gap, always
 * becomes part of the vector. So two versions are equal exactly if they cover the same dots, and {@link #merge} is set
 * union.
 *
 * <p>A single dot must never be widened to the dots before it. Sequences are counted per actor, not per key. So an
 * earlier dot may name another value of this key, which the client never saw and its next write would then delete. Only
 * {@link #advance} covers earlier dots.
 *
 * <p>Immutable; each operation that changes nothing returns an existing instance.
 */
public final class Version {

    /** The version that contains no write. */
    public static final Version EMPTY = new Version(new long[0], new long[0]);

    /**
     * The version vector as flattened pairs (actor, n), sorted by unsigned actor, with n ≥ 1. A pair stands for all
     * writes of that actor to this key up to sequence number n.
     */
    final long[] vector;

    /**
     * The single dots that this version covers beyond its vector, as flattened pairs (actor, sequence), sorted like
     * {@link Dot}. Each sequence is at least 2 above the actor's vector entry; otherwise it would be part of the
     * vector.
     */
    final long[] dots;

    Version(long[] vector, long[] dots) {
        this.vector = vector;
        this.dots = dots;
    }

    public boolean isEmpty() {
        return vector.length == 0 && dots.length == 0;
    }

    /** The number of actors that have an entry in the version vector. */
    public int vectorSize() {
        return vector.length / 2;
    }

    /** The number of single dots, which the vector does not cover. */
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
     * The highest sequence number of {@code actor} that this version covers, in its vector or as a single dot; 0 when
     * there is none.
     */
    public long highest(long actor) {
        int last = VersionForm.firstNotBelow(dots, actor, Long.MAX_VALUE);
        if (last == dots.length || dots[last] != actor) {
            last -= 2;
        }
        return last >= 0 && dots[last] == actor ? dots[last + 1] : vectorEntry(actor);
    }

    /**
     * The union of the dots of both versions. Single dots stay single, unless the merged vector covers them or reaches
     * them without a gap. Vector entries are taken as they are, even from a client's context: the client got them from
     * a stored version of this key, so they hold for every replica.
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
     * This version plus a new write and all earlier writes of the same actor to this key. Only that actor may call
     * this, on the version of the object that it has just read. That object already reflects all the actor's earlier
     * writes; any other caller could mark an unseen write as replaced.
     */
    public Version advance(Dot ownDot) {
        Invariants.check(highest(ownDot.actor()) < ownDot.sequence(), "%s does not advance %s", ownDot, this);
        long[] one = {ownDot.actor(), ownDot.sequence()};
        return VersionForm.canonical(VersionForm.unionOfVectors(vector, one), dots);
    }

    /** This version plus the one given dot. Earlier dots of the same actor are not added. */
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
     * Whether this version covers all of the other version's vector; both vectors are sorted. Comparing the vectors is
     * enough: an entry stands for a gapless run of sequence numbers from 1, and such a run is never kept as single
     * dots.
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
     * Whether this version covers all single dots of the other version. Goes through the sorted arrays only once,
     * because a client may send a version with thousands of them.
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

    /**
     * The version as text. {@code [a1→7 b2→3 +b2:9]} means the writes of actor a1 up to 7, those of b2 up to 3, and the
     * single dot 9 of b2.
     */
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
