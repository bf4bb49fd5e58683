package dev.kvorum.benchmarks.servers;

import java.time.Duration;

/** Sleeps in threads that nobody is expected to interrupt. */
public final class Pause {

    private Pause() {}

    public static void of(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", interrupted);
        }
    }
}
