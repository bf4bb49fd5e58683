package dev.kvorum.testkit;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Sleeps in threads that nobody is expected to interrupt. */
public final class Pause {

    private Pause() {}

    /** Checks the condition after each step, and fails if it does not hold within the limit. */
    public static void until(String what, Duration limit, Duration step, BooleanSupplier condition) {
        long deadlineNs = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadlineNs) {
                throw new AssertionError("after " + limit.toSeconds() + " s it is not so that " + what);
            }
            LockSupport.parkNanos(step.toNanos());
        }
    }

    public static void of(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", interrupted);
        }
    }
}
