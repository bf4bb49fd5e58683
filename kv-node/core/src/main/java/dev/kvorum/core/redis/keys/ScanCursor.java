package dev.kvorum.core.redis.keys;

import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.wire.Sha256;
import java.nio.ByteBuffer;

/**
 * A position in a {@code SCAN} of the whole cluster, which means the same on every node and under every ring. Clients
 * get it as a number below 2^53, which JavaScript holds exactly: a leading 1, 14 bits of slot, and 38 bits of mark.
 * Nodes of release 0.1.0 refuse so high a cursor, and so cannot take it for one of theirs.
 *
 * @param mark 0 for the start of the slot; otherwise a hash of the key with which the next page begins
 */
public record ScanCursor(int slot, long mark) {

    private static final int MARK_BITS = 38;
    private static final long MARKS = 1L << MARK_BITS;
    private static final long LEAST = 1L << 52;

    public static ScanCursor before(int slot) {
        return new ScanCursor(slot, 0);
    }

    public static ScanCursor at(Key key) {
        long hash = ByteBuffer.wrap(Sha256.of(key.bytes())).getLong();
        return new ScanCursor(key.slot(), 1 + Long.remainderUnsigned(hash, MARKS - 1));
    }

    /** Whether {@link #number} can give this number. */
    public static boolean isOne(long number) {
        return number >= LEAST && number < 2 * LEAST;
    }

    public static ScanCursor of(long number) {
        return new ScanCursor((int) ((number - LEAST) >>> MARK_BITS), number & (MARKS - 1));
    }

    /** The number in a client's word; -1, which is no cursor, if it has none. */
    public static long parse(String text) {
        try {
            return Long.parseUnsignedLong(text);
        } catch (NumberFormatException _) {
            return -1;
        }
    }

    public static CommandError invalid() {
        return new CommandError("ERR invalid cursor; begin with 0 and go on with what the last SCAN answered");
    }

    public long number() {
        return LEAST | (long) slot << MARK_BITS | mark;
    }
}
