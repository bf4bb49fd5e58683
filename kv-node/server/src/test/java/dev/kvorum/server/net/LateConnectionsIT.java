package dev.kvorum.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.kvorum.server.door.RawSocket;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.impl.VertxEventLoopGroup;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated("reads the log lines of Netty in this JVM")
class LateConnectionsIT {

    private final Sockets sockets = Sockets.transport();

    @Test
    void aConnectionToAPortThatIsClosingIsClosedWithoutAWarning() {
        Logger netty = (Logger) LoggerFactory.getLogger(ServerBootstrap.class);
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        netty.addAppender(logged);
        EventLoopGroup acceptor = new MultiThreadIoEventLoopGroup(1, sockets.ioHandlerFactory());
        try (RawSocket late = new RawSocket(portWithoutLoops(acceptor))) {
            assertThat(late.readUntilGone()).isTrue();
        } finally {
            var _ = acceptor.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
            netty.detachAppender(logged);
        }
        assertThat(logged.list).isEmpty();
    }

    /** A server as Vert.x leaves it for a moment while it closes: it still listens, but has no event loop. */
    private int portWithoutLoops(EventLoopGroup acceptor) {
        VertxEventLoopGroup loops = new VertxEventLoopGroup();
        loops.addWorker(acceptor.next());
        ServerBootstrap server = new ServerBootstrap()
                .group(acceptor, loops)
                .channelFactory(sockets.serverChannelFactory(false))
                .childHandler(new ChannelInboundHandlerAdapter());
        sockets.configure(new NetServerOptions(), false, server);
        var bound = server.bind("127.0.0.1", 0).syncUninterruptibly();
        loops.removeWorker(acceptor.next());
        return ((InetSocketAddress) bound.channel().localAddress()).getPort();
    }
}
