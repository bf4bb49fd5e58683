package dev.kvorum.autoscalersim;

import dev.kvorum.operator.autoscale.Autoscaler;
import dev.kvorum.operator.autoscale.Policy;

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
}
