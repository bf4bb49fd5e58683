package dev.kvorum.server.net;

import dev.kvorum.server.keyring.Keyring;
import dev.kvorum.server.keyring.LoadedKeys;
import dev.kvorum.server.keyring.PeerKey;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SniHandler;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.Future;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;

/**
 * Mutual TLS on the connections between nodes. A socket must be given here on its loop, before anything is read or
 * written. After that it is used like a plain one: writes wait for the handshake, and a failure closes it.
 */
public record PeerTls(Keyring keyring) {

    private static final int HELLO_BYTES = 16 << 10;
    private static final int HANDSHAKE_MS = 5_000;

    /** Connects with the key in use. */
    public Future<NetSocket> dial(NetClient client, int port, String address) {
        return client.connect(port, address).map(socket -> {
            secure(channel(socket));
            return socket;
        });
    }

    /** Begins with the key in use on a connection that this node has dialled. */
    public void secure(Channel channel) {
        PeerKey key = keyring.now().used();
        keyring.track(channel, key == null ? PeerKey.PLAIN : key.name());
        if (key != null) {
            SslHandler tls = key.dialling().newHandler(channel.alloc());
            tls.setHandshakeTimeoutMillis(HANDSHAKE_MS);
            channel.pipeline().addFirst(tls, new BehindTls(keyring.peerFailures(), () -> {}));
        }
    }

    /** Lets no byte of an accepted connection through unless the policy accepts its key. */
    public void guard(NetSocket socket) {
        Channel channel = channel(socket);
        channel.pipeline().addFirst(new FirstByte(() -> acceptTls(channel), () -> acceptPlain(channel)));
    }

    /** Whether the socket is open, and not on the key in use. For any thread. */
    public boolean isBehind(NetSocket socket) {
        return keyring.isBehind(channel(socket));
    }

    private boolean acceptPlain(Channel channel) {
        if (!keyring.now().accepts(PeerKey.PLAIN)) {
            keyring.peerFailures().add(channel.remoteAddress(), "it uses no TLS");
            return false;
        }
        keyring.track(channel, PeerKey.PLAIN);
        return true;
    }

    private boolean acceptTls(Channel channel) {
        LoadedKeys keys = keyring.now();
        if (!keys.hasPeerKey()) {
            keyring.peerFailures().add(channel.remoteAddress(), "it uses TLS, and this node has no peer key");
            return false;
        }
        var tls = new SniHandler((String name) -> keys.askedFor(name).accepting(), HELLO_BYTES, HANDSHAKE_MS);
        Runnable secured =
                () -> keyring.track(channel, keys.askedFor(tls.hostname()).name());
        channel.pipeline().addFirst(tls, new BehindTls(keyring.peerFailures(), secured));
        return true;
    }

    private static Channel channel(NetSocket socket) {
        return ((NetSocketInternal) socket).channelHandlerContext().channel();
    }
}
