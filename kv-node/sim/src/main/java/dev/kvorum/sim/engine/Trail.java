package dev.kvorum.sim.engine;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;

/**
 * The record of a run. It has a hash over everything that happened, which is the same in every JVM. On request it also
 * has the last lines of a readable log.
 */
public final class Trail {

    private static final long ODD = 0x9E3779B97F4A7C15L;

    private final int mostLines;
    private final ArrayDeque<String> lines = new ArrayDeque<>();
    private long hash = ODD;

    private Trail(int mostLines) {
        this.mostLines = mostLines;
    }

    /** Creates a record of a run that keeps no log lines, only the hash over all events. */
    public static Trail silent() {
        return new Trail(0);
    }

    /** Creates a record of a run that keeps the last {@code mostLines} log lines, besides the hash over all events. */
    public static Trail telling(int mostLines) {
        return new Trail(mostLines);
    }

    public long hash() {
        return hash;
    }

    public List<String> lines() {
        return List.copyOf(lines);
    }

    /** Whether log lines are kept. Callers ask this first, so that they do not build lines for nothing. */
    public boolean tells() {
        return mostLines > 0;
    }

    public void mix(long number) {
        long product = (hash ^ number) * ODD;
        hash = product ^ (product >>> 32);
    }

    public void tell(long nowUs, String line) {
        if (lines.size() == mostLines) {
            lines.removeFirst();
        }
        lines.addLast(String.format(Locale.ROOT, "%,13d µs  %s", nowUs, line));
    }
}
