package dev.kvorum.server.resp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.vertx.core.internal.net.NetSocketInternal;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the memory for one client's unread replies within {@code outputBufferBytes}. It counts encoded replies, values
 * that wait behind an earlier reply, and values that are still being read from the store. No further request begins
 * without room for its value. The size of a value that is still being read is estimated from the largest recent ones;
 * at first the largest possible size is assumed.
 */
final class RespOutput {

    private static final int FIRST_BYTES = 512;
    private static final int LAST_MOST_BYTES = 65_536;
    private static final int EXPECTED_LEAST_BYTES = 256;

    private final NetSocketInternal socket;
    private final Channel channel;
    private final RespClient client;
    private final int mostBytes;
    private @Nullable ByteBuf out;
    private @Nullable RespWriter writer;
    private int lastBytes = FIRST_BYTES;
    private int expectedBytes;
    private int asked;
    private long keptBytes;

    RespOutput(NetSocketInternal socket, RespClient client, int mostBytes) {
        this.socket = socket;
        this.channel = socket.channelHandlerContext().channel();
        this.client = client;
        this.mostBytes = mostBytes;
        this.expectedBytes = Math.min(RespParser.ARGUMENT_MOST_BYTES, mostBytes / 2);
        // Make the socket count as full at half the output limit, the point from which this server may stop reading a
        // client's commands. Reading resumes on the drain event, which fires only if the socket was full.
        socket.setWriteQueueMaxSize(mostBytes / 2);
    }

    RespWriter writer() {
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
        return writtenBytes() > mostBytes;
    }

    /**
     * Whether one more command such as {@code GET} may begin: its value, at the size estimated from recent ones, must
     * fit into the client's limit for unread replies.
     */
    boolean hasRoom() {
        return writtenBytes() + keptBytes + (asked + 1L) * expectedBytes <= mostBytes;
    }

    /**
     * Reserves room in the client's output limit for one value of estimated size. Called when a request begins whose
     * reply will contain a value.
     */
    void ask() {
        asked++;
    }

    /**
     * Counts a value that has arrived from the store against the client's limit for unread replies. Its real size
     * replaces the estimate that was counted during the read. Also updates the estimate for further values.
     */
    void keep(int bytes) {
        asked--;
        keptBytes += bytes;
        int largest = Math.max(Math.max(bytes, EXPECTED_LEAST_BYTES), expectedBytes - expectedBytes / 8);
        expectedBytes = Math.min(largest, mostBytes / 2);
    }

    /**
     * Stops counting a fetched value against the client's limit for unread replies. Called when the value has been
     * encoded into a reply, which counts instead, or is not needed any more.
     */
    void drop(int bytes) {
        keptBytes -= bytes;
    }

    /** Hands the written replies to the socket. If the socket is full, they follow when it has drained. */
    void flush() {
        ByteBuf full = out;
        if (full != null && channel.isWritable()) {
            out = null;
            writer = null;
            lastBytes = Math.clamp(full.readableBytes(), FIRST_BYTES, LAST_MOST_BYTES);
            socket.writeMessage(full);
        }
    }

    /** Stops reading from the socket. The bytes of a read that is already in progress may still arrive. */
    void pauseInput() {
        socket.pause();
        // After pause() alone, Vert.x would read up to eight more times, and keep in memory what arrived.
        channel.config().setAutoRead(false);
    }

    void resumeInput() {
        channel.config().setAutoRead(true);
        socket.resume();
    }

    /** Whether all written replies have been handed to the socket. */
    boolean isFlushed() {
        return out == null;
    }

    void close() {
        ByteBuf unsent = out;
        out = null;
        writer = null;
        if (unsent != null) {
            unsent.release();
        }
    }

    private long writtenBytes() {
        ByteBuf open = out;
        ChannelOutboundBuffer waiting = channel.unsafe().outboundBuffer();
        return (open == null ? 0 : open.readableBytes()) + (waiting == null ? 0 : waiting.totalPendingWriteBytes());
    }
}
