package dev.kvorum.core.redis;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The keys of the latest cursors of {@code SCAN}. A cursor holds only a hash of its key, so an entry never gets wrong,
 * and without one the key must be searched for.
 */
public final class CursorKeys {

    private static final int MAX_BYTES = 64 << 10;
    private static final int ENTRY_BYTES = 96;

    private final SequencedMap<Long, byte[]> names = new LinkedHashMap<>(0);
    private int bytes;

    public byte @Nullable [] get(long cursor) {
        return names.get(cursor);
    }

    public void put(long cursor, byte[] name) {
        byte[] former = names.putLast(cursor, name);
        bytes += former == null ? ENTRY_BYTES + name.length : name.length - former.length;
        while (bytes > MAX_BYTES) {
            bytes -= ENTRY_BYTES + names.pollFirstEntry().getValue().length;
        }
    }

    /** A copy, which another thread can use while nobody changes this one. */
    public CursorKeys copy() {
        CursorKeys copy = new CursorKeys();
        names.forEach(copy::put);
        return copy;
    }
}
