package dev.kvorum.server.web;

import io.netty.channel.Channel;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The open connections of one {@link WebServer}. Vert.x does not say which Netty channel an HTTP connection uses, so
 * the two are matched once, by the addresses of both ends.
 */
final class WebPeers {

    private record Ends(String localHost, String remoteHost, int remotePort) {
        static Ends of(SocketAddress local, SocketAddress remote) {
            return new Ends(local.hostAddress(), remote.hostAddress(), remote.port());
        }
    }

    /** Of all servers. Vert.x has no place for data of ours on a connection. */
    private static final Map<HttpConnection, WebPeer> BY_CONNECTION = new ConcurrentHashMap<>();

    private final Set<WebPeer> open = new HashSet<>();
    private final Map<Ends, WebPeer> byEnds = new HashMap<>();

    /** The peer of a request that is being served; null if its connection has closed. */
    static @Nullable WebPeer serving(HttpServerRequest request) {
        return BY_CONNECTION.get(request.connection());
    }

    /** Tracks a newly accepted connection, and forgets it when it closes. */
    void add(WebPeer peer) {
        Channel channel = peer.channel();
        Ends ends = Ends.of(
                SocketAddress.inetSocketAddress((InetSocketAddress) channel.localAddress()),
                SocketAddress.inetSocketAddress((InetSocketAddress) channel.remoteAddress()));
        open.add(peer);
        byEnds.put(ends, peer);
        channel.closeFuture().addListener(gone -> {
            open.remove(peer);
            byEnds.remove(ends, peer);
        });
    }

    /**
     * Finds the {@link WebPeer} that watches the Netty channel of this Vert.x connection; null if the connection has
     * closed.
     */
    @Nullable
    WebPeer of(HttpConnection connection) {
        WebPeer known = BY_CONNECTION.get(connection);
        return known != null ? known : match(connection);
    }

    private @Nullable WebPeer match(HttpConnection connection) {
        WebPeer peer = byEnds.get(Ends.of(connection.localAddress(), connection.remoteAddress()));
        if (peer != null) {
            BY_CONNECTION.put(connection, peer);
            peer.channel().closeFuture().addListener(gone -> BY_CONNECTION.remove(connection));
        }
        return peer;
    }

    int size() {
        return open.size();
    }

    List<WebPeer> all() {
        return List.copyOf(open);
    }
}
