package dev.kvorum.server.net;

import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoOps;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoOps;

/**
 * Netty's handler for epoll, except that a socket stays registered while it waits for no event.
 *
 * <p>A client that has shut down its sending side leaves nothing to read. Once everything is written, Netty (since
 * 4.2.13, pull request 16689) removes the socket from epoll and never adds it again. If a later answer does not fit
 * into the socket's buffer at once, Netty asks epoll to report when there is room. That fails, and Netty closes the
 * connection in the middle of the answer.
 */
final class KeptInEpoll implements IoHandler {

    private final IoHandler epoll;

    KeptInEpoll(IoHandler epoll) {
        this.epoll = epoll;
    }

    @Override
    public void initialize() {
        epoll.initialize();
    }

    @Override
    public int run(IoHandlerContext context) {
        return epoll.run(context);
    }

    @Override
    public void prepareToDestroy() {
        epoll.prepareToDestroy();
    }

    @Override
    public void destroy() {
        epoll.destroy();
    }

    @Override
    public IoRegistration register(IoHandle handle) throws Exception {
        return new Kept(epoll.register(handle));
    }

    @Override
    public void wakeup() {
        epoll.wakeup();
    }

    @Override
    public boolean isCompatible(Class<? extends IoHandle> handleType) {
        return epoll.isCompatible(handleType);
    }

    private record Kept(IoRegistration registration) implements IoRegistration {

        @Override
        @SuppressWarnings("TypeParameterUnusedInFormals") // Netty's interface dictates this signature
        public <T> T attachment() {
            return registration.attachment();
        }

        /**
         * Replaces an empty set of epoll events by the edge-triggered flag alone, so that Netty does not remove the
         * socket from epoll. Netty would never add it again, and would close the connection once an answer has to wait
         * for buffer space. With that flag, epoll reports only a broken connection, and only once.
         */
        @Override
        public long submit(IoOps ops) {
            return registration.submit(EpollIoOps.NONE.equals(ops) ? EpollIoOps.EPOLLET : ops);
        }

        @Override
        public boolean isValid() {
            return registration.isValid();
        }

        @Override
        public boolean cancel() {
            return registration.cancel();
        }
    }
}
