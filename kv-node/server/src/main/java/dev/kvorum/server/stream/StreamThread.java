package dev.kvorum.server.stream;

import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ManualIoEventLoop;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A thread that reads and writes the socket of its stream itself, by running an event loop of its own while it waits.
 * With a shared loop, each chunk would wait for two more threads to get a processor.
 */
final class StreamThread extends FastThreadLocalThread {
    private final IoHandlerFactory transport;
    private @Nullable ManualIoEventLoop loop;

    StreamThread(Runnable work, String name, IoHandlerFactory transport) {
        super(work, name);
        this.transport = transport;
        setDaemon(true);
    }

    /** The event loop of the calling thread, which must be of this class. It ends with the thread. */
    static ManualIoEventLoop loop() {
        StreamThread own = (StreamThread) currentThread();
        if (own.loop == null) {
            own.loop = new ManualIoEventLoop(own, own.transport);
        }
        return own.loop;
    }

    @Override
    public void run() {
        try {
            super.run();
        } finally {
            if (loop != null) {
                var ended = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
                while (!ended.isDone()) {
                    loop.runNow();
                }
            }
        }
    }
}
