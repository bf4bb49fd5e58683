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
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The connection of one stream. Its {@link StreamThread} uses it through calls that block; they throw an {@link
 * IOException} once the connection has ended or is silent for too long. The socket is read only while no message
 * waits, so TCP holds a source back that is faster than its target.
 */
final class StreamConnection implements AutoCloseable {
    /** So many {@link Waiting}s are sent in the time after which the other node would give up. */
    private static final int BEATS = 10;

    /** One read brings at most the rest of a chunk, the last chunk, and the verdict. */
    private static final int MAX_UNREAD = 3;

    /** Linux doubles this. Left to itself, it would charge the container up to 32 MiB for each socket. */
    private static final int SOCKET_BYTES = 512 << 10;

    /** Netty's default allocator keeps no buffers as large as a chunk, so it would zero new memory for each. */
    private static final ByteBufAllocator BUFFERS = new PooledByteBufAllocator(true, 0, 1, 8 << 10, 9, 0, 0, false);

    /** A read may take a whole chunk. */
    private static final RecvByteBufAllocator READS =
            new AdaptiveRecvByteBufAllocator(64, 1 << 10, StreamMessage.CHUNK_BYTES).maxMessagesPerRead(1);

    private final long silenceMs;
    private final Allowance memory;
    private final Queue<StreamMessage> inbox = new ArrayDeque<>();
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private volatile @Nullable Greeting peer;
    private @Nullable Channel channel;
    private long heardMs = Clock.nowMs();
    private long saidMs = heardMs;

    /** Prepares a connection, whose chunks in flight count towards {@code memory}. */
    StreamConnection(long silenceMs, Allowance memory) {
        this.silenceMs = silenceMs;
        this.memory = memory;
    }

    // ---- on any thread

    /** The other node's greeting; null until it is known. */
    @Nullable
    Greeting peer() {
        return peer;
    }

    void greetedBy(Greeting other) {
        peer = other;
    }

    /** Makes the stream's thread fail for this reason. */
    void end(String why) {
        ended.complete(why);
    }

    void whenEnded(Runnable task) {
        var _ = ended.thenRun(task);
    }

    // ---- on the stream's thread

    /** Waits for a channel that belongs to no event loop, and takes it over. */
    void attach(CompletableFuture<Channel> released) throws IOException {
        Channel taken;
        try {
            wakeAt(ended);
            taken = await(released, "the other node");
        } catch (IOException | RuntimeException failure) {
            var _ = released.thenAccept(late -> {
                var _ = late.close();
            });
            throw failure;
        }
        channel = taken;
        EventLoop loop = StreamThread.loop();
        var _ = loop.register(taken);
        taken.config().setAllocator(BUFFERS).setRecvByteBufAllocator(READS);
        taken.config().setOption(ChannelOption.SO_SNDBUF, SOCKET_BYTES);
        taken.config().setOption(ChannelOption.SO_RCVBUF, SOCKET_BYTES);
        taken.pipeline().addLast(StreamCodec.framer(), new Arrivals());
        taken.closeFuture().addListener(gone -> end("the connection was closed"));
    }

    /** Sends a message, and waits until the socket has taken it. */
    void send(StreamMessage message) throws IOException {
        checkOpen();
        saidMs = Clock.nowMs();
        ChannelFuture written = Objects.requireNonNull(channel).writeAndFlush(StreamCodec.write(message));
        awaitTrue(written::isDone, "the other node");
        if (!written.isSuccess()) {
            throw new IOException("the connection was closed", written.cause());
        }
    }

    /** A chunk to fill and {@link #send} again and again. It must be given back with {@link #release}. */
    Chunk newChunk() {
        ByteBuf bytes = BUFFERS.directBuffer(StreamMessage.CHUNK_BYTES, StreamMessage.CHUNK_BYTES);
        memory.add(bytes.capacity());
        return new Chunk(bytes);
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
            memory.add(-bytes.capacity());
            bytes.release();
        }
    }

    /** Waits for what another thread gets from {@code awaited}. */
    <T> T await(CompletableFuture<T> result, String awaited) throws IOException {
        wakeAt(result);
        awaitTrue(result::isDone, awaited);
        return result.resultNow();
    }

    /** Waits until the other node closes. To close first could discard what it has not received yet. */
    void awaitEnd() throws IOException {
        awaitTrue(ended::isDone, "the other node");
    }

    /** Lets this much time pass, without looking silent to the other node. */
    void rest(long durationMs) throws IOException {
        long untilMs = Clock.nowMs() + durationMs;
        for (long beatMs = beat(); Clock.nowMs() < untilMs; beatMs = beat()) {
            runLoop(Math.min(untilMs, beatMs));
        }
    }

    /** Waits for the turn, however long that takes, without looking silent to the other node. */
    void restUntil(Turns.Turn turn) throws IOException {
        wakeAt(turn.begun);
        for (long beatMs = beat(); !turn.begun.isDone(); beatMs = beat()) {
            runLoop(beatMs);
        }
    }

    /** Sends a {@link Waiting} if one is due, and returns the time for the next. */
    private long beat() throws IOException {
        checkOpen();
        if (Clock.nowMs() - saidMs >= silenceMs / BEATS) {
            send(new Waiting());
        }
        return saidMs + silenceMs / BEATS;
    }

    /** Waits until there is a message to {@link #receive}. */
    void awaitMessage() throws IOException {
        awaitTrue(() -> !inbox.isEmpty(), "the other node");
    }

    private void awaitTrue(BooleanSupplier condition, String awaited) throws IOException {
        long sinceMs = Clock.nowMs();
        while (!condition.getAsBoolean()) {
            checkOpen();
            long untilMs = Math.max(sinceMs, heardMs) + silenceMs;
            if (Clock.nowMs() >= untilMs) {
                throw new IOException(awaited + " has been silent for " + silenceMs + " ms");
            }
            runLoop(untilMs);
        }
    }

    /** Returns when the socket was read or written, when an event of {@link #wakeAt} has come, or at this time. */
    private void runLoop(long untilMs) {
        if (channel != null) {
            channel.config().setAutoRead(inbox.isEmpty());
        }
        StreamThread.loop().run(TimeUnit.MILLISECONDS.toNanos(Math.max(1, untilMs - Clock.nowMs())));
    }

    private static void wakeAt(CompletableFuture<?> event) {
        var _ = event.thenRunAsync(() -> {}, StreamThread.loop());
    }

    void checkOpen() throws IOException {
        if (ended.isDone()) {
            throw new IOException(ended.resultNow());
        }
    }

    @Override
    public void close() {
        end("the stream is over");
        inbox.forEach(this::release);
        inbox.clear();
        if (channel != null) {
            var _ = channel.close();
            channel = null;
            // Netty frees the socket's buffers in a task.
            StreamThread.loop().runNow();
        }
    }

    /** Reads messages into the inbox. */
    private final class Arrivals extends SimpleChannelInboundHandler<ByteBuf> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
            StreamMessage message = StreamCodec.read(frame);
            heardMs = Clock.nowMs();
            if (message instanceof Chunk(ByteBuf bytes)) {
                memory.add(bytes.capacity());
            }
            if (inbox.size() > MAX_UNREAD) {
                // When the other node closes, Netty reads all that is left without being asked.
                end("the other node has closed the connection, or sends out of turn");
            }
            if (ended.isDone() || message instanceof Waiting) {
                release(message);
            } else {
                inbox.add(message);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            end(String.valueOf(
                    Objects.requireNonNullElse(cause.getCause(), cause).getMessage()));
        }
    }
}
