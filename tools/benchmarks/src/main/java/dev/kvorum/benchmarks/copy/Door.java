package dev.kvorum.benchmarks.copy;

import dev.kvorum.benchmarks.servers.Entrance;
import dev.kvorum.testkit.RedisTalk;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A client's pool of connections to one node. Each carries one request at a time. Thread-safe. */
final class Door implements AutoCloseable {

    private static final int MAX_LINKS = 128;
    private static final int PATIENCE_SECONDS = 2;

    private final SocketAddress address;
    private final Semaphore free = new Semaphore(MAX_LINKS, true);
    private final Deque<RedisTalk> idle = new ConcurrentLinkedDeque<>();

    Door(SocketAddress address) {
        this.address = address;
    }

    boolean isListening() {
        return RedisTalk.isListening(address.host(), address.port(), Duration.ofSeconds(PATIENCE_SECONDS));
    }

    /** Sends the command, and returns the value of its reply. */
    byte @Nullable [] call(byte[][] command) throws IOException, InterruptedException {
        if (!free.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            throw new IOException("all " + MAX_LINKS + " connections wait for answers");
        }
        try {
            RedisTalk link = idle.poll();
            return call(link == null ? Entrance.OPEN.connect(address, 0) : link, command);
        } finally {
            free.release();
        }
    }

    private byte @Nullable [] call(RedisTalk link, byte[][] command) throws IOException {
        try {
            link.write(command);
            byte[] value = link.value();
            idle.push(link);
            return value;
        } catch (RedisTalk.ErrorReply error) {
            idle.push(link);
            throw error;
        } catch (IOException broken) {
            link.close();
            throw broken;
        }
    }

    @Override
    public void close() {
        idle.forEach(RedisTalk::close);
    }
}
