package dev.kvorum.autoscalersim;

import dev.kvorum.operator.autoscale.Sample;
import java.util.Arrays;
import java.util.function.ToIntFunction;

/** The sizes of a cluster at each tick of a trace: as ordered, as serving clients, and as paid for. */
@SuppressWarnings("ArrayRecordComponent") // nobody compares these records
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
     * The oracle always has the smallest allowed size that meets the demand. It keeps no reserve and no look-back, but
     * pays for nodes while they join and leave.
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

    double nodeHours() {
        return (double) Arrays.stream(paid).sum() / Trace.TICKS_PER_HOUR;
    }
}
