package dev.kvorum.core.version;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a replica stores for one key: its concurrent values (siblings) and a version. The version is the set
 * of all writes that the replica has seen for the key, including those replaced since. Siblings are sorted by dot.
 * Replicas exchange whole objects, and {@link #merge} combines two of them, with the same result in any order and
 * however often.
 *
 * <p>Immutable and safe to share between threads. Operations return {@code this} when nothing changes.
 */
public final class KvObject {

    /** The state of a key that was never written: no values, and an empty version. */
    public static final KvObject ABSENT = new KvObject(new Sibling[0], Version.EMPTY);

    private static final int SIBLING_BYTES = 72;

    private final Sibling[] siblings;
    private final Version version;
    private volatile byte @Nullable [] encoded;

    /**
     * Creates an object from the siblings of a key and its version.
     *
     * @param siblings sorted by dot; the array is not copied, so the caller must not change it
     * @param version must contain the dot of each sibling
     */
    KvObject(Sibling[] siblings, Version version) {
        this.siblings = siblings;
        this.version = version;
    }

    /** All siblings of the key, sorted by dot, tombstones and expired values included. */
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

    /** The siblings that are neither tombstones nor expired at this time; only these are shown to clients. */
    public List<Sibling> live(long nowMs) {
        if (siblings.length == 1) {
            return siblings[0].isLive(nowMs) ? List.of(siblings[0]) : List.of();
        }
        return Arrays.stream(siblings).filter(sibling -> sibling.isLive(nowMs)).toList();
    }

    /**
     * The value for clients that cannot handle siblings: the latest write by timestamp, then by dot. Null if that write
     * was a deletion or has expired, even if an older sibling exists. Otherwise a deleted key could reappear: one home
     * stores a write and dies before replicating it, the next deletes the key, and then the first returns with its
     * value.
     */
    public @Nullable Sibling newest(long nowMs) {
        Sibling newest = latest();
        return newest != null && newest.isLive(nowMs) ? newest : null;
    }

    /** Whether the latest sibling is a value that has expired. */
    public boolean hasExpired(long nowMs) {
        Sibling latest = latest();
        return latest != null && latest.kind() != Kind.TOMBSTONE && !latest.isLive(nowMs);
    }

    /**
     * The latest of the siblings by timestamp, then by dot, even if it is a tombstone or has expired. Null if there are
     * none.
     */
    public @Nullable Sibling latest() {
        return siblings.length == 0 ? null : latest(siblings[0], siblings);
    }

    /**
     * The time from which all values of the key are tombstones or expired, in milliseconds since 1970; it may lie in
     * the future. {@link Long#MAX_VALUE} if a value never expires, or if the key has neither values nor tombstones.
     * A key with receipts dies only when these have expired too, or a retry would be applied again.
     */
    public long deadSinceMs() {
        return deadSinceMs(0);
    }

    /** The same for a key whose timestamps are {@code leadMs} ahead of the clock by which its values expire. */
    public long deadSinceMs(long leadMs) {
        long sinceMs = siblings.length == 0 ? Long.MAX_VALUE : 0;
        for (Sibling sibling : siblings) {
            if (sibling.isLive(Long.MAX_VALUE)) {
                return Long.MAX_VALUE;
            }
            sinceMs = Math.max(sinceMs, Math.max(sibling.endMs(), Hlc.millis(sibling.hlc()) - leadMs + 1));
        }
        return KvObjectCodec.hasReceipts(siblings)
                ? sinceMs + Math.min(Limits.RECEIPT_MS, Long.MAX_VALUE - sinceMs)
                : sinceMs;
    }

    /** Gives receipts to the latest sibling, which must not have been stored or sent yet. */
    public KvObject withReceipts(byte[] receipts) {
        Sibling[] changed = siblings.clone();
        int place = Arrays.asList(siblings).indexOf(latest());
        changed[place] = siblings[place].withReceipts(receipts);
        return new KvObject(changed, version);
    }

    /** The object as a reply shows it, with the same digest. It must not be stored. */
    public KvObject withoutReceipts() {
        return KvObjectCodec.hasReceipts(siblings)
                ? new KvObject(
                        Arrays.stream(siblings).map(Sibling::withoutReceipts).toArray(Sibling[]::new), version)
                : this;
    }

    /** The size of all values together in bytes, without their metadata. */
    public int valueBytes() {
        int bytes = 0;
        for (Sibling sibling : siblings) {
            bytes += sibling.value().length;
        }
        return bytes;
    }

    /**
     * The highest timestamp of the key's values and tombstones; 0 if there are none. The next write gets a higher one.
     */
    public long highestHlc() {
        long highest = 0;
        for (Sibling sibling : siblings) {
            highest = Math.max(highest, sibling.hlc());
        }
        return highest;
    }

    /**
     * Whether {@code dot} may be used for a new write to this key. It may not if the object or the client's context
     * already contains that sequence number, or a higher one, of the same actor. Then some client has sent a forged
     * context that names writes not made yet. Replicas would take the new write for one that was replaced long ago, so
     * the node must switch to a new actor.
     */
    public boolean canIssue(Dot dot, Version context) {
        return version.highest(dot.actor()) < dot.sequence() && context.highest(dot.actor()) < dot.sequence();
    }

    /**
     * Applies a client's write: removes the values that the client has seen, keeps the others, and adds the new one.
     *
     * @param context the writes to this key that the client has seen
     * @param fresh the new value, under a dot that this node issued after it had read this object; see
     *     {@link #canIssue}
     */
    public KvObject write(Version context, Sibling fresh) {
        KvObject written = new KvObject(new Sibling[] {fresh}, context.withDot(fresh.dot()));
        return new KvObject(keptOfBoth(written), version.merge(context).advance(fresh.dot()));
    }

    /**
     * Applies a write that replaces all values of this object, whether or not the client has seen them.
     *
     * @param fresh the new value, under a dot that this node issued after it had read this object
     */
    public KvObject overwriteAll(Sibling fresh) {
        return new KvObject(new Sibling[] {fresh}, version.advance(fresh.dot()));
    }

    /**
     * Replaces the values, which must all be dead, by a tombstone. Any replica may do this alone. The tombstone keeps
     * their timestamp, so it hides no later write. Its dot follows from the digest, so equal replicas stay equal.
     */
    public KvObject withoutExpiredValues() {
        return overwriteAll(Sibling.tombstone(new Dot(digest(), 1), highestHlc(), new byte[0]));
    }

    /** The object as if these siblings had been replaced. */
    public KvObject without(Predicate<Sibling> unwanted) {
        Sibling[] kept = Arrays.stream(siblings).filter(unwanted.negate()).toArray(Sibling[]::new);
        return kept.length == siblings.length ? this : new KvObject(kept, version);
    }

    /**
     * Combines two replicas' copies of a key. A value stays if both replicas have it, or if the replica without it has
     * never seen its write. If that replica's version contains the write, the value was replaced there, and is dropped.
     * The new version is the union of both versions.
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
     * The context for a client that has read the values {@code shown}. It is the object's whole version if the client
     * was shown every value that is neither deleted nor expired. If not, it contains only the writes shown, so that the
     * client's next write cannot replace a value that it has not seen.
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
     * The context for the client whose write produced this object. If no other sibling remains, it is the object's
     * whole version. Otherwise it is the context that the client sent plus its new dot, so that its next write cannot
     * replace a value that it has not seen.
     */
    public Version contextAfterWrite(Version sent, Dot written) {
        boolean alone = siblings.length == 1 && siblings[0].dot().equals(written);
        return alone ? version : sent.withDot(written);
    }

    /** A hash of the object that is equal on all replicas with equal state, see {@link KvObjectDigest}. */
    public long digest() {
        return KvObjectDigest.of(version, siblings);
    }

    /**
     * The binary form of the object, to store and to send. Nobody may modify it. It is computed once, unless the object
     * {@link #isLarge}.
     */
    public byte[] encode() {
        byte[] bytes = encoded;
        if (bytes == null) {
            bytes = KvObjectCodec.encode(siblings, version);
            encoded = isLarge() ? null : bytes;
        }
        return bytes;
    }

    /**
     * Whether the values are larger than a quorum bucket allows. Such an object does not keep them a second time,
     * encoded.
     */
    public boolean isLarge() {
        return valueBytes() > Limits.MAX_OBJECT_BYTES;
    }

    /** Whether the checksum of an encoded object matches its bytes. Works for every version of the binary form. */
    public static boolean isIntact(byte[] bytes) {
        return isIntact(bytes, 0, bytes.length);
    }

    /** The same for an encoded object within a larger array. */
    public static boolean isIntact(byte[] bytes, int offset, int length) {
        return KvObjectCodec.isIntact(bytes, offset, length);
    }

    /**
     * Reads an object that {@link #encode} wrote, and may keep the array as the encoded form: the caller must not
     * modify it.
     *
     * @throws dev.kvorum.core.wire.MalformedException if the bytes are damaged or of an unknown form
     */
    public static KvObject decode(byte[] bytes) {
        KvObject object = KvObjectCodec.decode(bytes);
        object.encoded = object.isLarge() ? null : bytes;
        return object;
    }

    /** About the heap that the object takes, which holds its values both plain and encoded. */
    public int heapBytes() {
        byte[] bytes = encoded;
        return 2 * (bytes == null ? valueBytes() : bytes.length);
    }

    /** About the length of the encoded form with its place in a list, without computing it. */
    public int aboutBytes() {
        int bytes = 0;
        for (Sibling sibling : siblings) {
            bytes +=
                    SIBLING_BYTES + sibling.contentType().length() + sibling.receipts().length + sibling.value().length;
        }
        return bytes;
    }

    /** Frees the encoded form until it is needed again. */
    public void forgetEncoded() {
        encoded = null;
    }

    /** The length of the encoded form, in bytes. */
    public int sizeBytes() {
        return isLarge() ? KvObjectCodec.sizeBytes(siblings, version) : encode().length;
    }

    /**
     * The values that survive a merge with the other object, sorted by dot. If both objects have a value, this object's
     * instance is used.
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
