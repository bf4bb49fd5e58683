package dev.kvorum.server.web;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;

/**
 * Ignores the offer to upgrade to HTTP/2 in a request that also expects "100 Continue", as a server may. Otherwise
 * Vert.x would answer the upgrade first, which RFC 9110 (section 7.8) forbids and Java's own HTTP client cannot handle.
 */
final class ContinueFirst extends ChannelInboundHandlerAdapter {

    /** The name of the handler in Vert.x's pipeline that carries out upgrades to HTTP/2. */
    private static final String UPGRADES = "h2c";

    /**
     * How many of a connection's first bytes reveal its HTTP version. HTTP/2 without an upgrade begins with {@code
     * PRI}, and no supported HTTP/1.1 method does.
     */
    private static final int TOLD_BY_BYTES = 3;

    private int handedOver;

    private ContinueFirst() {}

    /** Adds this handler to a connection that has just been accepted. */
    static void on(Channel channel) {
        channel.pipeline().addFirst("continue-first", new ContinueFirst());
    }

    /**
     * Feeds the first bytes of a connection to Vert.x one by one, until Vert.x has detected the HTTP version and
     * installed its handlers. This lets {@link Offers}, which removes the {@code Upgrade} header, be inserted before
     * the first request is parsed.
     */
    @Override
    public void channelRead(ChannelHandlerContext read, Object message) {
        ChannelPipeline pipeline = read.pipeline();
        ByteBuf bytes = (ByteBuf) message;
        while (bytes.readableBytes() > 1 && handedOver < TOLD_BY_BYTES && pipeline.get(UPGRADES) == null) {
            handedOver++;
            read.fireChannelRead(bytes.readRetainedSlice(1));
        }
        if (pipeline.get(UPGRADES) != null) {
            pipeline.addBefore(UPGRADES, "offers", new Offers());
            pipeline.remove(this);
        } else if (handedOver == TOLD_BY_BYTES) {
            pipeline.remove(this);
        }
        read.fireChannelRead(bytes);
    }

    /**
     * Removes the {@code Upgrade} header from the first request of a connection if that request also has an {@code
     * Expect} header. Later requests cannot change the protocol, so this handler then removes itself.
     */
    private static final class Offers extends ChannelInboundHandlerAdapter {

        @Override
        public void channelRead(ChannelHandlerContext read, Object message) {
            if (message instanceof HttpRequest request) {
                HttpHeaders headers = request.headers();
                if (headers.contains(HttpHeaderNames.EXPECT)) {
                    headers.remove(HttpHeaderNames.UPGRADE);
                }
                read.pipeline().remove(this);
            }
            read.fireChannelRead(message);
        }
    }
}
