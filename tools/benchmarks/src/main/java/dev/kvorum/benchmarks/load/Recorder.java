package dev.kvorum.benchmarks.load;

import org.HdrHistogram.Histogram;

/**
 * Records the latencies of answers while a measurement runs, and counts errors and reads that found no value. Senders
 * with threads of their own must synchronize on the recorder while they use it.
 */
public final class Recorder {

    private static final long HIGHEST_NS = 120_000_000_000L;

    private final Histogram latencies = new Histogram(HIGHEST_NS, 3);
    private boolean recording;
    private long misses;
    private long errors;
    private String firstError = "";

    synchronized void record() {
        recording = true;
    }

    synchronized void end() {
        recording = false;
    }

    public void answered(long latencyNs) {
        if (recording) {
            latencies.recordValue(Math.min(HIGHEST_NS, Math.max(0, latencyNs)));
        }
    }

    public void missed() {
        misses++;
    }

    public void failed(String message) {
        if (errors++ == 0) {
            firstError = message;
        }
    }

    void lost(int waiting) {
        errors += waiting;
        firstError = firstError.isEmpty() ? "a connection was closed" : firstError;
    }

    public Histogram latencies() {
        return latencies;
    }

    public long misses() {
        return misses;
    }

    public long errors() {
        return errors;
    }

    public String firstError() {
        return firstError;
    }
}
