package dev.kvorum.server.net;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MaxMessagesRecvByteBufAllocator;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.InternetProtocolFamily;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import io.vertx.core.datagram.DatagramSocketOptions;
import io.vertx.core.net.TcpConfig;
import io.vertx.core.spi.transport.Transport;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The Vert.x network transport of all event loops: epoll, or Java NIO where there is no epoll. With epoll it adds
 * {@link KeptInEpoll}, which stops Netty from cutting off answers to clients that have closed their sending side.
 *
 * <p>It also installs {@link NewConnections}, which reports each connection as soon as it is accepted, and {@link
 * LateConnections}. Both need Netty's server bootstrap, which Vert.x exposes only to a transport.
 */
public final class Sockets implements Transport, io.vertx.core.transport.Transport {

    /**
     * Vert.x would read one datagram in each turn of the loop. The turns of a busy loop are rarer than pings, which
     * would then queue for seconds, and look like a slow network or a dead peer.
     */
    private static final int DATAGRAMS_PER_TURN = 256;

    private final io.vertx.core.transport.Transport chosen = Epoll.isAvailable() ? EPOLL : NIO;
    private final Transport plain = chosen.implementation();
    private final List<SingleThreadEventExecutor> loops = new CopyOnWriteArrayList<>();

    private Sockets() {}

    /**
     * Creates a network transport to pass to the Vert.x builder. Each Vert.x instance needs its own, because the
     * transport records that instance's event loops to report their backlog.
     */
    public static Sockets transport() {
        return new Sockets();
    }

    /** How many tasks wait for the event loop that runs on the given thread. May be called from any thread. */
    public int pendingTasks(Thread thread) {
        return loops.stream()
                .filter(loop -> loop.inEventLoop(thread))
                .mapToInt(SingleThreadEventExecutor::pendingTasks)
                .sum();
    }

    @Override
    public IoHandlerFactory ioHandlerFactory() {
        IoHandlerFactory handlers = plain.ioHandlerFactory();
        return loop -> {
            if (loop instanceof SingleThreadEventExecutor ofVertx) {
                loops.add(ofVertx);
            }
            return Epoll.isAvailable() ? new KeptInEpoll(handlers.newHandler(loop)) : handlers.newHandler(loop);
        };
    }

    @Override
    public void configure(TcpConfig config, boolean domainSocket, ServerBootstrap bootstrap) {
        plain.configure(config, domainSocket, bootstrap);
        bootstrap.handler(new LateConnections(bootstrap.config().childGroup()));
        bootstrap.childHandler(new NewConnections(bootstrap.config().childHandler()));
    }

    @Override
    public void configure(TcpConfig config, boolean domainSocket, Bootstrap bootstrap) {
        plain.configure(config, domainSocket, bootstrap);
    }

    @Override
    public void configure(DatagramChannel channel, DatagramSocketOptions options) {
        plain.configure(channel, options);
        channel.pipeline().addFirst(new ChannelInitializer<DatagramChannel>() {
            @Override
            protected void initChannel(DatagramChannel registered) {
                MaxMessagesRecvByteBufAllocator reads = registered.config().getRecvByteBufAllocator();
                reads.maxMessagesPerRead(DATAGRAMS_PER_TURN);
            }
        });
    }

    @Override
    public ChannelFactory<? extends DatagramChannel> datagramChannelFactory() {
        return plain.datagramChannelFactory();
    }

    @Override
    @SuppressWarnings("deprecation") // Vert.x's interface dictates this signature
    public DatagramChannel datagramChannel(InternetProtocolFamily family) {
        // Vert.x asks for IPv4, to which NIO would keep. Without a family, the socket serves all that the host has.
        return datagramChannelFactory().newChannel();
    }

    @Override
    public ChannelFactory<? extends Channel> channelFactory(boolean domainSocket) {
        return plain.channelFactory(domainSocket);
    }

    @Override
    public ChannelFactory<? extends ServerChannel> serverChannelFactory(boolean domainSocket) {
        return plain.serverChannelFactory(domainSocket);
    }

    @Override
    public String name() {
        return chosen.name();
    }

    @Override
    public boolean available() {
        return true;
    }

    @Override
    public @Nullable Throwable unavailabilityCause() {
        return null;
    }

    @Override
    public Transport implementation() {
        return this;
    }
}
