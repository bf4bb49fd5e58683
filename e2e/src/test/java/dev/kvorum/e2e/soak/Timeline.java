package dev.kvorum.e2e.soak;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;

/** The samples and faults of a run, by their seconds since its start. Thread-safe. */
public final class Timeline {

    record Sample(double second, double value) {}

    /** A stretch of the run, from one second until another. */
    public record Span(double from, double to) {}

    record Fault(Span span, String kind, String detail) {}

    private final DoubleSupplier clock;
    private final Map<Measure, SortedMap<String, List<Sample>>> lines = new EnumMap<>(Measure.class);
    private final List<Fault> faults = new ArrayList<>();

    public Timeline(DoubleSupplier clock) {
        this.clock = clock;
    }

    public double now() {
        return clock.getAsDouble();
    }

    public synchronized void add(Measure measure, String line, double value) {
        lines.computeIfAbsent(measure, _ -> new TreeMap<>())
                .computeIfAbsent(line, _ -> new ArrayList<>())
                .add(new Sample(now(), value));
    }

    /** Notes a fault that has just ended. */
    public synchronized void addFault(double from, String kind, String detail) {
        faults.add(new Fault(new Span(from, now()), kind, detail));
    }

    /**
     * A percentile of a line, which hardly depends on single faults or on how long the cluster had which size. The
     * write-ahead logs make the disk a sawtooth with steady peaks, whereas files and threads peak during resizes.
     */
    public synchronized double level(Measure measure, String line, Span span) {
        double[] values = lines(measure).getOrDefault(line, List.of()).stream()
                .filter(sample -> sample.second >= span.from && sample.second < span.to)
                .mapToDouble(Sample::value)
                .sorted()
                .toArray();
        if (values.length == 0) {
            throw new AssertionError(line + " has no sample of " + measure + " in " + span);
        }
        int percentile = switch (measure) {
            case DISK -> 98;
            case MEMORY -> 90;
            case FILES, THREADS -> 25;
            default -> 50;
        };
        return values[values.length * percentile / 100];
    }

    synchronized SortedMap<String, List<Sample>> lines(Measure measure) {
        SortedMap<String, List<Sample>> copy = new TreeMap<>();
        lines.getOrDefault(measure, copy).forEach((name, samples) -> copy.put(name, List.copyOf(samples)));
        return copy;
    }

    synchronized List<Fault> faults() {
        return List.copyOf(faults);
    }
}
