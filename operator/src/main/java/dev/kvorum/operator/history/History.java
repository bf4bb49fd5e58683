package dev.kvorum.operator.history;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/** The samples of one cluster: the last hour in detail, and the rest of a day coarsely. Any thread may call. */
final class History {

    static final long SPAN_MS = 24 * 3_600_000;

    /** Samples that are further apart have a gap between them. They normally come at least every 10 s. */
    static final long GAP_MS = 30_000;

    /** Every change of state begins a point, so a node that keeps failing would otherwise fill the memory. */
    static final int MAX_POINTS = 2_000;

    private static final long RECENT_SPAN_MS = 3_600_000;
    private static final long RECENT_STEP_MS = 5_000;
    private static final long OLD_STEP_MS = 120_000;

    private final Deque<Point> old = new ArrayDeque<>();
    private final Deque<Point> recent = new ArrayDeque<>();

    synchronized void add(Point sample) {
        if (!recent.isEmpty() && sample.fromMs() <= recent.getLast().untilMs()) {
            return;
        }
        append(recent, sample, RECENT_STEP_MS);
        while (recent.getFirst().untilMs() < sample.untilMs() - RECENT_SPAN_MS || recent.size() > MAX_POINTS / 2) {
            append(old, recent.removeFirst(), OLD_STEP_MS);
        }
        while (!old.isEmpty()
                && (old.getFirst().untilMs() < sample.untilMs() - SPAN_MS || old.size() + recent.size() > MAX_POINTS)) {
            old.removeFirst();
        }
    }

    /** Oldest first. */
    synchronized List<Point> points() {
        return Stream.concat(old.stream(), recent.stream()).toList();
    }

    synchronized boolean isExpired(long nowMs) {
        return recent.isEmpty() || recent.getLast().untilMs() < nowMs - SPAN_MS;
    }

    private static void append(Deque<Point> points, Point next, long stepMs) {
        Point last = points.peekLast();
        boolean joins = last != null
                && last.state().equals(next.state())
                && next.untilMs() - last.fromMs() < stepMs
                && next.fromMs() - last.untilMs() <= GAP_MS;
        points.addLast(joins ? points.removeLast().join(next) : next);
    }
}
