package dev.kvorum.sim;

/** Measures real time, for reports and the time limit. All other code of the simulator uses virtual time. */
final class Stopwatch {

    private final long startedNs = System.nanoTime();

    long elapsedNs() {
        return System.nanoTime() - startedNs;
    }

    long elapsedMs() {
        return elapsedNs() / 1_000_000;
    }
}
