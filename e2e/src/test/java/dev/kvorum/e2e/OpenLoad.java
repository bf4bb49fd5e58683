package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.LoadDriver;
import dev.kvorum.testkit.RedisTalk;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * An open-loop load generator: it starts reads and writes at a fixed rate, without waiting for earlier ones. Each key
 * has one writer at a time, which writes rising numbers. So a read that returns less than the last acknowledged number
 * reveals a lost write.
 */
final class OpenLoad implements AutoCloseable {

    private static final int MAX_FAILURES_KEPT = 20;

    /** The limit of concurrent operations. Further ones start late, but are not skipped. */
    private static final int MAX_IN_FLIGHT = 512;

    /**
     * Tracks the writes to one key. The load generator writes rising numbers as values, and remembers here the last
     * number sent and the last one acknowledged.
     */
    private static final class Entry {
        final Semaphore writer = new Semaphore(1);
        volatile long acknowledged;
        volatile long tried;

        /** The values of failed write attempts, which may still take effect at any time. */
        final Set<Long> open = ConcurrentHashMap.newKeySet();

        boolean mayShow(@Nullable String shown, long atLeast) {
            long value = shown == null ? 0 : Long.parseLong(shown);
            return (value >= atLeast && value <= tried) || open.contains(value);
        }
    }

    private final RetryingClient client;
    private final String prefix;
    private final List<Entry> ledger = new ArrayList<>();
    private final LoadDriver driver = LoadDriver.onVirtualThreads();
    private final LongAdder succeeded = new LongAdder();
    private final List<String> failures = Collections.synchronizedList(new ArrayList<>());
    private final LongAdder failedTwice = new LongAdder();
    private final Latencies latencies = new Latencies();
    private final LongAdder refused = new LongAdder();
    private volatile boolean areDisksFull;

    OpenLoad(RetryingClient client, String prefix, int keys, int perSecond, long seed) {
        this.client = client;
        this.prefix = prefix;
        for (int i = 0; i < keys; i++) {
            ledger.add(new Entry());
        }
        var random = new SplittableRandom(seed);
        driver.atRate(perSecond, MAX_IN_FLIGHT, (_, dueNs) -> {
            int key = random.nextInt(ledger.size());
            int node = random.nextInt(1 << 20);
            Runnable operation = random.nextBoolean() ? () -> write(key, node) : () -> read(key, node);
            return () -> {
                operation.run();
                latencies.ended(dueNs);
            };
        });
    }

    private void write(int key, int node) {
        Entry entry = ledger.get(key);
        if (!entry.writer.tryAcquire()) {
            return;
        }
        boolean wereDisksFull = areDisksFull;
        try {
            long value = entry.tried + 1;
            entry.tried = value;
            if (client.call(node, "SET", prefix + key, Long.toString(value)).firstFailed()) {
                entry.open.add(value);
            }
            entry.acknowledged = value;
            succeeded.increment();
        } catch (IOException failed) {
            entry.open.add(entry.tried);
            if ((wereDisksFull || areDisksFull) && isRefusalOfFullDisk(failed.getCause())) {
                refused.increment();
            } else {
                failed("SET " + prefix + key, failed);
            }
        } finally {
            entry.writer.release();
        }
    }

    private void read(int key, int node) {
        Entry entry = ledger.get(key);
        long atLeast = entry.acknowledged;
        try {
            check(key, client.call(node, "GET", prefix + key).text(), atLeast, entry);
            succeeded.increment();
        } catch (IOException failed) {
            failed("GET " + prefix + key, failed);
        }
    }

    private void check(int key, @Nullable String shown, long atLeast, Entry entry) {
        if (!entry.mayShow(shown, atLeast)) {
            failures.add("LOST: key " + prefix + key + " shows " + shown + ", acknowledged was " + atLeast);
        }
    }

    private void failed(String operation, IOException why) {
        failedTwice.increment();
        if (failures.size() < MAX_FAILURES_KEPT) {
            failures.add(Instant.now() + " " + operation + ": " + why.getMessage());
        }
    }

    static boolean isRefusalOfFullDisk(@Nullable Throwable why) {
        return why instanceof RedisTalk.ErrorReply
                && String.valueOf(why.getMessage()).startsWith("READONLY");
    }

    /**
     * A write that begins before {@link #expectRoom} and is refused for a full disk counts as {@link #refused}, not as
     * failed. Its retry may come later, because nodes take a peer for full for half a second after its last refusal.
     */
    void expectFullDisks() {
        areDisksFull = true;
    }

    void expectRoom() {
        areDisksFull = false;
    }

    long refused() {
        return refused.sum();
    }

    /** How many requests failed on both their first attempt and their retry. {@link #failures} lists only some. */
    long failedTwice() {
        return failedTwice.sum();
    }

    Latencies latencies() {
        return latencies;
    }

    long succeeded() {
        return succeeded.sum();
    }

    List<String> failures() {
        return List.copyOf(failures);
    }

    /** Stops starting operations, and waits for those in flight. */
    void stop() {
        driver.finish(Duration.ofSeconds(30));
    }

    /** Stops the load and prints its totals. More than {@code fewest} operations must have run, none failed or lost. */
    void endUnharmed(String title, int fewest) throws IOException {
        stop();
        System.out.println(title + ": " + succeeded() + " operations, " + client.retries() + " tried twice, "
                + failures().size() + " failed");
        assertThat(failures()).isEmpty();
        assertThat(succeeded()).isGreaterThan(fewest);
        assertThat(missing()).isEmpty();
    }

    /** Reads every key and names those whose acknowledged value is gone. Call after {@link #stop}. */
    List<String> missing() throws IOException {
        client.reconnect();
        List<String> missing = new ArrayList<>();
        for (int key = 0; key < ledger.size(); key++) {
            Entry entry = ledger.get(key);
            String shown = client.call(key, "GET", prefix + key).text();
            if (!entry.mayShow(shown, entry.acknowledged)) {
                missing.add(prefix + key + " shows " + shown + ", acknowledged " + entry.acknowledged + ", tried "
                        + entry.tried);
            }
        }
        return missing;
    }

    /** The number of keys with at least one acknowledged write. */
    long written() {
        return ledger.stream().filter(entry -> entry.acknowledged > 0).count();
    }

    @Override
    public void close() {
        driver.abort();
    }
}
