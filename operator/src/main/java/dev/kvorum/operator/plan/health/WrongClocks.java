package dev.kvorum.operator.plan.health;

import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import java.util.Optional;
import java.util.stream.Collectors;

/** Names the nodes whose wall clock differs from the cluster's by a second or more. */
public final class WrongClocks {

    private WrongClocks() {}

    public static Optional<Finding> finding(Observed seen) {
        String wrong = seen.pods().stream()
                .flatMap(pod -> pod.answer().heard().map(NodeReport::clockOffsetSeconds).stream()
                        .filter(seconds -> seconds != 0)
                        .map(seconds -> words(pod, seconds)))
                .collect(Collectors.joining(", "));
        return Optional.of(wrong)
                .filter(_ -> !wrong.isEmpty())
                .map(_ -> new Finding(
                        ConditionType.DEGRADED,
                        Reason.CLOCKS_DIFFER,
                        wrong + "; keys expire by the time of most nodes, so check NTP on all hosts"));
    }

    private static String words(PodSeen pod, long seconds) {
        return "the clock of " + pod.name() + " is " + Math.abs(seconds) + " s " + (seconds > 0 ? "ahead" : "behind");
    }
}
