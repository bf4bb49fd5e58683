package dev.kvorum.server.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.epoll.EpollSocketChannel;

/**
 * Recognises connections that waited too long before this process accepted them. While a process is paused, the kernel
 * still takes connections and their requests. When the process resumes, their clients have given up, and a write
 * carried out then could replace a newer one.
 */
public final class Acceptance {

    /**
     * The shortest wait in the kernel's accept queue after which a connection may be dropped as stale. Without this
     * minimum, a busy host with a request timeout of a few milliseconds would drop healthy clients.
     */
    private static final int LEAST_MS = 1_000;

    private Acceptance() {}

    /**
     * Whether a connection waited so long to be accepted that its client has given up, so that its requests must not be
     * carried out. That is assumed if the kernel has received no data on it for {@code mostMs}, and for at least a
     * second. Call it right after accepting the connection. Without epoll the time is unknown, and the result is false.
     */
    public static boolean isTooLate(Channel opened, int mostMs) {
        try {
            return opened instanceof EpollSocketChannel socket
                    && socket.tcpInfo().lastDataRecv() >= Math.max(mostMs, LEAST_MS);
        } catch (ChannelException closed) {
            return false;
        }
    }
}
