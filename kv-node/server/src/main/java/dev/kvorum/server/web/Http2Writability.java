package dev.kvorum.server.web;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2RemoteFlowController;

/**
 * Wakes all waiting HTTP/2 streams when their connection can be written again.
 *
 * <p>Netty does so only if it has seen the connection unwritable. Its TLS handler reports that state late, when it may
 * be over, so a stream that met it meanwhile would never send its response.
 */
final class Http2Writability extends ChannelInboundHandlerAdapter {
    private final Http2RemoteFlowController streams;
    private boolean isScheduled;

    Http2Writability(Http2RemoteFlowController streams) {
        this.streams = streams;
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        // The event may come in the middle of a write.
        if (!isScheduled) {
            isScheduled = true;
            context.executor().execute(() -> wakeStreams(context));
        }
        context.fireChannelWritabilityChanged();
    }

    private void wakeStreams(ChannelHandlerContext context) {
        isScheduled = false;
        try {
            // This changes no window, but makes Netty check each stream.
            streams.initialWindowSize(streams.initialWindowSize());
        } catch (Http2Exception broken) {
            context.fireExceptionCaught(broken);
        }
    }
}
