package dev.kvorum.server.resp.connection;

import dev.kvorum.core.node.connection.Output;
import dev.kvorum.core.node.connection.ReplyMemory;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.memory.Holding;
import dev.kvorum.server.resp.wire.RespClient;
import dev.kvorum.server.resp.wire.RespWriter;
import dev.kvorum.server.resp.wire.UnansweredCommands;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.socket.DuplexChannel;
import io.vertx.core.internal.net.NetSocketInternal;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes one client's replies, hands them to its socket, and charges them to the node's {@link Budget} until then.
 *
 * <p>Direct memory is scarce, so the socket gets only a little at a time. The rest of a long reply waits on the heap.
 */
final class RespOutput implements Output {

    private static final int FIRST_BYTES = 512;
    private static final int MAX_LAST_BYTES = 65_536;

    /** How long a slow reader may leave large replies in the kernel's buffer. */
    private static final int TRANSIT_MS = 5_000;

    private final NetSocketInternal socket;
    private final Channel channel;
    private final RespClient client;
    private final RespLoop loop;
    private final Budget budget;
    private final Runnable sent;
    private final Runnable breakOff;
    private final Holding encoded;
    private final Holding kept;

    /** Encoded replies that come before those in {@link #out}. */
    private final ArrayDeque<ByteBuf> backlog = new ArrayDeque<>();

    /** The replies that come after the backlog, and are still to be fetched. */
    private final ArrayDeque<StreamedReply> streams = new ArrayDeque<>(0);

    private long backlogBytes;
    private @Nullable ByteBuf out;
    private @Nullable RespWriter writer;
    private int lastBytes = FIRST_BYTES;
    private long offeredBytes;
    private long movedAtMs;
    private long inTransitUntilMs = Long.MIN_VALUE;
    private boolean awaited;
    private boolean closed;
    private boolean muted;

    /**
     * Creates the output of one connection.
     *
     * @param sent called when the socket has taken replies, if something has had to wait for room since the last call
     * @param breakOff called when the rest of a reply cannot be fetched
     */
    RespOutput(NetSocketInternal socket, RespClient client, RespLoop loop, Runnable sent, Runnable breakOff) {
        this.breakOff = breakOff;
        this.socket = socket;
        this.channel = socket.channelHandlerContext().channel();
        this.client = client;
        this.loop = loop;
        this.budget = loop.budget();
        this.sent = sent;
        this.encoded = new Holding(budget.replies());
        this.kept = new Holding(budget.clients());

        socket.setWriteQueueMaxSize(loop.config().outputBufferBytes() / 2);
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
                    .onFailure(_ -> loop.context().runOnContext(_ -> onFetchFailed()));
        }
    }

    /** The replies before the streamed one still reach the client. */
    private void onFetchFailed() {
        flush();
        streams.forEach(StreamedReply::close);
        streams.clear();
        backlogBytes = 0;
        chargeBacklog();
        breakOff.run();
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
    @Override
    public void afterWriting() {
        ByteBuf open = out;
        if (open != null && open.capacity() > Budget.CONNECTION_BYTES) {
            encoded.resize(offeredBytes + open.capacity());
            if (!budget.replies().hasSpare()) {
                flush();
            }
        }
    }

    /** Hands the written replies to the socket. If the socket is full, they follow when it has drained. */
    @Override
    public void flush() {
        ByteBuf full = out;
        if (full != null) {
            out = null;
            writer = null;
            int bytes = full.readableBytes();
            lastBytes = Math.clamp(bytes, FIRST_BYTES, MAX_LAST_BYTES);
            if (closed || bytes == 0) {
                full.release();
                encoded.resize(closed ? 0 : offeredBytes);
            } else if (streams.isEmpty() && backlog.isEmpty() && bytes <= sendableBytes()) {
                send(full);
            } else {
                (streams.isEmpty() ? backlog : streams.getLast().following)
                        .add(Unpooled.wrappedBuffer(ByteBufUtil.getBytes(full)));
                backlogBytes += bytes;
                full.release();
                encoded.resize(offeredBytes);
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
        chargeBacklog();
        fetchMore();
    }

    private int sendableBytes() {
        if (!channel.isWritable()) {
            return 0;
        }
        return budget.replies().hasSpare() ? Integer.MAX_VALUE : offeredBytes == 0 ? ReplyMemory.TIGHT_BYTES / 2 : 0;
    }

    private void send(ByteBuf piece) {
        int bytes = piece.readableBytes();
        movedAtMs = offeredBytes == 0 ? loop.nowMs() : movedAtMs;
        offeredBytes += bytes;
        loop.commandMeter().sent(bytes);
        encoded.resize(offeredBytes);
        socket.writeMessage(piece).onComplete(taken -> onSent(bytes));
    }

    @Override
    public boolean isFlushed() {
        return out == null && backlog.isEmpty() && streams.isEmpty();
    }

    @Override
    public long stalledMs() {
        return offeredBytes > 0 ? loop.nowMs() - movedAtMs : -1;
    }

    @Override
    public boolean isStreaming() {
        return !streams.isEmpty();
    }

    @Override
    public void awaitProgress() {
        awaited = true;
    }

    @Override
    public boolean mayBeInTransit() {
        return offeredBytes > 0 || loop.nowMs() < inTransitUntilMs;
    }

    @Override
    public void failUnanswered() {
        ByteBuf failure = UnansweredCommands.failureFor(client);
        if (failure.isReadable()) {
            backlog.add(failure);
            backlogBytes += failure.readableBytes();
            sendBacklog();
        }
    }

    @Override
    public void shutdown() {
        socket.writeMessage(Unpooled.EMPTY_BUFFER).onSuccess(_ -> {
            var _ = ((DuplexChannel) channel).shutdownOutput();
        });
    }

    @Override
    public void close() {
        // The socket's own close() would only call its shutdown handler. And while the node stops, closing the channel
        // does not wait for the pending replies.
        socket.writeMessage(Unpooled.EMPTY_BUFFER).onComplete(_ -> {
            var _ = channel.close();
        });
    }

    @Override
    public void abort() {
        release();
        var _ = socket.channelHandlerContext().close();
    }

    Channel channel() {
        return channel;
    }

    /** The socket has closed. */
    void release() {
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
        offeredBytes -= bytes;
        if (bytes >= ReplyMemory.TIGHT_BYTES / 2) {
            inTransitUntilMs = loop.nowMs() + TRANSIT_MS;
        }
        movedAtMs = offeredBytes == 0 ? movedAtMs : loop.nowMs();
        encoded.resize(closed ? 0 : unsentBytes() - backlogBytes);
        if (awaited) {
            awaited = false;
            sent.run();
        }
    }

    /** Rounds down, so that the usual small replies do not touch a counter that all event loops share. */
    private void chargeBacklog() {
        kept.resize(closed ? 0 : backlogBytes - backlogBytes % Budget.CONNECTION_BYTES);
    }

    @Override
    public long unsentBytes() {
        ByteBuf open = out;
        return (open == null ? 0 : open.readableBytes()) + offeredBytes + backlogBytes;
    }
}
