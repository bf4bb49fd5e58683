package dev.kvorum.autoscalersim;

import dev.kvorum.operator.autoscale.Sample;
import java.util.Arrays;
import java.util.function.ToIntFunction;

/**
 * The number of nodes at each time step of a simulation: how many the scaler asked for, how many served clients, and
 * how many cost money. The three differ while nodes join or leave.
 */
@SuppressWarnings("ArrayRecordComponent") // equals() would compare the arrays by identity, but is never called
record Course(int[] ordered, int[] serving, int[] paid) {

    static Course of(Trace trace, ToIntFunction<Sample> scaler) {
        Course course = new Course(new int[trace.ticks()], new int[trace.ticks()], new int[trace.ticks()]);
        Cluster cluster = new Cluster(trace);
        for (int tick = 0; tick < trace.ticks(); tick++) {
            course.ordered[tick] = scaler.applyAsInt(cluster.advance(tick));
            cluster.order(tick, course.ordered[tick]);
            course.serving[tick] = cluster.serving();
            course.paid[tick] = cluster.paid();
        }
        return course;
    }

    /**
     * The cluster sizes under an ideal scaler that knows the future, the oracle. It always has the smallest allowed
     * size that meets the demand, keeps no spare capacity, and shrinks without waiting. It still pays for nodes while
     * they join and leave.
     */
    static Course ofOracle(Trace trace) {
        int[] sizes = new int[trace.ticks()];
        Arrays.setAll(sizes, tick -> Trace.sizeFor(trace.demand(tick)));
        int[] paid = sizes.clone();
        for (int tick = 1; tick < sizes.length; tick++) {
            int from = sizes[tick - 1];
            int ticks = trace.resizeTicks(tick, from, sizes[tick]);
            int first = sizes[tick] > from ? tick - ticks : tick;
            for (int at = Math.max(0, first); at < Math.min(sizes.length, first + ticks); at++) {
                paid[at] = Math.max(paid[at], Math.max(from, sizes[tick]));
            }
        }
        return new Course(sizes, sizes, paid);
    }

    /** Whether fewer nodes serve than the oracle has. While a node is down, whether fewer serve than demand needs. */
    boolean hasTooFew(int tick, Trace trace, Course oracle) {
        return serving[tick] < (trace.isDown(tick) ? trace.demand(tick) : oracle.serving[tick]);
    }

    double nodeHours() {
        return (double) Arrays.stream(paid).sum() / Trace.TICKS_PER_HOUR;
    }
}
