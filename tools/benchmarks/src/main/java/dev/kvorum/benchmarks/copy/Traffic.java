package dev.kvorum.benchmarks.copy;

import dev.kvorum.benchmarks.load.Requests;
import dev.kvorum.testkit.LoadDriver;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SynchronizedHistogram;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes in turn at a fixed rate, whatever the answers. A request that fails is sent once more, to another
 * node. Its latency counts from the time at which it was due, and includes the retry.
 */
public final class Traffic implements AutoCloseable {

    /**
     * What has become of the requests.
     *
     * @param failed requests whose retry failed too
     * @param wrong reads that returned what the {@link Ledger} does not allow
     */
    public record Counts(long requests, long retried, long failed, long wrong) {}

    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);
    private static final int MAX_FAILURES_SHOWN = 3;

    private final List<Door> doors;
    private final Ledger ledger;

    /** Virtual threads would wake several further threads for each request, at the cost of the nodes. */
    private final LoadDriver driver = LoadDriver.onPlatformThreads();

    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong retried = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicLong wrong = new AtomicLong();
    private volatile Histogram latencies = new SynchronizedHistogram(3);

    private Traffic(List<SocketAddress> nodes, Ledger ledger) {
        this.doors = nodes.stream().map(Door::new).toList();
        this.ledger = ledger;
    }

    /** Begins to send; nothing at a rate of 0. */
    public static Traffic start(List<SocketAddress> nodes, Ledger ledger, int perSecond) {
        Traffic traffic = new Traffic(nodes, ledger);
        if (perSecond > 0) {
            traffic.schedule(perSecond);
        }
        return traffic;
    }

    /**
     * Returns the histogram for the latencies, in nanoseconds, of the requests that are due from now until the next
     * call. It is complete after {@link #close}.
     */
    Histogram nextPhase() {
        latencies = new SynchronizedHistogram(3);
        return latencies;
    }

    public Counts counts() {
        return new Counts(requests.get(), retried.get(), failed.get(), wrong.get());
    }

    /** Stops sending, and waits for the requests in flight. */
    @Override
    public void close() {
        driver.close();
        doors.forEach(Door::close);
    }

    private void schedule(int perSecond) {
        SplittableRandom random = new SplittableRandom(1);
        driver.atRate(perSecond, (number, dueNs) -> {
            int door = random.nextInt(doors.size());
            int key = random.nextInt(ledger.dataset().keys());
            Runnable request = number % 2 == 0 ? () -> write(door) : () -> read(door, key);
            Histogram phase = latencies;
            return () -> {
                request.run();
                phase.recordValue(Math.max(0, System.nanoTime() - dueNs));
            };
        });
    }

    private void write(int door) {
        int next = ledger.nextWrite();
        send(door, ledger.dataset().setSecond(next), none -> ledger.acknowledge(next));
    }

    private void read(int door, int key) {
        boolean wasAcknowledged = ledger.isAcknowledged(key);
        send(door, Requests.getWords(key), value -> {
            if (!(wasAcknowledged ? ledger.allows(key, value) : ledger.allowsUnacknowledged(key, value))) {
                wrong.incrementAndGet();
            }
        });
    }

    private void send(int door, byte[][] command, Consumer<byte @Nullable []> onReply) {
        requests.incrementAndGet();
        try {
            onReply.accept(callTwice(door, command));
        } catch (IOException | InterruptedException failure) {
            if (failed.incrementAndGet() <= MAX_FAILURES_SHOWN) {
                System.out.println("  a request failed twice: " + failure.getMessage());
            }
        }
    }

    private byte @Nullable [] callTwice(int door, byte[][] command) throws IOException, InterruptedException {
        try {
            return doors.get(door).call(command);
        } catch (IOException first) {
            retried.incrementAndGet();
            Thread.sleep(RETRY_PAUSE);
            return callAfter(door, command);
        }
    }

    /** Skips a node that does not listen, because its crash may be what failed the request on another node. */
    private byte @Nullable [] callAfter(int door, byte[][] command) throws IOException, InterruptedException {
        Door next = doors.get((door + 1) % doors.size());
        boolean skips = doors.size() > 2 && !next.isListening();
        return (skips ? doors.get((door + 2) % doors.size()) : next).call(command);
    }
}
