package dev.kvorum.server.resp.wire;

import dev.kvorum.server.memory.Allowance;
import dev.kvorum.server.memory.Holding;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Arrays;

/**
 * The bytes that a connection has received and not processed yet. The parser sees the first of them, in an array that
 * all connections of the event loop share. Usually a read ends where a command ends, and nothing more is needed.
 * Otherwise the rest is copied into an array of the connection's own, and further reads wait behind it as they came.
 */
public final class InputBuffer {

    private static final byte[] NOTHING = {};

    /** What a waiting read is charged beside its bytes. */
    private static final int READ_BYTES = 32;

    private final Shared shared;
    private final Holding holding;
    private final ArrayDeque<byte[]> waiting = new ArrayDeque<>(0);
    private long waitingBytes;
    private byte[] bytes = NOTHING;
    private int from;
    private int to;
    private boolean inShared;

    /** The array into which the connections of one event loop read in turn. */
    public static final class Shared {
        private byte[] bytes = new byte[65_536];
        private long bufferedBytes;

        /** The bytes of all {@link EarlyArguments} of the loop. */
        long earlyBytes;

        /** How many bytes incomplete and waiting commands take, in total over all connections of the loop. */
        public long keptBytes() {
            return bufferedBytes + earlyBytes;
        }
    }

    public InputBuffer(Shared shared, Allowance allowance) {
        this.shared = shared;
        this.holding = new Holding(allowance);
    }

    /** Adds a read. Returns false, and adds nothing, if the node has no memory for it. */
    public boolean append(ByteBuf message) {
        int more = message.readableBytes();
        if (waiting.isEmpty() && to - from <= RespParser.MAX_INLINE_BYTES) {
            moveToShared(more);
            message.readBytes(bytes, to - more, more);
            return true;
        }
        if (!hold(holding.bytes() + more + READ_BYTES)) {
            return false;
        }
        byte[] read = new byte[more];
        message.readBytes(read);
        waiting.add(read);
        waitingBytes += more + READ_BYTES;
        return true;
    }

    /** Shows the parser the next waiting read, behind what it has left. Returns false if none waits. */
    public boolean showMore() {
        byte[] read = waiting.poll();
        if (read == null) {
            return false;
        }
        waitingBytes -= read.length + READ_BYTES;
        moveToShared(read.length);
        System.arraycopy(read, 0, bytes, to - read.length, read.length);
        return true;
    }

    public byte[] bytes() {
        return bytes;
    }

    public int from() {
        return from;
    }

    public int to() {
        return to;
    }

    public boolean isEmpty() {
        return from == to && waiting.isEmpty();
    }

    /** The memory that the bytes take, as of the last {@link #keepRest}. */
    public long keptBytes() {
        return holding.bytes();
    }

    /** The first letters that the parser has not seen. Between two commands, they are the name of the next. */
    public String nextWord() {
        StringBuilder word = new StringBuilder();
        for (int at = from; at < Math.min(to, from + 32); at++) {
            if (bytes[at] >= 'A') {
                word.append(Character.toUpperCase((char) bytes[at]));
            } else if (!word.isEmpty()) {
                break;
            }
        }
        return word.toString();
    }

    public void consume(int count) {
        from += count;
    }

    /**
     * Must be called when the event loop is done with this connection's input for now. Copies unprocessed bytes out of
     * the array that all connections of the loop share, before the next connection overwrites them. Returns false if
     * the node has no memory for them; the caller must then {@link #release} all.
     */
    public boolean keepRest() {
        if (!inShared && from < to) {
            return true;
        }
        if (!hold(waitingBytes + to - from)) {
            return false;
        }
        bytes = from == to ? NOTHING : Arrays.copyOfRange(bytes, from, to);
        to -= from;
        from = 0;
        inShared = false;
        return true;
    }

    /** Discards all bytes, and frees their memory. */
    public void release() {
        waiting.clear();
        waitingBytes = 0;
        from = to;
        keepRest();
    }

    /** Moves the unprocessed bytes to the start of the shared array, and leaves room for {@code more} behind them. */
    private void moveToShared(int more) {
        int rest = to - from;
        shared.bytes = shared.bytes.length < rest + more ? new byte[2 * (rest + more)] : shared.bytes;
        System.arraycopy(bytes, from, shared.bytes, 0, rest);
        bytes = shared.bytes;
        inShared = true;
        from = 0;
        to = rest + more;
    }

    private boolean hold(long allBytes) {
        long before = holding.bytes();
        boolean fits = holding.tryResizeFully(allBytes);
        shared.bufferedBytes += holding.bytes() - before;
        return fits;
    }
}
