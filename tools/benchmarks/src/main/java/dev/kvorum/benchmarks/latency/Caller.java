package dev.kvorum.benchmarks.latency;

import dev.kvorum.benchmarks.servers.Servers;
import dev.kvorum.testkit.RedisTalk;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.HdrHistogram.Histogram;

/** One client of one bucket. It sends one request at a time, to each node in turn, and blocks its thread. */
public final class Caller implements AutoCloseable {

    /** A reply was an error, or lacked a value. */
    public static final class BadReply extends IOException {
        BadReply(String message) {
            super(message);
        }
    }

    private static final List<String> NULLS = List.of("$-1", "*-1");

    private final List<RedisTalk> nodes = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom();
    private final int keys;
    private final String value;
    private int turn;

    /** The keys must have values already. */
    public Caller(Servers servers, int database, int keys, int valueBytes) throws IOException {
        this.keys = keys;
        this.value = "v".repeat(valueBytes);
        for (SocketAddress node : servers.addresses()) {
            nodes.add(servers.entrance().connect(node, database));
        }
    }

    /** Repeats the request, at least once, and returns the latencies in nanoseconds. */
    public Histogram repeat(Request request, Duration time) throws IOException {
        Histogram latencies = new Histogram(3);
        long endNs = System.nanoTime() + time.toNanos();
        do {
            latencies.recordValue(call(request));
        } while (System.nanoTime() < endNs);
        return latencies;
    }

    /** Returns the latency in nanoseconds. */
    public long call(Request request) throws IOException {
        List<List<String>> commands = request.commands(() -> random.nextInt(keys), value);
        RedisTalk node = nodes.get(turn++ % nodes.size());
        long begunNs = System.nanoTime();
        List<RedisTalk.Said> replies = node.askParsed(commands);
        long tookNs = System.nanoTime() - begunNs;
        check(request, replies);
        return tookNs;
    }

    private static void check(Request request, List<RedisTalk.Said> replies) throws BadReply {
        for (RedisTalk.Said reply : replies) {
            if (reply.head().startsWith("-") || NULLS.contains(reply.head())) {
                throw new BadReply(request.title() + " was answered with " + reply.head());
            }
            check(request, reply.elements());
        }
    }

    @Override
    public void close() {
        nodes.forEach(RedisTalk::close);
    }
}
