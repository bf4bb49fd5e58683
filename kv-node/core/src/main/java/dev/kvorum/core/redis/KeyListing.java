package dev.kvorum.core.redis;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;

/**
 * The keys of a bucket with one slot that the user may read, as a running program sees them: with its own changes, and
 * without the expired ones.
 */
public interface KeyListing {

    /** Gets keys in the order of their bytes. It must not use the {@link Keyspace} for other keys meanwhile. */
    @FunctionalInterface
    interface Visitor {

        /** Returns false if it needs no further key. */
        boolean visit(Key key, Kind kind);
    }

    int slot();

    /** Shows the keys that begin with the prefix and are not below {@code from}. Reads only their part of the store. */
    void visit(byte[] prefix, byte[] from, Visitor visitor);

    /** Counts a visitor's work, like the listing's own. It keeps no memory, but all writes to the slot wait for it. */
    void spend(long steps);

    /** The keys of the cursors that this program, or a recent one at this leader, has given out. */
    CursorKeys cursors();
}
