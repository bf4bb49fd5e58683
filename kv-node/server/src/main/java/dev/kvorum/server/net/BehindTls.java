package dev.kvorum.server.net;

import dev.kvorum.server.keyring.FailureLog;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.io.IOException;
import javax.net.ssl.SSLException;

/** Follows Netty's TLS handler, and makes the connection fail and close like a plain one for the later handlers. */
final class BehindTls extends ChannelDuplexHandler {

    private final FailureLog failures;
    private final Runnable secured;
    private boolean hasFailed;

    /** Runs {@code secured} after the handshake, before the first data. */
    BehindTls(FailureLog failures, Runnable secured) {
        this.failures = failures;
        this.secured = secured;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        switch (event) {
            case SslHandshakeCompletionEvent done when done.isSuccess() -> secured.run();
            case SslHandshakeCompletionEvent failed -> log(context, failed.cause());
            case SslCloseCompletionEvent notice when notice.isSuccess() -> onInputEnded(context);
            case Object other -> context.fireUserEventTriggered(other);
        }
    }

    private static void onInputEnded(ChannelHandlerContext context) {
        if (Boolean.TRUE.equals(context.channel().config().getOption(ChannelOption.ALLOW_HALF_CLOSURE))) {
            context.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        }
    }

    /** Vert.x would log a stack trace for each such connection. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        log(context, cause);
        close(context, context.newPromise());
    }

    private void log(ChannelHandlerContext context, Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        boolean isOnlyGone = cause instanceof IOException && !(cause instanceof SSLException);
        if (!hasFailed && !isOnlyGone) {
            // Netty's message would quote all bytes, which may hold a password.
            String why = cause instanceof NotSslRecordException ? "it sent no TLS record" : cause.getMessage();
            failures.add(context.channel().remoteAddress(), String.valueOf(why));
        }
        hasFailed = true;
    }

    /**
     * Closes at once. If the socket is full, Netty would wait three seconds to send TLS's closing notice, and keep the
     * unsent bytes, although such connections are closed to free their memory.
     */
    @Override
    public void close(ChannelHandlerContext context, ChannelPromise closed) {
        var _ = context.close(closed);
        if (context.channel().isOpen()) {
            var _ = context.pipeline().firstContext().close();
        }
    }
}
