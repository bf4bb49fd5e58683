package dev.kvorum.benchmarks.overload;

import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Simulates many independent clients that write. Each command takes a connection of its own from a pool, so that no
 * answer waits behind another one. Runs on the calling thread.
 */
final class Crowd implements AutoCloseable {

    private static final long SECOND_NS = 1_000_000_000L;

    /** An answer that takes longer counts as a failure, because a client with the default timeout has given up. */
    private static final long PATIENCE_NS = 2 * SECOND_NS;

    /** The most commands that are sent before answers are read again, even when sending is behind schedule. */
    private static final int BURST = 64;

    private static final long REST_NS = 500_000;

    private static final class Client {
        final SocketChannel socket;
        final ArrayDeque<Client> pool;
        final ByteBuffer reply = ByteBuffer.allocate(1_024);
        long dueNs;

        Client(SocketChannel socket, ArrayDeque<Client> pool) {
            this.socket = socket;
            this.pool = pool;
        }
    }

    private final Selector selector;
    private final Supplier<byte[]> commands;
    private final List<ArrayDeque<Client>> pools = new ArrayList<>();
    private Period period = new Period();
    private int turn;
    private int waiting;

    Crowd(Supplier<byte[]> commands) throws IOException {
        this.selector = Selector.open();
        this.commands = commands;
    }

    void connect(SocketAddress server, int connections) throws IOException {
        ArrayDeque<Client> pool = new ArrayDeque<>();
        pools.add(pool);
        for (int i = 0; i < connections; i++) {
            SocketChannel socket = SocketChannel.open(new InetSocketAddress(server.host(), server.port()));
            awaitAccepted(socket);
            socket.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
            pool.push(new Client(socket, pool));
            socket.register(selector, SelectionKey.OP_READ, pool.peek());
        }
    }

    /**
     * Waits with a PING until the server has accepted the connection. If thousands were opened at once, some would wait
     * too long to be accepted, and the node would close them.
     */
    private static void awaitAccepted(SocketChannel socket) throws IOException {
        socket.write(StandardCharsets.US_ASCII.encode("PING\r\n"));
        socket.socket().getInputStream().skipNBytes("+PONG\r\n".length());
    }

    /** Keeps this many commands in flight. */
    Period closedLoop(int outstanding, int seconds) throws IOException {
        long endNs = begin(seconds);
        while (System.nanoTime() < endNs) {
            for (int free = outstanding - waiting; free > 0; free--) {
                send(System.nanoTime());
            }
            selector.select(this::receive, 1);
        }
        return period;
    }

    /** Sends at this rate whatever the answers are. A latency counts from the time at which the command was due. */
    Period openLoop(long perSecond, int seconds) throws IOException {
        long endNs = begin(seconds);
        long dueNs = System.nanoTime();
        for (long nowNs = dueNs; nowNs < endNs; nowNs = System.nanoTime()) {
            for (int i = 0; i < BURST && dueNs <= nowNs; i++) {
                send(dueNs);
                dueNs += SECOND_NS / perSecond;
            }
            if (dueNs > nowNs) {
                // Sleep and read answers in bulk: waking for each would take CPU time from the nodes on this host.
                LockSupport.parkNanos(REST_NS);
            }
            selector.selectNow(this::receive);
        }
        return period;
    }

    private long begin(int seconds) {
        period = new Period();
        period.seconds = seconds;
        return System.nanoTime() + seconds * SECOND_NS;
    }

    private void send(long dueNs) throws IOException {
        turn = (turn + 1) % pools.size();
        Client client = pools.get(turn).poll();
        if (client == null) {
            period.unsent++;
            return;
        }
        client.dueNs = dueNs;
        ByteBuffer command = ByteBuffer.wrap(commands.get());
        while (command.hasRemaining()) {
            client.socket.write(command);
        }
        waiting++;
        period.sent++;
    }

    private void receive(SelectionKey key) {
        Client client = (Client) key.attachment();
        ByteBuffer reply = client.reply;
        try {
            if (client.socket.read(reply) < 0) {
                throw new IOException("a server closed a connection");
            }
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
        if (reply.position() > 0 && reply.get(reply.position() - 1) == '\n') {
            count(StandardCharsets.US_ASCII.decode(reply.flip()).toString(), System.nanoTime() - client.dueNs);
            reply.clear();
            client.pool.push(client);
            waiting--;
        }
    }

    private void count(String reply, long tookNs) {
        if (reply.startsWith("-BUSY")) {
            period.refused.recordValue(tookNs);
        } else if (reply.startsWith("+") && tookNs <= PATIENCE_NS) {
            period.good.recordValue(tookNs);
        } else {
            period.failed++;
            period.lastError = reply.startsWith("-") ? reply.strip() : period.lastError;
        }
    }

    @Override
    public void close() throws IOException {
        for (SelectionKey key : selector.keys()) {
            key.channel().close();
        }
        selector.close();
    }
}
