package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;

/**
 * Paced reads, writes and a tenth of increments on a cluster whose nodes come and go. Where there is no Service, the
 * clients do its work: they send to the nodes that were ready at the last probe.
 */
final class Traffic implements AutoCloseable {
    private static final int KEYS = 1_000;
    private static final Duration PROBE_PAUSE = Duration.ofSeconds(1);

    private final ScaledCluster cluster;
    private final RetryingClient client;
    private final OpenLoad load;
    private final CounterLoad counters;
    private volatile boolean running = true;

    Traffic(ScaledCluster cluster, String name, int perSecond) {
        this.cluster = cluster;
        client = new RetryingClient(cluster::readyDoors);
        load = new OpenLoad(client, name + "-", KEYS, perSecond - perSecond / 10, 16);
        counters = new CounterLoad(client, name + "-counter-", Math.max(1, perSecond / 10));
        Thread.ofVirtual().start(this::probe);
    }

    private void probe() {
        while (running) {
            client.follow(cluster.readyDoors());
            LockSupport.parkNanos(PROBE_PAUSE.toNanos());
        }
    }

    /** Opens new connections, so that a Service gives some to new nodes. */
    void spread() throws IOException {
        client.reconnect();
    }

    double p99MsSince(long fromNs) {
        return load.latencies().p99Ms(fromNs, System.nanoTime());
    }

    /** Lets the load run so long, and returns the p99 of that time. */
    double p99MsOfNext(Duration time) {
        long fromNs = System.nanoTime();
        Awaitility.await().pollDelay(time).forever().until(() -> load.succeeded() + failed() > 0);
        return p99MsSince(fromNs);
    }

    /** How many keys this traffic has made so far. */
    long keys() {
        return load.written() + CounterLoad.COUNTERS;
    }

    boolean isUndisturbed() {
        return client.isUndisturbed();
    }

    long failed() {
        return load.failedTwice() + counters.failures().size();
    }

    /** Reads so far that missed an acknowledged write. */
    long lost() {
        return load.failures().stream()
                .filter(failure -> failure.startsWith("LOST"))
                .count();
    }

    /** Stops, prints the totals, and asserts that nothing failed, was lost or counted twice. */
    void endUnharmed() throws IOException, InterruptedException {
        load.stop();
        CounterLoad.Tally tally = counters.end();
        List<String> missing = load.missing();
        System.out.printf(
                "%d reads and writes, %d increments, %d tried twice: %d failed, %d lost, %d doubled;"
                        + " %d failed tries of an increment had counted%n",
                load.succeeded(),
                tally.acknowledged(),
                client.retries(),
                failed(),
                lost() + missing.size() + tally.lost(),
                tally.doubled(),
                tally.byRetry());
        assertThat(missing).isEmpty();
        assertThat(tally.lost()).as("lost counts").isZero();
        assertThat(tally.doubled()).as("doubled counts").isZero();
        assertThat(load.failures()).isEmpty();
        assertThat(counters.failures()).isEmpty();
        assertThat(load.written()).isPositive();
        assertThat(tally.acknowledged()).isPositive();
    }

    @Override
    public void close() throws IOException {
        running = false;
        counters.close();
        load.close();
        client.close();
    }
}
