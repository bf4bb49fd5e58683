package dev.kvorum.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.function.BooleanSupplier;

/** Tells by the first byte of an accepted connection whether it speaks TLS. No other protocol here begins so. */
final class FirstByte extends ChannelInboundHandlerAdapter {

    private static final int TLS_HANDSHAKE = 0x16;

    private final BooleanSupplier onTls;
    private final BooleanSupplier onPlain;

    /** One of the two runs. It may add handlers at the pipeline's head, or return false to close the connection. */
    FirstByte(BooleanSupplier onTls, BooleanSupplier onPlain) {
        this.onTls = onTls;
        this.onPlain = onPlain;
    }

    @Override
    public void channelRead(ChannelHandlerContext read, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        BooleanSupplier admits = bytes.getByte(bytes.readerIndex()) == TLS_HANDSHAKE ? onTls : onPlain;
        if (admits.getAsBoolean()) {
            read.pipeline().remove(this).fireChannelRead(bytes);
        } else {
            bytes.release();
            var _ = read.close();
        }
    }
}
