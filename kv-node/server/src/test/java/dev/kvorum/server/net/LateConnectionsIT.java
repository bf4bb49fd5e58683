package dev.kvorum.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.door.LoggedLines;
import dev.kvorum.server.door.RawSocket;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.vertx.core.net.TcpConfig;
import io.vertx.core.net.impl.VertxEventLoopGroup;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("reads the log lines of Netty in this JVM")
class LateConnectionsIT {

    private final Sockets sockets = Sockets.transport();

    @Test
    void aConnectionToAPortThatIsClosingIsClosedWithoutAWarning() {
        var netty = new LoggedLines(ServerBootstrap.class.getName());
        EventLoopGroup acceptor = new MultiThreadIoEventLoopGroup(1, sockets.ioHandlerFactory());
        try (RawSocket late = new RawSocket(portWithoutLoops(acceptor))) {
            assertThat(late.readUntilGone()).isTrue();
        } finally {
            var _ = acceptor.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
            netty.close();
        }
        assertThat(netty.all()).isEmpty();
    }

    /** A server as Vert.x leaves it for a moment while it closes: it still listens, but has no event loop. */
    private int portWithoutLoops(EventLoopGroup acceptor) {
        ServerBootstrap server = new ServerBootstrap()
                .group(acceptor, new VertxEventLoopGroup())
                .channelFactory(sockets.serverChannelFactory(false))
                .childHandler(new ChannelInboundHandlerAdapter());
        sockets.configure(new TcpConfig(), false, server);
        var bound = server.bind("127.0.0.1", 0).syncUninterruptibly();
        return ((InetSocketAddress) bound.channel().localAddress()).getPort();
    }
}
