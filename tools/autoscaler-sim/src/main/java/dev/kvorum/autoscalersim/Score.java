package dev.kvorum.autoscalersim;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * How well a scaler matched the cluster size to the demand, in one simulated traffic trace or summed over several.
 *
 * @param reversals resizes within an hour of a resize in the other direction
 * @param flaps reversals that could have been avoided. Growing again after a shrink is no flap if the demand has risen
 *     above its peak in the hour before that shrink
 * @param shortTicks number of time steps at which too few nodes served
 * @param outsideTicks number of time steps at which the size was below the minimum or above the maximum
 * @param blindShrinks orders for fewer nodes that were given while a node was silent
 */
record Score(
        int changes,
        int reversals,
        int flaps,
        long ticks,
        long shortTicks,
        long outsideTicks,
        long blindShrinks,
        double nodeHours,
        double oracleHours) {

    private record Change(int tick, int direction) {}

    static Score of(Trace trace, Course course, Course oracle) {
        List<Change> changes = changesOf(course.ordered());
        int reversals = 0;
        int flaps = 0;
        for (int i = 1; i < changes.size(); i++) {
            Change former = changes.get(i - 1);
            Change next = changes.get(i);
            if (next.direction() != former.direction() && next.tick() - former.tick() < Trace.TICKS_PER_HOUR) {
                reversals++;
                flaps += next.direction() > 0 && peakBefore(trace, next) > peakBefore(trace, former) ? 0 : 1;
            }
        }
        long tooFew = count(trace, tick -> course.hasTooFew(tick, trace, oracle));
        long outside = count(trace, tick -> course.ordered()[tick] < Trace.MIN || course.paid()[tick] > Trace.MAX);
        long blind = changes.stream()
                .filter(change -> change.direction() < 0 && trace.isSilent(change.tick()))
                .count();
        return new Score(
                changes.size(),
                reversals,
                flaps,
                trace.ticks(),
                tooFew,
                outside,
                blind,
                course.nodeHours(),
                oracle.nodeHours());
    }

    Score plus(Score other) {
        return new Score(
                changes + other.changes,
                reversals + other.reversals,
                flaps + other.flaps,
                ticks + other.ticks,
                shortTicks + other.shortTicks,
                outsideTicks + other.outsideTicks,
                blindShrinks + other.blindShrinks,
                nodeHours + other.nodeHours,
                oracleHours + other.oracleHours);
    }

    double shortPercent() {
        return 100.0 * shortTicks / ticks;
    }

    /** The node-hours used, as a multiple of those that an ideal scaler with knowledge of the future needs. */
    double cost() {
        return nodeHours / oracleHours;
    }

    private static List<Change> changesOf(int[] sizes) {
        return IntStream.range(1, sizes.length)
                .filter(tick -> sizes[tick] != sizes[tick - 1])
                .mapToObj(tick -> new Change(tick, Integer.signum(sizes[tick] - sizes[tick - 1])))
                .toList();
    }

    private static double peakBefore(Trace trace, Change change) {
        return IntStream.rangeClosed(Math.max(0, change.tick() - Trace.TICKS_PER_HOUR), change.tick())
                .mapToDouble(trace::demand)
                .max()
                .orElseThrow();
    }

    private static long count(Trace trace, IntPredicate holds) {
        return IntStream.range(0, trace.ticks()).filter(holds).count();
    }
}
