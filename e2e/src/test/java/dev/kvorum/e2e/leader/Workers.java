package dev.kvorum.e2e.leader;

import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import io.vertx.core.Future;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Repeats steps on virtual threads, and collects what they throw. */
public final class Workers {

    private static final int LONGEST_STEP_MINUTES = 3;

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final SplittableRandom seeds;
    private volatile boolean running = true;

    Workers() {
        this(1);
    }

    public Workers(long seed) {
        seeds = new SplittableRandom(seed);
    }

    /** Starts so many workers. Each pauses for a random time between its steps, on average {@code pauseMs}. */
    public void start(int count, int pauseMs, Consumer<SplittableRandom> step) {
        for (int worker = 0; worker < count; worker++) {
            SplittableRandom random = seeds.split();
            threads.execute(() -> repeat(random, pauseMs, step));
        }
    }

    /** Waits for the steps that have begun, and returns all failures. */
    public List<Throwable> stop() {
        running = false;
        threads.shutdown();
        try {
            if (!threads.awaitTermination(LONGEST_STEP_MINUTES, TimeUnit.MINUTES)) {
                failures.add(new AssertionError("a step has not ended in " + LONGEST_STEP_MINUTES + " minutes"));
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            failures.add(interrupted);
        }
        return failures();
    }

    public List<Throwable> failures() {
        return List.copyOf(failures);
    }

    /** Waits for a conditional write, and tells whether its condition held. */
    static boolean holds(Future<?> write) {
        try {
            write.await();
            return true;
        } catch (KvorumException failure) {
            if (failure.code() == ErrorCode.PRECONDITION_FAILED) {
                return false;
            }
            throw failure;
        }
    }

    private void repeat(SplittableRandom random, int pauseMs, Consumer<SplittableRandom> step) {
        while (running) {
            try {
                step.accept(random);
            } catch (RuntimeException | AssertionError failure) {
                failures.add(failure);
            }
            LockSupport.parkNanos(random.nextLong(pauseMs * 2_000_000L));
        }
    }
}
