package dev.kvorum.server.resp.connection;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;

/**
 * Reports two events of a connection that Vert.x does not report. The first is a half-close: the client has stopped
 * sending, but may still read replies. Vert.x would simply close such a connection. The second is that a full socket
 * can take replies again.
 */
final class SocketEvents extends ChannelDuplexHandler {

    private final Runnable halfClosed;
    private final Runnable drained;
    private int undelivered;

    private SocketEvents(Runnable halfClosed, Runnable drained) {
        this.halfClosed = halfClosed;
        this.drained = drained;
    }

    /**
     * Starts to watch a connection. Must be called before anything is read from it.
     *
     * @param vertx the position of Vert.x's handler in the Netty pipeline
     * @param halfClosed called when the client has shut down its sending side. If reading is paused, some of its data
     *     may still be undelivered
     * @param drained called when the socket can take replies again
     */
    static SocketEvents watch(ChannelHandlerContext vertx, Runnable halfClosed, Runnable drained) {
        vertx.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        var events = new SocketEvents(halfClosed, drained);
        vertx.pipeline().addBefore(vertx.name(), "socket-events", events);
        return events;
    }

    void onDelivered() {
        undelivered--;
    }

    /** Whether Vert.x still has reads from the time of a pause. It delivers them only some time after its end. */
    boolean hasUndelivered() {
        return undelivered > 0;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        undelivered++;
        context.fireChannelRead(message);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            halfClosed.run();
        }
        context.fireUserEventTriggered(event);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (context.channel().isWritable()) {
            drained.run();
        }
        context.fireChannelWritabilityChanged();
    }
}
