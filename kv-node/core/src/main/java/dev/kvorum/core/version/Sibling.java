package dev.kvorum.core.version;

import dev.kvorum.core.step.Invariants;
import java.util.Arrays;

/**
 * One of the concurrent values of a key, or the tombstone that a deletion leaves.
 *
 * <p>Equal by content. The arrays are not copied, in or out: nobody may modify them.
 *
 * @param dot of the write that made this value
 * @param contentType as the client gave it; at most {@link Limits#MAX_CONTENT_TYPE_CHARACTERS}
 * @param expiresAtMs wall-clock milliseconds since 1970 from which on this counts as a tombstone; 0 for never
 * @param hlc the home's timestamp, see {@link Hlc}
 * @param receipts the encoded replies to recent writes with an id whose effect this value includes; mostly empty. Not
 *     part of the {@link KvObject#digest}
 * @param value empty in a tombstone
 */
@SuppressWarnings("ArrayRecordComponent") // equals() is overridden for arrays; copying them would slow down reads
public record Sibling(
        Dot dot, Kind kind, String contentType, long expiresAtMs, long hlc, byte[] receipts, byte[] value) {

    private static final byte[] NOTHING = {};

    public Sibling {
        Invariants.check(expiresAtMs >= 0, "expiry %d of %s is negative", expiresAtMs, dot);
        Invariants.check(kind != Kind.TOMBSTONE || value.length == 0, "tombstone %s carries a value", dot);
        Invariants.check(
                contentType.length() <= Limits.MAX_CONTENT_TYPE_CHARACTERS,
                "content type of %d characters",
                contentType.length());
    }

    /** The tombstone that a deletion leaves. */
    public static Sibling tombstone(Dot dot, long hlc, byte[] receipts) {
        return new Sibling(dot, Kind.TOMBSTONE, "", 0, hlc, receipts, NOTHING);
    }

    public Sibling withReceipts(byte[] others) {
        return Arrays.equals(receipts, others)
                ? this
                : new Sibling(dot, kind, contentType, expiresAtMs, hlc, others, value);
    }

    public Sibling withoutReceipts() {
        return withReceipts(NOTHING);
    }

    /** Whether clients are shown this value: it is neither a tombstone nor expired. */
    public boolean isLive(long nowHlcMs) {
        long endMs = endMs();
        return kind != Kind.TOMBSTONE && (endMs == 0 || nowHlcMs < endMs);
    }

    /** When the value expires, or the last field of a hash if that comes first; 0 for never. */
    public long endMs() {
        return hasExpiringFields() ? earlier(expiresAtMs, ExpiringHash.lastMs(value)) : expiresAtMs;
    }

    /** When the value or a part of it next has to be removed; 0 for never. */
    public long dueMs() {
        return hasExpiringFields() ? earlier(expiresAtMs, ExpiringHash.firstMs(value)) : expiresAtMs;
    }

    public boolean hasExpiringFields() {
        return kind == Kind.MAP && ExpiringHash.isFormOf(value);
    }

    /** Whether this is a hash that still stores fields which have expired. */
    public boolean hasExpiredFields(long nowHlcMs) {
        return hasExpiringFields() && ExpiringHash.firstMs(value) <= nowHlcMs;
    }

    private static long earlier(long oneMs, long otherMs) {
        return oneMs == 0 || (otherMs != 0 && otherMs < oneMs) ? otherMs : oneMs;
    }

    /** Whether this value is later than the other one by (timestamp, dot), which is how last-write-wins decides. */
    public boolean isNewerThan(Sibling other) {
        return hlc != other.hlc ? hlc > other.hlc : dot.compareTo(other.dot) > 0;
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof Sibling sibling
                        && dot.equals(sibling.dot)
                        && kind == sibling.kind
                        && expiresAtMs == sibling.expiresAtMs
                        && hlc == sibling.hlc
                        && contentType.equals(sibling.contentType)
                        && Arrays.equals(receipts, sibling.receipts)
                        && Arrays.equals(value, sibling.value));
    }

    @Override
    public int hashCode() {
        return 31 * dot.hashCode() + Arrays.hashCode(value);
    }

    @Override
    public String toString() {
        return dot + " " + kind + " " + value.length + " B";
    }
}
