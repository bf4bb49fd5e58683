package dev.kvorum.operator.observe;

import dev.kvorum.operator.autoscale.Decision;
import dev.kvorum.operator.node.PlanReport;
import java.util.Map;
import java.util.Optional;

/**
 * What bears on the size of a cluster beside its spec.
 *
 * @param approved the plan that a person has approved with an annotation; empty if there is none
 * @param estimate of the ring change that is due; empty if none is due
 * @param autoscaler its present decision; empty in mode Off, and until this process has made one
 */
public record Advice(String approved, Optional<Estimate> estimate, Optional<Decision> autoscaler) {
    public static final Advice NONE = new Advice("", Optional.empty(), Optional.empty());

    /** The nodes' answer to the question what a ring change would cost. */
    public sealed interface Estimate {
        /** The plan, and the free bytes on the volume of each node that would receive data. */
        record Made(PlanReport plan, Map<String, Long> freeBytes) implements Estimate {}

        /** The nodes gave no plan. {@code why} is text for the status. */
        record Missing(String why) implements Estimate {}
    }
}
