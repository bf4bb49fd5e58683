package dev.kvorum.autoscalersim;

import dev.kvorum.operator.autoscale.Autoscaler;
import dev.kvorum.operator.autoscale.Policy;

/** One trace, as the autoscaler, the HPA and the oracle followed it. */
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
}
