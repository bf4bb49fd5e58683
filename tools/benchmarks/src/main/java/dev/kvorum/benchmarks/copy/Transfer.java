package dev.kvorum.benchmarks.copy;

/**
 * Bytes that were carried from one place to another, and what that took.
 *
 * @param cpuMs of senders and receivers together
 */
record Transfer(double bytes, double seconds, long cpuMs) {

    double megabytesPerSecond() {
        return bytes / 1e6 / seconds;
    }

    double cpuSecondsPerGigabyte() {
        return cpuMs / 1e3 / (bytes / 1e9);
    }
}
