package dev.kvorum.server.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;

/**
 * Closes the connections that a port accepts while it is being closed. Vert.x takes the event loops away from a server
 * first, and closes its listening socket afterwards. For a connection in between, Netty would log a warning with a
 * stack trace. Runs on the thread that accepts connections.
 */
final class LateConnections extends ChannelInboundHandlerAdapter {

    private final EventLoopGroup loops;

    LateConnections(EventLoopGroup loops) {
        this.loops = loops;
    }

    @Override
    public void channelRead(ChannelHandlerContext listening, Object accepted) {
        // If the last loop goes right after this check, Netty closes the connection, and logs its warning.
        if (loops.iterator().hasNext()) {
            listening.fireChannelRead(accepted);
        } else {
            ((Channel) accepted).unsafe().closeForcibly();
        }
    }
}
