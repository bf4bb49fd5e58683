package dev.kvorum.testkit;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** The clock of an open-loop load: requests are due at a fixed rate, and those that are late are not skipped. */
public final class Pace {

    /** Starts a request on another thread. Its latency should count from {@code dueNs}. */
    public interface Starter {
        void start(long number, long dueNs);
    }

    private Pace() {}

    public static void keep(int perSecond, BooleanSupplier isRunning, Starter starter) {
        long beganNs = System.nanoTime();
        for (long number = 0; isRunning.getAsBoolean(); number++) {
            starter.start(number, beganNs + number * 1_000_000_000L / perSecond);
            LockSupport.parkNanos(beganNs + (number + 1) * 1_000_000_000L / perSecond - System.nanoTime());
        }
    }
}
