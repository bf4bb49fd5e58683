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
 * Ignores the offers to upgrade to HTTP/2 that Vert.x mishandles, as a server may.
 *
 * <ul>
 *   <li>If the request also expects "100 Continue", Vert.x would answer the upgrade first, which RFC 9110 (section 7.8)
 *       forbids and Java's own HTTP client cannot handle.
 *   <li>If the request is not the first of its connection, or the offer is incomplete, Vert.x would refuse it.
 * </ul>
 */
final class UpgradeOffers extends ChannelInboundHandlerAdapter {

    /** The name of the handler in Vert.x's pipeline that carries out upgrades to HTTP/2. */
    private static final String UPGRADES = "h2c";

    /**
     * How many of a connection's first bytes reveal its HTTP version. HTTP/2 without an upgrade begins with {@code
     * PRI}, and no supported HTTP/1.1 method does.
     */
    private static final int TOLD_BY_BYTES = 3;

    private int handedOver;

    private UpgradeOffers() {}

    /** Adds this handler to a connection that has just been accepted. */
    static void on(Channel channel) {
        channel.pipeline().addFirst("upgrade-offers", new UpgradeOffers());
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

    /** Removes the {@code Upgrade} headers, or itself if the first request makes an offer that Vert.x can accept. */
    private static final class Offers extends ChannelInboundHandlerAdapter {

        private static final String SETTINGS = "HTTP2-Settings";

        private boolean isFirst = true;

        @Override
        public void channelRead(ChannelHandlerContext read, Object message) {
            if (message instanceof HttpRequest request) {
                HttpHeaders headers = request.headers();
                if (isFirst && isComplete(headers) && !headers.contains(HttpHeaderNames.EXPECT)) {
                    read.pipeline().remove(this);
                } else {
                    headers.remove(HttpHeaderNames.UPGRADE);
                }
                isFirst = false;
            }
            read.fireChannelRead(message);
        }

        private static boolean isComplete(HttpHeaders headers) {
            return headers.contains(HttpHeaderNames.UPGRADE, "h2c", true)
                    && headers.contains(SETTINGS)
                    && headers.containsValue(HttpHeaderNames.CONNECTION, "Upgrade", true)
                    && headers.containsValue(HttpHeaderNames.CONNECTION, SETTINGS, true);
        }
    }
}
