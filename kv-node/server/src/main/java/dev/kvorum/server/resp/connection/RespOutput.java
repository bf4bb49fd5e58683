package dev.kvorum.server.resp.connection;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.memory.Holding;
import dev.kvorum.server.resp.wire.RespClient;
import dev.kvorum.server.resp.wire.RespParser;
import dev.kvorum.server.resp.wire.RespWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.vertx.core.internal.net.NetSocketInternal;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the memory for one client's unread replies within {@code outputBufferBytes}, and charges it to the node's
 * {@link Budget}. It counts encoded replies, replies that wait behind an earlier one, and values that are still being
 * read from the store. No further request begins without room for its value. The size of a value that is still being
 * read is estimated from the largest recent ones; at first the largest possible size is assumed.
 *
 * <p>Direct memory is scarce, so the socket gets only a little at a time. The rest of a long reply waits on the heap.
 */
final class RespOutput {

    static final ClientReply.Failed REPLY_LOST = ClientReply.Failed.unknown(
            ErrorCode.OVERLOADED, "the command has run, but this node has no memory for its reply");

    private static final ClientReply.Failed NO_ROOM = ClientReply.Failed.notApplied(
            ErrorCode.OVERLOADED, "this node has no memory for the reply; ask for less at a time");

    private static final int FIRST_BYTES = 512;
    private static final int MAX_LAST_BYTES = 65_536;
    private static final int EXPECTED_LEAST_BYTES = 256;

    /** The limit in place of {@code outputBufferBytes} while the node's budget is tight. */
    private static final int TIGHT_BYTES = 16_384;

    /** A reply up to this size is never refused, because the error would be no smaller. */
    private static final int TINY_BYTES = 256;

    private final NetSocketInternal socket;
    private final Channel channel;
    private final RespClient client;
    private final RespLoop loop;
    private final Budget budget;
    private final Runnable sent;
    private final Runnable abort;
    private final Holding encoded;
    private final Holding kept;
    private final int mostBytes;

    /** Encoded replies that come before those in {@link #out}. */
    private final ArrayDeque<ByteBuf> backlog = new ArrayDeque<>();

    /** The replies that come after the backlog, and are still to be fetched. */
    private final ArrayDeque<StreamedReply> streams = new ArrayDeque<>(0);

    private long backlogBytes;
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
     * @param abort closes the connection at once
     */
    RespOutput(NetSocketInternal socket, RespClient client, RespLoop loop, Runnable sent, Runnable abort) {
        this.abort = abort;
        this.socket = socket;
        this.channel = socket.channelHandlerContext().channel();
        this.client = client;
        this.loop = loop;
        this.budget = loop.budget();
        this.sent = sent;
        this.encoded = new Holding(budget.replies());
        this.kept = new Holding(budget.clients());
        this.mostBytes = loop.config().outputBufferBytes();
        this.expectedBytes = Math.min(RespParser.MAX_ARGUMENT_BYTES, mostBytes / 2);
        socket.setWriteQueueMaxSize(mostBytes / 2);
    }

    RespWriter writer() {
        return muted
                ? new RespWriter(
                        Unpooled.buffer(),
                        client,
                        Unpooled::buffer,
                        answer -> loop.download(answer).close())
                : audibleWriter();
    }

    /** While the output is muted, all that goes to {@link #writer} is discarded. */
    void mute(boolean silent) {
        muted = silent;
    }

    long keptBytes() {
        return keptBytes;
    }

    /** All replies that the socket has yet to take. */
    long unreadBytes() {
        return writtenBytes() + keptBytes;
    }

    RespWriter audibleWriter() {
        RespWriter open = writer;
        if (open == null) {
            open = new RespWriter(allocate(), client, this::nextBuffer, this::stream);
            writer = open;
        }
        return open;
    }

    private ByteBuf allocate() {
        boolean isScarce =
                lastBytes > Budget.CONNECTION_BYTES && !budget.replies().hasSpare();
        ByteBuf fresh = channel.alloc().directBuffer(isScarce ? FIRST_BYTES : lastBytes);
        out = fresh;
        return fresh;
    }

    private ByteBuf nextBuffer() {
        RespWriter open = writer;
        flush();
        writer = open;
        return allocate();
    }

    private void stream(Answer.Streamed answer) {
        if (closed) {
            loop.download(answer).close();
        } else {
            streams.add(new StreamedReply(answer, loop.download(answer), client));
            fetchMore();
        }
    }

    private void fetchMore() {
        StreamedReply first = streams.peek();
        if (first != null && !first.isFetching() && backlog.isEmpty() && channel.isWritable()) {
            first.next()
                    .onSuccess(buffers -> loop.context().runOnContext(_ -> onFetched(first, buffers)))
                    .onFailure(_ -> abort.run());
        }
    }

    private void onFetched(StreamedReply first, List<ByteBuf> buffers) {
        if (closed) {
            return;
        }
        first.onTaken();
        buffers.forEach(buffer -> backlogBytes += buffer.readableBytes());
        backlog.addAll(buffers);
        if (first.hasEnded()) {
            streams.remove().close();
            backlog.addAll(first.following);
            sent.run();
        }
        sendBacklog();
    }

    /** Charges a buffer that waits for the end of the turn, in which thousands of connections may get a reply. */
    void afterWriting() {
        ByteBuf open = out;
        if (open != null && open.capacity() > Budget.CONNECTION_BYTES) {
            encoded.resize(unsentBytes + open.capacity());
            if (!budget.replies().hasSpare()) {
                flush();
            }
        }
    }

    /** Whether the replies encoded but not yet sent exceed the output limit, so that further ones must wait. */
    boolean isFull() {
        return !streams.isEmpty() || exceedsLimit(writtenBytes());
    }

    /**
     * Whether one more command such as {@code GET} may begin: its value, at the size estimated from recent ones, must
     * fit into the client's limit for unread replies. A connection that owes nothing always has room,
     * because no reply of its own would end its wait.
     */
    boolean hasRoom() {
        if (!streams.isEmpty()) {
            return false;
        } // A read that finds no memory for its object has loaded it in vain, so a pipeline waits for its earlier ones.
        if ((long) asked * expectedBytes > TIGHT_BYTES && !budget.work().hasSpare()) {
            awaited = true;
            return false;
        }
        return (asked == 0 && keptBytes == 0 && writtenBytes() == 0)
                || !exceedsLimit(writtenBytes() + keptBytes + (asked + 1L) * expectedBytes);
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
        return bytes <= TIGHT_BYTES ? mayKeepInReserve(bytes) : kept.tryResize(backlogBytes + keptBytes + bytes);
    }

    /** The same for the reply to an operation. That of a write may use the reserve: it cannot be asked again. */
    boolean mayKeep(int bytes, Operation operation) {
        return mayKeep(bytes) || (!operation.onlyReads() && mayKeepInReserve(bytes));
    }

    boolean mayKeepInReserve(int bytes) {
        return bytes <= TINY_BYTES
                || keptBytes + bytes <= TIGHT_BYTES
                || kept.tryResizeFully(backlogBytes + keptBytes + bytes);
    }

    /** What the client gets in place of a reply for which there is no memory. */
    static ClientReply.Failed noRoomFor(Operation operation) {
        return operation.onlyReads() ? NO_ROOM : REPLY_LOST;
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
        if (full != null) {
            out = null;
            writer = null;
            int bytes = full.readableBytes();
            lastBytes = Math.clamp(bytes, FIRST_BYTES, MAX_LAST_BYTES);
            if (closed || bytes == 0) {
                full.release();
                encoded.resize(closed ? 0 : unsentBytes);
            } else if (streams.isEmpty() && backlog.isEmpty() && bytes <= sendableBytes()) {
                send(full);
            } else {
                (streams.isEmpty() ? backlog : streams.getLast().following)
                        .add(Unpooled.wrappedBuffer(ByteBufUtil.getBytes(full)));
                backlogBytes += bytes;
                full.release();
                encoded.resize(unsentBytes);
            }
        }
        if (!backlog.isEmpty() || !streams.isEmpty()) {
            sendBacklog();
        }
    }

    private void sendBacklog() {
        for (int room = sendableBytes(); room > 0 && !backlog.isEmpty(); room = sendableBytes()) {
            ByteBuf first = backlog.element();
            int bytes = Math.min(room, first.readableBytes());
            ByteBuf piece = channel.alloc().directBuffer(bytes).writeBytes(first, bytes);
            backlogBytes -= bytes;
            if (!first.isReadable()) {
                backlog.remove();
            }
            send(piece);
        }
        awaited |= !backlog.isEmpty() || !streams.isEmpty();
        chargeKept();
        fetchMore();
    }

    private int sendableBytes() {
        if (!channel.isWritable()) {
            return 0;
        }
        return budget.replies().hasSpare() ? Integer.MAX_VALUE : unsentBytes == 0 ? TIGHT_BYTES / 2 : 0;
    }

    private void send(ByteBuf piece) {
        int bytes = piece.readableBytes();
        movedAtMs = unsentBytes == 0 ? loop.nowMs() : movedAtMs;
        unsentBytes += bytes;
        loop.commandMeter().sent(bytes);
        encoded.resize(unsentBytes);
        socket.writeMessage(piece).onComplete(taken -> onSent(bytes));
    }

    /** Whether all written replies have been handed to the socket. */
    boolean isFlushed() {
        return out == null && backlog.isEmpty() && streams.isEmpty();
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
        backlog.clear();
        streams.forEach(StreamedReply::close);
        streams.clear();
        backlogBytes = 0;
        encoded.release();
        kept.release();
        if (unsent != null) {
            unsent.release();
        }
    }

    private void onSent(int bytes) {
        unsentBytes -= bytes;
        movedAtMs = unsentBytes == 0 ? movedAtMs : loop.nowMs();
        encoded.resize(closed ? 0 : writtenBytes() - backlogBytes);
        if (awaited) {
            awaited = false;
            sent.run();
        }
    }

    /** Rounds down, so that the usual small replies do not touch a counter that all event loops share. */
    private void chargeKept() {
        long bytes = keptBytes + backlogBytes;
        kept.resize(closed ? 0 : bytes - bytes % Budget.CONNECTION_BYTES);
    }

    private boolean exceedsLimit(long bytes) {
        boolean exceeds = bytes > mostBytes || (bytes > TIGHT_BYTES && budget.isTight());
        awaited |= exceeds;
        return exceeds;
    }

    private long writtenBytes() {
        ByteBuf open = out;
        return (open == null ? 0 : open.readableBytes()) + unsentBytes + backlogBytes;
    }
}
