package dev.kvorum.core.command;

import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.Sibling;

/**
 * The value or tombstone that a write leaves, before the bucket's mode gives it a dot and a timestamp.
 *
 * @param number see {@link Result#number}
 */
@SuppressWarnings("ArrayRecordComponent") // equals() would compare the array by identity, but is never called
public record Edit(Kind kind, String contentType, byte[] value, long expiresAtMs, Basis basis, long number) {

    private static final byte[] NOTHING = {};

    static final Edit DELETION = deletion(Basis.NONE, 0);

    /** What an edit takes from the present value. In a quorum bucket this decides which siblings it replaces. */
    public enum Basis {
        /** Nothing: a put or a delete. */
        NONE,
        /** It is computed from the value, as an increment is. */
        VALUE,
        /** It is the same value with another expiry. */
        COPY
    }

    static Edit deletion(Basis basis, long number) {
        return new Edit(Kind.TOMBSTONE, "", NOTHING, 0, basis, number);
    }

    /** The same value or tombstone once more. */
    public static Edit copy(Sibling sibling) {
        return new Edit(sibling.kind(), sibling.contentType(), sibling.value(), sibling.expiresAtMs(), Basis.COPY, 0);
    }

    /** Whether the timestamp should follow that of the present value, instead of the clock. */
    public boolean isDerived() {
        return basis != Basis.NONE && kind != Kind.TOMBSTONE;
    }

    public Sibling sibling(Dot dot, long hlc) {
        return new Sibling(dot, kind, contentType, expiresAtMs, hlc, NOTHING, value);
    }
}
