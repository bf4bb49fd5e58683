package dev.kvorum.server.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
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
     * A TLS handler goes with the channel; its handshake must be over.
     */
    public static Future<Channel> release(NetSocket socket) {
        ChannelHandlerContext vertx = ((NetSocketInternal) socket).channelHandlerContext();
        Channel channel = vertx.channel();
        Promise<Channel> released = Promise.promise();
        // A task of its own, because the caller may be in the middle of a read from this channel.
        channel.eventLoop().execute(() -> {
            if (!channel.isActive()) {
                released.fail("the connection was closed");
                return;
            }
            channel.pipeline().remove(IdleStateHandler.class);
            channel.pipeline().remove(vertx.handler());
            channel.deregister().addListener(done -> released.complete(channel));
        });
        return released.future();
    }
}
