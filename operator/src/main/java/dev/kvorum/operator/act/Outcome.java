package dev.kvorum.operator.act;

import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import java.util.List;
import java.util.Optional;

/**
 * The result of the actions of one pass.
 *
 * @param deeds the actions that succeeded, to be reported in {@code status.journal} and as Kubernetes Events
 * @param failure why an action failed, if one did; most failures also keep the later actions from being tried
 */
public record Outcome(List<Deed> deeds, Optional<Finding> failure) {

    public Outcome {
        deeds = List.copyOf(deeds);
    }

    /**
     * Something that the operator has done successfully, described for {@code status.journal} and a Kubernetes Event.
     */
    public record Deed(Reason reason, String text) {}
}
