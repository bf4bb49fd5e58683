package dev.kvorum.server.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Reports a connection as soon as it is accepted. Vert.x reports an HTTP connection only after the head of the first
 * request, which a slow client can delay for ever. Works only in a Vert.x that was built with {@link Sockets}.
 */
public final class NewConnections extends ChannelInitializer<Channel> {

    /**
     * The callbacks for new connections, by port. They are kept per thread because the servers of all event loops share
     * one listening socket: only the current thread shows which server got a connection.
     */
    private static final ThreadLocal<Map<Integer, Consumer<Channel>>> BY_PORT = ThreadLocal.withInitial(HashMap::new);

    private final ChannelHandler vertx;

    NewConnections(ChannelHandler vertx) {
        this.vertx = vertx;
    }

    /**
     * Watches the connections to a port that are given to the calling event loop, for as long as that loop runs.
     *
     * @param opened called on the loop's thread before anything is read; may close the connection
     */
    public static void watch(int port, Consumer<Channel> opened) {
        BY_PORT.get().put(port, opened);
    }

    @Override
    protected void initChannel(Channel channel) {
        if (channel.localAddress() instanceof InetSocketAddress local) {
            BY_PORT.get().getOrDefault(local.getPort(), unwatched -> {}).accept(channel);
        }
        if (channel.isOpen()) {
            channel.pipeline().addLast(vertx);
        }
    }
}
