package dev.kvorum.operator.act;

import dev.kvorum.operator.plan.Finding;
import dev.kvorum.operator.plan.Reason;
import java.util.List;
import java.util.Optional;

/**
 * What came of the actions of one pass (reconciliation).
 *
 * @param deeds the actions that succeeded, for the journal and the events
 * @param failure the action that failed, if any; the actions after it were not tried
 */
public record Outcome(List<Deed> deeds, Optional<Finding> failure) {

    public Outcome {
        deeds = List.copyOf(deeds);
    }

    /** One action that succeeded, described for the journal and the events. */
    public record Deed(Reason reason, String text) {}
}
