package dev.kvorum.autoscalersim;

import dev.kvorum.operator.autoscale.Autoscaler;
import dev.kvorum.operator.autoscale.Policy;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * One traffic trace, and the cluster sizes that three scalers chose for it: our autoscaler, Kubernetes' HPA, and an
 * oracle that knows the future.
 */
record Trial(Trace trace, Course autoscaler, Course hpa, Course oracle) {

    static Trial of(Trace trace) {
        Autoscaler autoscaler = new Autoscaler();
        Policy policy = trace.policy();
        Course course = Course.of(
                trace,
                sample -> autoscaler.decide(sample.atMs(), sample, policy).replicas());
        return new Trial(trace, course, Course.of(trace, new Hpa(trace)::decide), Course.ofOracle(trace));
    }

    Score score(Course course) {
        return Score.of(trace, course, oracle);
    }

    Plot plot() {
        String title = trace.name() + (trace.targetsCpu() ? ", CPU target" : ", ops target");
        return new Plot(title, "oracle", List.of(panel("Autoscaler", autoscaler), panel("HPA", hpa)));
    }

    private Plot.Panel panel(String name, Course course) {
        Score score = score(course);
        String title = String.format(
                Locale.ROOT,
                "%s: %d changes, %d flaps, too few nodes %.1f %% of the time, %.2f × the oracle's node-hours",
                name,
                score.changes(),
                score.flaps(),
                score.shortPercent(),
                score.cost());
        return new Plot.Panel(
                title,
                IntStream.range(0, trace.ticks())
                        .mapToObj(tick -> new Plot.Point(
                                tick * Trace.TICK_SECONDS,
                                trace.demand(tick),
                                trace.hotOps(tick) / Trace.OPS_PER_NODE,
                                oracle.serving()[tick],
                                course.serving()[tick],
                                course.paid()[tick],
                                course.hasTooFew(tick, trace, oracle),
                                trace.isDown(tick)))
                        .toList());
    }
}
