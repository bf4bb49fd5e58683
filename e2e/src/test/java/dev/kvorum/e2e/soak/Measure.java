package dev.kvorum.e2e.soak;

import java.util.List;

/** What the soak test plots, in the order of its page. */
public enum Measure {
    THROUGHPUT("Throughput, operations a second"),
    LATENCY("Latency, ms"),
    POINT_AGE("Age of the newest recovery point, s"),
    NODES("Running nodes"),
    CPU("The machine's CPU usage, %"),
    MEMORY("Resident memory, MiB"),
    HEAP("Live heap, MiB"),
    DISK("Disk, MiB"),
    FILES("Open files"),
    THREADS("Threads");

    /** Those that a leak would raise. */
    public static final List<Measure> RESOURCES = List.of(MEMORY, HEAP, DISK, FILES, THREADS);

    private final String title;

    Measure(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }
}
