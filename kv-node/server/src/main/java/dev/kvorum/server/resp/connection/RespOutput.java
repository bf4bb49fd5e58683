package dev.kvorum.server.resp.connection;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.memory.Holding;
import dev.kvorum.server.resp.wire.RespClient;
import dev.kvorum.server.resp.wire.RespParser;
import dev.kvorum.server.resp.wire.RespWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.vertx.core.internal.net.NetSocketInternal;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the memory for one client's unread replies within {@code outputBufferBytes}, and charges it to the node's
 * {@link Budget}. It counts encoded replies, replies that wait behind an earlier one, and values that are still being
 * read from the store. No further request begins without room for its value. The size of a value that is still being
 * read is estimated from the largest recent ones; at first the largest possible size is assumed.
 */
final class RespOutput {

    private static final int FIRST_BYTES = 512;
    private static final int LAST_MOST_BYTES = 65_536;
    private static final int EXPECTED_LEAST_BYTES = 256;

    /** The limit in place of {@code outputBufferBytes} while the node's budget is tight. */
    private static final int TIGHT_BYTES = 16_384;

    private final NetSocketInternal socket;
    private final Channel channel;
    private final RespClient client;
    private final RespLoop loop;
    private final Budget budget;
    private final Runnable sent;
    private final Holding encoded;
    private final Holding kept;
    private final int mostBytes;
    private @Nullable ByteBuf out;
    private @Nullable RespWriter writer;
    private int lastBytes = FIRST_BYTES;
    private int expectedBytes;
    private int asked;
    private long keptBytes;
    private long unsentBytes;
    private long movedAtMs;
    private boolean awaited;
    private boolean closed;
    private boolean muted;

    /**
     * Creates the output of one connection.
     *
     * @param sent called when the socket has taken replies, if something has had to wait for room since the last call
     */
    RespOutput(NetSocketInternal socket, RespClient client, RespLoop loop, Runnable sent) {
        this.socket = socket;
        this.channel = socket.channelHandlerContext().channel();
        this.client = client;
        this.loop = loop;
        this.budget = loop.budget();
        this.sent = sent;
        this.encoded = new Holding(budget.replies());
        this.kept = new Holding(budget.clients());
        this.mostBytes = loop.config().outputBufferBytes();
        this.expectedBytes = Math.min(RespParser.ARGUMENT_MOST_BYTES, mostBytes / 2);
        socket.setWriteQueueMaxSize(mostBytes / 2);
    }

    RespWriter writer() {
        return muted ? new RespWriter(Unpooled.buffer(), client) : audibleWriter();
    }

    /** While the output is muted, all that goes to {@link #writer} is discarded. */
    void mute(boolean silent) {
        muted = silent;
    }

    long keptBytes() {
        return keptBytes;
    }

    RespWriter audibleWriter() {
        if (out != null && out.readableBytes() > LAST_MOST_BYTES) {
            // Send a large buffer now, because writing more could make Netty double its size.
            flush();
        }
        RespWriter open = writer;
        if (open == null) {
            ByteBuf fresh = channel.alloc().directBuffer(lastBytes);
            open = new RespWriter(fresh, client);
            out = fresh;
            writer = open;
        }
        return open;
    }

    /** Whether the replies encoded but not yet sent exceed the output limit, so that further ones must wait. */
    boolean isFull() {
        return exceedsLimit(writtenBytes());
    }

    /**
     * Whether one more command such as {@code GET} may begin: its value, at the size estimated from recent ones, must
     * fit into the client's limit for unread replies.
     */
    boolean hasRoom() {
        return !exceedsLimit(writtenBytes() + keptBytes + (asked + 1L) * expectedBytes);
    }

    /**
     * Reserves room in the client's output limit for one value of estimated size. Called when a request begins whose
     * reply will contain a value.
     */
    void ask() {
        asked++;
    }

    /**
     * A value that was {@linkplain #ask asked} for has arrived from the store. Ends its reservation, and updates the
     * estimate for further values.
     */
    void arrived(int bytes) {
        asked--;
        int largest = Math.max(Math.max(bytes, EXPECTED_LEAST_BYTES), expectedBytes - expectedBytes / 8);
        expectedBytes = Math.min(largest, mostBytes / 2);
    }

    /** Whether there is memory for a reply, which may be far larger than its estimate. If so, {@link #keep} follows. */
    boolean mayKeep(int bytes) {
        return bytes <= TIGHT_BYTES || ((bytes <= mostBytes || !budget.isTight()) && kept.tryResize(keptBytes + bytes));
    }

    /** What the client gets in place of a reply for which there is no memory. */
    static ClientReply.Failed noRoomFor(Operation operation) {
        String detail = "this node has no memory for the reply; ask for less at a time";
        return operation.onlyReads()
                ? ClientReply.Failed.notApplied(ErrorCode.OVERLOADED, detail)
                : ClientReply.Failed.unknown(ErrorCode.OVERLOADED, detail);
    }

    /** Counts a reply that is known but cannot be encoded yet. */
    void keep(int bytes) {
        keptBytes += bytes;
        chargeKept();
    }

    /** Stops counting a reply that was {@linkplain #keep kept}: it has been encoded, or is not needed any more. */
    void drop(int bytes) {
        keptBytes -= bytes;
        chargeKept();
    }

    /** Hands the written replies to the socket. If the socket is full, they follow when it has drained. */
    void flush() {
        ByteBuf full = out;
        if (full == null) {
            return;
        }
        encoded.resize(writtenBytes());
        if (channel.isWritable()) {
            int bytes = full.readableBytes();
            out = null;
            writer = null;
            lastBytes = Math.clamp(bytes, FIRST_BYTES, LAST_MOST_BYTES);
            movedAtMs = unsentBytes == 0 ? loop.nowMs() : movedAtMs;
            unsentBytes += bytes;
            socket.writeMessage(full).onComplete(taken -> onSent(bytes));
        }
    }

    /** Whether all written replies have been handed to the socket. */
    boolean isFlushed() {
        return out == null;
    }

    /** Whether replies wait for the socket to take them. */
    boolean hasUnsent() {
        return unsentBytes > 0;
    }

    /** For how long the socket has taken none of the replies that wait for it; 0 if none wait. */
    long stalledMs(long nowMs) {
        return hasUnsent() ? nowMs - movedAtMs : 0;
    }

    void close() {
        ByteBuf unsent = out;
        out = null;
        writer = null;
        closed = true;
        encoded.release();
        kept.release();
        if (unsent != null) {
            unsent.release();
        }
    }

    private void onSent(int bytes) {
        unsentBytes -= bytes;
        movedAtMs = unsentBytes == 0 ? movedAtMs : loop.nowMs();
        encoded.resize(closed ? 0 : writtenBytes());
        if (awaited) {
            awaited = false;
            sent.run();
        }
    }

    /** Rounds down, so that the usual small replies do not touch a counter that all event loops share. */
    private void chargeKept() {
        kept.resize(closed ? 0 : keptBytes - keptBytes % Budget.CONNECTION_BYTES);
    }

    private boolean exceedsLimit(long bytes) {
        boolean exceeds = bytes > mostBytes || (bytes > TIGHT_BYTES && budget.isTight());
        awaited |= exceeds;
        return exceeds;
    }

    private long writtenBytes() {
        ByteBuf open = out;
        return (open == null ? 0 : open.readableBytes()) + unsentBytes;
    }
}
