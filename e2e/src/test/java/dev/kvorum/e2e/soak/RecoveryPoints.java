package dev.kvorum.e2e.soak;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** The recovery points and gaps that a node has reported, which need not be all points. Thread-safe. */
public final class RecoveryPoints {

    /** The age of the newest point at which the condition {@code Archiving} turns false. */
    private static final Duration MAX_PAUSE = Duration.ofMinutes(2);

    /** A point's time is from the cluster's clock, which may differ a little from this one. */
    private static final Duration CLOCK = Duration.ofSeconds(1);

    /** A point was begun after the time of the one before it, and so has all that was acknowledged until then. */
    public record Point(Instant before, Instant time) {

        Instant hasAllBefore() {
            return before.minus(CLOCK);
        }

        Instant hasNoneAfter() {
            return time.plus(CLOCK);
        }
    }

    /** What else has happened since the last verdict. */
    public enum Excuse {
        NONE,
        /** Most replicas of a shard may have ended between two points, which breaks the log. */
        SEVERAL_NODES_ENDED
    }

    private final NavigableSet<Instant> times = new TreeSet<>();
    private Duration longestPause = Duration.ZERO;
    private Duration longestUnjudgedPause = Duration.ZERO;
    private int gaps;
    private int judgedGaps;

    public synchronized void onReported(Instant newest, int allGaps) {
        if (!times.isEmpty()) {
            Duration pause = Duration.between(times.getLast(), newest);
            longestPause = max(longestPause, pause);
            longestUnjudgedPause = max(longestUnjudgedPause, pause);
        }
        times.add(newest);
        gaps = allGaps;
    }

    public synchronized int countAfter(Instant time) {
        return times.tailSet(time, false).size();
    }

    /** One of the points after this time, but not the first of all. */
    public synchronized Point anyAfter(Instant time, SplittableRandom random) {
        List<Instant> later = new ArrayList<>(times.tailSet(max(time, times.getFirst()), false));
        Instant chosen = later.get(random.nextInt(later.size()));
        return new Point(Objects.requireNonNull(times.lower(chosen)), chosen);
    }

    public synchronized Instant newest() {
        return times.getLast();
    }

    /** What was wrong since the last verdict. Call it when points have resumed after a fault. */
    public synchronized Optional<String> judge(Excuse excuse) {
        boolean hasNewGap = gaps > judgedGaps;
        Duration pause = longestUnjudgedPause;
        judgedGaps = gaps;
        longestUnjudgedPause = Duration.ZERO;
        if (hasNewGap) {
            return excuse == Excuse.NONE ? Optional.of("the change log got a gap") : Optional.empty();
        }
        return pause.compareTo(MAX_PAUSE) > 0
                ? Optional.of("there was no recovery point for " + pause.toSeconds() + " s")
                : Optional.empty();
    }

    public synchronized String summary() {
        return "The change log had at least %d points and %d gaps, and at most %d s without a point."
                .formatted(times.size(), gaps, longestPause.toSeconds());
    }

    private static <T extends Comparable<T>> T max(T one, T other) {
        return one.compareTo(other) >= 0 ? one : other;
    }
}
