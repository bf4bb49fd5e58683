package dev.kvorum.server.resp;

import io.netty.buffer.ByteBuf;
import java.util.Arrays;

/**
 * The bytes that a connection has received and not processed yet. Usually a read ends where a command ends, and its
 * bytes stay in an array that all connections of the event loop share. Only an incomplete command is copied into an
 * array of the connection's own.
 */
final class InputBuffer {

    private static final byte[] NOTHING = {};

    private final Shared shared;
    private byte[] own = NOTHING;
    private byte[] bytes = NOTHING;
    private int from;
    private int to;
    private boolean inShared;

    /** The array into which the connections of one event loop read in turn. */
    static final class Shared {
        private byte[] bytes = new byte[65_536];
        private long keptBytes;

        /** How many bytes of memory incomplete commands take, in total over all connections of the loop. */
        long keptBytes() {
            return keptBytes;
        }
    }

    InputBuffer(Shared shared) {
        this.shared = shared;
    }

    void append(ByteBuf message) {
        int more = message.readableBytes();
        if (from == to) {
            shared.bytes = shared.bytes.length < more ? new byte[more] : shared.bytes;
            bytes = shared.bytes;
            inShared = true;
            from = 0;
            to = more;
            message.readBytes(bytes, 0, more);
            return;
        }
        if (own.length - to < more) {
            makeRoom(more);
        }
        message.readBytes(own, to, more);
        to += more;
    }

    byte[] bytes() {
        return bytes;
    }

    int from() {
        return from;
    }

    int to() {
        return to;
    }

    boolean isEmpty() {
        return from == to;
    }

    void consume(int count) {
        from += count;
    }

    /**
     * Must be called when the event loop is done with this connection's input for now. Copies unprocessed bytes out of
     * the read buffer that all connections of the loop share, before the next connection overwrites them.
     */
    void keepRest() {
        if (from == to) {
            release();
        } else if (inShared) {
            own = Arrays.copyOfRange(bytes, from, to);
            shared.keptBytes += own.length;
            to -= from;
            from = 0;
            bytes = own;
            inShared = false;
        }
    }

    /** Discards all bytes, and frees the connection's own array. */
    void release() {
        shared.keptBytes -= own.length;
        own = NOTHING;
        bytes = NOTHING;
        inShared = false;
        from = 0;
        to = 0;
    }

    /**
     * The size of the array for an incomplete command of this length: the next power of two. So the memory that a
     * command takes does not depend on the pieces in which it arrives.
     */
    private static int powerOfTwo(int bytes) {
        return Integer.highestOneBit(bytes - 1) << 1;
    }

    private void makeRoom(int more) {
        int kept = to - from;
        byte[] larger = kept + more <= own.length ? own : new byte[powerOfTwo(kept + more)];
        System.arraycopy(own, from, larger, 0, kept);
        shared.keptBytes += larger.length - own.length;
        own = larger;
        bytes = larger;
        from = 0;
        to = kept;
    }
}
