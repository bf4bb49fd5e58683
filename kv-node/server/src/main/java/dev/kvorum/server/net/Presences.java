package dev.kvorum.server.net;

import dev.kvorum.core.request.LoopStalls;
import dev.kvorum.core.request.Presence;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.epoll.EpollSocketChannel;
import io.vertx.core.Context;

/** Gives each client's {@link Presence} its socket and its event loop. */
public final class Presences {

    private static final int TCP_ESTABLISHED = 1;

    private Presences() {}

    /** What all connections of an event loop share. The owner of the loop ticks it. */
    public static synchronized LoopStalls stallsOf(Context loop) {
        LoopStalls stalls = loop.get(LoopStalls.class);
        if (stalls == null) {
            stalls = new LoopStalls();
            loop.put(LoopStalls.class, stalls);
        }
        return stalls;
    }

    /** For a connection that was just accepted. The caller must report the end of the client's sending side. */
    public static Presence of(Channel opened, LoopStalls loop) {
        var presence = new Presence(loop, nowMs() - ageMs(opened), () -> hasClosed(opened));
        var _ = opened.closeFuture().addListener(_ -> presence.onClosed(nowMs()));
        return presence;
    }

    /** For a connection that has closed by now. */
    public static Presence ofClosed(LoopStalls loop) {
        return new Presence(loop, Long.MIN_VALUE, () -> true);
    }

    /** Until something is sent, Linux counts this from the handshake. Without epoll it is a guess. */
    private static long ageMs(Channel opened) {
        try {
            return opened instanceof EpollSocketChannel socket
                    ? socket.tcpInfo().lastDataSent()
                    : LoopStalls.MIN_MS;
        } catch (ChannelException closed) {
            return LoopStalls.MIN_MS;
        }
    }

    /** The channel is asked last, because after its close the descriptor may belong to another connection. */
    private static boolean hasClosed(Channel channel) {
        try {
            return (channel instanceof EpollSocketChannel socket
                            && socket.tcpInfo().state() != TCP_ESTABLISHED)
                    || !channel.isOpen();
        } catch (ChannelException closed) {
            return true;
        }
    }

    private static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }
}
