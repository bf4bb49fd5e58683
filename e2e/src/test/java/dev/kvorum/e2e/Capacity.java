package dev.kvorum.e2e;

import dev.kvorum.testkit.LoadDriver;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures the cluster's throughput on this computer, so that fault tests can choose a request rate that it sustains.
 * With a fixed rate, requests on a slow computer would fail from overload and not from the fault under test.
 */
final class Capacity {

    private static final int CLIENTS = 16;
    private static final Duration WARM_UP = Duration.ofSeconds(8);
    private static final Duration MEASURED = Duration.ofSeconds(4);

    private Capacity() {}

    /**
     * Returns the request rate for a test: a third of the cluster's measured throughput, but at most {@code most}
     * requests per second.
     */
    static int share(RetryingClient client, int most) {
        int carried = measure(client);
        int share = Math.min(most, carried / 3);
        System.out.println("the cluster answers " + carried + " operations a second: the test asks for " + share);
        return share;
    }

    /** Measures operations per second, half of them writes, with clients that wait for each answer. */
    private static int measure(RetryingClient client) {
        var answers = new LongAdder();
        try (LoadDriver driver = LoadDriver.onVirtualThreads()) {
            driver.repeat(CLIENTS, Duration.ZERO, (first, turn) -> ask(client, first, turn, answers));
            LockSupport.parkNanos(WARM_UP.toNanos());
            long before = answers.sum();
            long sinceNs = System.nanoTime();
            LockSupport.parkNanos(MEASURED.toNanos());
            long many = answers.sum() - before;
            return (int) (many * TimeUnit.SECONDS.toNanos(1) / (System.nanoTime() - sinceNs));
        }
    }

    private static void ask(RetryingClient client, int first, int turn, LongAdder answers) {
        int i = first + turn * (CLIENTS + 1);
        try {
            if (i % 2 == 0) {
                client.call(i, "GET", "capacity-" + first);
            } else {
                client.call(i, "SET", "capacity-" + first, Integer.toString(i));
            }
            answers.increment();
        } catch (IOException failed) {
            // A failed request does not count; the tests themselves check for failures.
        }
    }
}
