package dev.kvorum.server.stream;

import dev.kvorum.core.authority.Greeting;
import dev.kvorum.server.memory.Allowance;
import dev.kvorum.server.stream.StreamMessage.Chunk;
import dev.kvorum.server.stream.StreamMessage.Waiting;
import dev.kvorum.server.thread.Clock;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import java.io.IOException;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The connection of one stream. The stream's thread uses it through calls that block; they throw an {@link IOException}
 * once the connection has ended or is silent for too long. The other methods never block, and are for any thread.
 */
final class StreamConnection implements AutoCloseable {

    /** So many {@link Waiting}s are sent in the time after which the other node would give up. */
    private static final int BEATS = 10;

    /** Netty's default allocator keeps no buffers as large as a chunk, so it would zero new memory for each. */
    private static final ByteBufAllocator BUFFERS = new PooledByteBufAllocator(true, 0, 1, 8 << 10, 8, 0, 0, false);

    /** A read may take a whole chunk. */
    private static final RecvByteBufAllocator READS =
            new AdaptiveRecvByteBufAllocator(64, 1 << 10, StreamMessage.CHUNK_BYTES);

    private final EventLoop loop;
    private final long silenceMs;
    private final Allowance memory;
    private final Queue<StreamMessage> inbox = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unwritten = new AtomicInteger();
    private final Semaphore news = new Semaphore(0);
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private volatile @Nullable Channel channel;
    private volatile @Nullable Greeting peer;
    private volatile long heardMs = Clock.nowMs();
    private volatile boolean closed;

    /** Prepares a connection, whose chunks in flight count towards {@code memory}. */
    StreamConnection(EventLoop loop, long silenceMs, Allowance memory) {
        this.loop = loop;
        this.silenceMs = silenceMs;
        this.memory = memory;
    }

    /** Takes over a channel that belongs to no event loop, and then runs a task, which may {@link #send}. */
    void attach(Channel released, Runnable then) {
        if (ended.isDone()) {
            var _ = released.close();
            return;
        }
        loop.register(released).addListener(registered -> {
            channel = released;
            released.config().setAllocator(BUFFERS).setRecvByteBufAllocator(READS);
            released.pipeline().addLast(StreamCodec.framer(), new Arrivals());
            released.closeFuture().addListener(gone -> end("the connection was closed"));
            if (ended.isDone()) {
                var _ = released.close();
            } else {
                then.run();
            }
        });
    }

    /** The other node's greeting; null until it is known. */
    @Nullable
    Greeting peer() {
        return peer;
    }

    void greetedBy(Greeting other) {
        peer = other;
    }

    /** Sends a message unless the connection is not attached yet. A failure shows in the next call that blocks. */
    void send(StreamMessage message) {
        Channel open = channel;
        if (open != null && !ended.isDone()) {
            var _ = open.writeAndFlush(StreamCodec.write(message));
        }
    }

    /** Tells the other node again and again that this one waits, until the result is cancelled. */
    Future<?> keepWaiting() {
        long beatMs = silenceMs / BEATS;
        return loop.scheduleWithFixedDelay(() -> send(new Waiting()), beatMs, beatMs, TimeUnit.MILLISECONDS);
    }

    /** Closes the socket, and makes the stream's thread fail for this reason. */
    void end(String why) {
        Channel open = ended.complete(why) ? channel : null;
        if (open != null) {
            var _ = open.close();
        }
        news.release();
    }

    void whenEnded(Runnable task) {
        var _ = ended.thenRun(task);
    }

    // ---- on the stream's thread

    /** An empty buffer for {@link #sendChunk}. The socket can write it without a copy. */
    static ByteBuf newChunk() {
        return BUFFERS.directBuffer(StreamMessage.CHUNK_BYTES, StreamMessage.CHUNK_BYTES);
    }

    /** Sends a chunk without waiting, and keeps its bytes until the socket has taken them. */
    void sendChunk(ByteBuf bytes) throws IOException {
        if (unwritten.incrementAndGet() > StreamMessage.WINDOW) {
            end("the other node asks for more than it reads");
        }
        checkOpen();
        memory.add(StreamMessage.CHUNK_BYTES);
        Objects.requireNonNull(channel)
                .writeAndFlush(StreamCodec.write(new Chunk(bytes.retain())))
                .addListener(written -> {
                    unwritten.decrementAndGet();
                    memory.add(-StreamMessage.CHUNK_BYTES);
                });
    }

    /** The next message. A chunk must be given back with {@link #release}. */
    StreamMessage receive() throws IOException {
        awaitMessage();
        return inbox.remove();
    }

    /** The next message, which must be of this kind. */
    <T extends StreamMessage> T receive(Class<T> kind) throws IOException {
        StreamMessage message = receive();
        if (!kind.isInstance(message)) {
            throw unexpected(message);
        }
        return kind.cast(message);
    }

    IOException unexpected(StreamMessage message) {
        release(message);
        return new IOException("a message out of turn: " + message.getClass().getSimpleName());
    }

    void release(StreamMessage message) {
        if (message instanceof Chunk(ByteBuf bytes)) {
            memory.add(-bytes.readableBytes());
            bytes.release();
        }
    }

    /** Waits for what a lane of this node decides. */
    <T> T await(CompletableFuture<T> decision) throws IOException {
        var _ = decision.thenRun(news::release);
        awaitTrue(decision::isDone, "the lane");
        return decision.resultNow();
    }

    /** Waits until the other node closes. To close first could discard what it has not received yet. */
    void awaitEnd() throws IOException {
        awaitTrue(ended::isDone, "the other node");
    }

    /** Lets this much time pass, without looking silent to the other node. */
    void rest(long durationMs) throws IOException {
        checkOpen();
        if (durationMs > 0) {
            Future<?> beats = keepWaiting();
            long untilMs = Clock.nowMs() + durationMs;
            while (!ended.isDone() && Clock.nowMs() < untilMs) {
                awaitNews(untilMs);
            }
            beats.cancel(false);
            checkOpen();
        }
    }

    /** Waits for the turn, however long that takes, without looking silent to the other node. */
    void restUntil(Turns.Turn turn) throws IOException {
        var _ = turn.begun.thenRun(news::release);
        Future<?> beats = keepWaiting();
        while (!ended.isDone() && !turn.begun.isDone()) {
            awaitNews(Clock.nowMs() + silenceMs);
        }
        beats.cancel(false);
        checkOpen();
    }

    /** Waits until there is a message to {@link #receive}. */
    void awaitMessage() throws IOException {
        awaitTrue(() -> !inbox.isEmpty(), "the other node");
    }

    private void awaitTrue(BooleanSupplier condition, String awaited) throws IOException {
        long sinceMs = Clock.nowMs();
        // The end is read first, because what arrived before it still counts.
        for (boolean isOver = ended.isDone(); !condition.getAsBoolean(); isOver = ended.isDone()) {
            long untilMs = Math.max(sinceMs, heardMs) + silenceMs;
            if (isOver) {
                checkOpen();
            } else if (Clock.nowMs() >= untilMs) {
                throw new IOException(awaited + " has been silent for " + silenceMs + " ms");
            }
            awaitNews(untilMs);
        }
    }

    private void awaitNews(long untilMs) {
        try {
            if (news.tryAcquire(untilMs - Clock.nowMs(), TimeUnit.MILLISECONDS)) {
                news.drainPermits();
            }
        } catch (InterruptedException interrupted) {
            end("its thread was interrupted");
        }
    }

    void checkOpen() throws IOException {
        if (ended.isDone()) {
            throw new IOException(ended.resultNow());
        }
    }

    @Override
    public void close() {
        end("the stream is over");
        closed = true;
        discardInbox();
    }

    private void discardInbox() {
        for (StreamMessage unread = inbox.poll(); unread != null; unread = inbox.poll()) {
            release(unread);
        }
    }

    /** Reads messages into the inbox, on the event loop of the streams. */
    private final class Arrivals extends SimpleChannelInboundHandler<ByteBuf> {

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
            StreamMessage message = StreamCodec.read(frame);
            heardMs = Clock.nowMs();
            if (message instanceof Chunk(ByteBuf bytes)) {
                memory.add(bytes.readableBytes());
            }
            if (inbox.size() > StreamMessage.WINDOW) {
                end("the other node sends more than it may");
            }
            if (ended.isDone() || message instanceof Waiting) {
                release(message);
            } else {
                keep(message);
            }
        }

        private void keep(StreamMessage message) {
            inbox.add(message);
            news.release();
            if (closed) {
                discardInbox();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            end(String.valueOf(
                    Objects.requireNonNullElse(cause.getCause(), cause).getMessage()));
        }
    }
}
