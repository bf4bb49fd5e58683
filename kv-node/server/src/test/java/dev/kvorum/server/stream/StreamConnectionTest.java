package dev.kvorum.server.stream;

import static dev.kvorum.server.stream.StreamMessage.CHUNK_BYTES;
import static dev.kvorum.server.stream.StreamMessage.WINDOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.server.memory.Allowance;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalIoHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StreamConnectionTest {

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, LocalIoHandler.newFactory());
    private final Allowance memory = new Allowance(32 << 20);
    private final StreamConnection connection = new StreamConnection(loop.next(), 60_000, memory);

    @AfterEach
    void stop() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    @Test
    void aTargetThatAsksForMoreWithoutReadingHoldsOneWindowAtMost() throws Exception {
        LocalChannel channel = new LocalChannel();
        channel.pipeline().addLast(new FullSocket());
        var attached = new CompletableFuture<Boolean>();
        connection.attach(channel, () -> attached.complete(true));
        assertThat(connection.await(attached)).isTrue();

        for (int chunk = 0; chunk < WINDOW; chunk++) {
            sendChunk();
        }
        assertThatThrownBy(this::sendChunk).hasMessage("the other node asks for more than it reads");
        assertThat(memory.usedBytes()).isEqualTo((long) WINDOW * CHUNK_BYTES);
    }

    private void sendChunk() throws IOException {
        connection.sendChunk(Unpooled.wrappedBuffer(new byte[CHUNK_BYTES]));
    }

    /** Never completes a write. */
    private static final class FullSocket extends ChannelOutboundHandlerAdapter {
        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            ReferenceCountUtil.release(message);
        }
    }
}
