package dev.kvorum.core.version;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All that a replica stores for one key: its siblings, sorted by dot, and a version that covers every write that they
 * take into account, including writes that were replaced. Replicas exchange whole objects. {@link #merge} combines two
 * of them, with the same result in any order and however often. A dot is the id of one write.
 *
 * <p>Immutable and safe to share between threads. Operations return {@code this} when nothing changes.
 */
public final class KvObject {

    /** The object of a key that was never written: no siblings, the empty version. */
    public static final KvObject ABSENT = new KvObject(new Sibling[0], Version.EMPTY);

    private final Sibling[] siblings;
    private final Version version;
    private volatile byte @Nullable [] encoded;

    /**
     * @param siblings sorted by dot; the array is not copied, so the caller must not change it
     * @param version covers the dot of each sibling
     */
    KvObject(Sibling[] siblings, Version version) {
        this.siblings = siblings;
        this.version = version;
    }

    /** All siblings, sorted by dot, tombstones and expired values included. */
    public List<Sibling> siblings() {
        return List.of(siblings);
    }

    public int siblingCount() {
        return siblings.length;
    }

    public Version version() {
        return version;
    }

    /** Whether this replica knows of no write to the key, not even a deletion. */
    public boolean isAbsent() {
        return siblings.length == 0 && version.isEmpty();
    }

    /** The siblings that clients are shown at this time: neither deleted nor expired. */
    public List<Sibling> live(long nowMs) {
        return Arrays.stream(siblings).filter(sibling -> sibling.isLive(nowMs)).toList();
    }

    /**
     * The value for readers that take only one and send no contexts: the latest write by (timestamp, dot). Null if that
     * was a deletion or has expired, even if an older sibling is still live. That sibling may be a write that nobody
     * acknowledged: the coordinator stored it and died, the next coordinator deleted the key, and then the first one
     * came back. Clients would see the deleted key again.
     */
    public @Nullable Sibling newest(long nowMs) {
        Sibling newest = latest();
        return newest != null && newest.isLive(nowMs) ? newest : null;
    }

    /** The sibling with the highest (timestamp, dot), live or not; null without any. */
    public @Nullable Sibling latest() {
        return siblings.length == 0 ? null : latest(siblings[0], siblings);
    }

    /**
     * The time since which the key has had only deleted or expired siblings, in milliseconds since 1970; it may lie
     * ahead. {@link Long#MAX_VALUE} if a value never expires, or if there is no sibling.
     */
    public long deadSinceMs() {
        long sinceMs = siblings.length == 0 ? Long.MAX_VALUE : 0;
        for (Sibling sibling : siblings) {
            if (sibling.isLive(Long.MAX_VALUE)) {
                return Long.MAX_VALUE;
            }
            sinceMs = Math.max(sinceMs, Math.max(sibling.expiresAtMs(), Hlc.millis(sibling.hlc()) + 1));
        }
        return sinceMs;
    }

    /** The size of all values together in bytes, without their metadata. */
    public int valueBytes() {
        int bytes = 0;
        for (Sibling sibling : siblings) {
            bytes += sibling.value().length;
        }
        return bytes;
    }

    /** The highest timestamp of all siblings, 0 without any. The next write gets a higher one. */
    public long highestHlc() {
        long highest = 0;
        for (Sibling sibling : siblings) {
            highest = Math.max(highest, sibling.hlc());
        }
        return highest;
    }

    /**
     * Whether the actor (writer id) can use this dot for its next write to the key. It cannot if the object or the
     * context covers the same or a higher dot of the actor. Then some client has sent a forged context that covers
     * writes not made yet. Replicas would take the new write for one that was replaced long ago, so another actor must
     * make it.
     */
    public boolean canIssue(Dot dot, Version context) {
        return version.highest(dot.actor()) < dot.sequence() && context.highest(dot.actor()) < dot.sequence();
    }

    /**
     * A client's write: keeps the siblings that the client has not seen, and adds the new one.
     *
     * @param context what the client has seen of this key
     * @param fresh the new value, under a dot that this node made after it had read this object; see {@link #canIssue}
     */
    public KvObject write(Version context, Sibling fresh) {
        KvObject written = new KvObject(new Sibling[] {fresh}, context.withDot(fresh.dot()));
        return new KvObject(keptOfBoth(written), version.merge(context).advance(fresh.dot()));
    }

    /**
     * Applies a write without a context: replaces all siblings of this object. The dot of {@code fresh} is as for
     * {@link #write}.
     */
    public KvObject overwriteAll(Sibling fresh) {
        return new KvObject(new Sibling[] {fresh}, version.advance(fresh.dot()));
    }

    /**
     * Combines the objects of two replicas. A sibling stays if both replicas have it, or if the other one has never
     * seen it, which means that the other version does not cover its dot. A sibling that the other version covers but
     * the other replica lacks was replaced there. The new version covers what either version covers.
     */
    public KvObject merge(KvObject other) {
        Version merged = version.merge(other.version);
        Sibling[] kept = keptOfBoth(other);
        if (hasDotsOf(kept) && merged.equals(version)) {
            return this;
        }
        return other.hasDotsOf(kept) && merged.equals(other.version) ? other : new KvObject(kept, merged);
    }

    /**
     * The context to return with a read. If the client was shown all live siblings it is the whole version, else only
     * the dots of the siblings shown. Otherwise the client's next write would replace a sibling that it has not seen.
     */
    public Version contextOf(List<Sibling> shown, long nowMs) {
        Version dots = Version.EMPTY;
        for (Sibling sibling : shown) {
            dots = dots.withDot(sibling.dot());
        }
        for (Sibling sibling : siblings) {
            if (sibling.isLive(nowMs) && !dots.covers(sibling.dot())) {
                return dots;
            }
        }
        return version;
    }

    /**
     * The context to return with the write that made this object. If the write left no other sibling it is the whole
     * version, else what the client sent and the dot of the write itself.
     */
    public Version contextAfterWrite(Version sent, Dot written) {
        boolean alone = siblings.length == 1 && siblings[0].dot().equals(written);
        return alone ? version : sent.withDot(written);
    }

    /** A hash of the object that is equal on all replicas with equal state, see {@link KvObjectDigest}. */
    public long digest() {
        return KvObjectDigest.of(version, siblings);
    }

    /** The binary form of the object, to store and to send. It is computed once, and nobody may modify it. */
    public byte[] encode() {
        byte[] bytes = encoded;
        if (bytes == null) {
            bytes = KvObjectCodec.encode(siblings, version);
            encoded = bytes;
        }
        return bytes;
    }

    /** Whether the checksum of an encoded object matches its bytes. Works for every version of the binary form. */
    public static boolean isIntact(byte[] bytes) {
        return KvObjectCodec.isIntact(bytes);
    }

    /**
     * Reads an object that {@link #encode} wrote, and keeps the array as the encoded form: the caller must not modify
     * it.
     *
     * @throws dev.kvorum.core.wire.MalformedException if the bytes are damaged or of an unknown form
     */
    public static KvObject decode(byte[] bytes) {
        KvObject object = KvObjectCodec.decode(bytes);
        object.encoded = bytes;
        return object;
    }

    /** The length of the encoded form, in bytes. */
    public int sizeBytes() {
        return encode().length;
    }

    /**
     * The siblings that stay after a merge, sorted by dot. If both objects have a sibling, this object's instance is
     * used.
     */
    private Sibling[] keptOfBoth(KvObject other) {
        Sibling[] kept = new Sibling[siblings.length + other.siblings.length];
        int count = 0;
        int here = 0;
        int there = 0;
        while (here < siblings.length || there < other.siblings.length) {
            int order = order(here, other, there);
            Sibling next = order <= 0 ? siblings[here] : other.siblings[there];
            Version opposite = order <= 0 ? other.version : version;
            if (order == 0 || !opposite.covers(next.dot())) {
                kept[count++] = next;
            }
            here += order <= 0 ? 1 : 0;
            there += order >= 0 ? 1 : 0;
        }
        return count == kept.length ? kept : Arrays.copyOf(kept, count);
    }

    private int order(int here, KvObject other, int there) {
        if (here == siblings.length) {
            return 1;
        }
        return there == other.siblings.length ? -1 : siblings[here].dot().compareTo(other.siblings[there].dot());
    }

    private boolean hasDotsOf(Sibling[] others) {
        boolean same = siblings.length == others.length;
        for (int i = 0; same && i < others.length; i++) {
            same = siblings[i].dot().equals(others[i].dot());
        }
        return same;
    }

    private static Sibling latest(Sibling first, Sibling[] candidates) {
        Sibling latest = first;
        for (Sibling candidate : candidates) {
            latest = candidate.isNewerThan(latest) ? candidate : latest;
        }
        return latest;
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof KvObject object
                        && version.equals(object.version)
                        && Arrays.equals(siblings, object.siblings));
    }

    @Override
    public int hashCode() {
        return 31 * version.hashCode() + Arrays.hashCode(siblings);
    }

    @Override
    public String toString() {
        return Arrays.toString(siblings) + " at " + version;
    }
}
