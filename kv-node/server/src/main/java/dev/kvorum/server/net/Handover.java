package dev.kvorum.server.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;

/** Takes a connection away from Vert.x, so that it can be read and written on a thread that is no loop of the node. */
public final class Handover {

    private Handover() {}

    /**
     * Removes a socket's channel from its event loop. The socket's handlers are not called again, and what Vert.x has
     * read but not delivered is lost. The caller must register the channel with another loop, or close it.
     */
    public static Future<Channel> release(NetSocket socket) {
        ChannelHandlerContext vertx = ((NetSocketInternal) socket).channelHandlerContext();
        Channel channel = vertx.channel();
        Promise<Channel> released = Promise.promise();
        // A task of its own, because the caller may be in the middle of a read from this channel.
        Runnable soon = () -> channel.eventLoop().execute(() -> deregister(vertx, released));
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null) {
            soon.run();
        } else {
            // The handler goes with the channel, but the timer of its handshake would stay on this loop.
            tls.handshakeFuture().addListener(over -> soon.run());
        }
        return released.future();
    }

    private static void deregister(ChannelHandlerContext vertx, Promise<Channel> released) {
        Channel channel = vertx.channel();
        if (!channel.isActive()) {
            released.fail("the connection was closed");
            return;
        }
        channel.pipeline().remove(IdleStateHandler.class);
        channel.pipeline().remove(vertx.handler());
        channel.deregister().addListener(done -> released.complete(channel));
    }
}
