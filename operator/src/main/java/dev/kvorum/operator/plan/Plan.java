package dev.kvorum.operator.plan;

import dev.kvorum.operator.desired.Topology;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The decisions of one pass (reconciliation).
 *
 * @param steps in order, up to and including the first that waits or is blocked
 * @param remarks findings beside those of the steps
 * @param running the nodes that run, or are to run
 * @param clusterId id of the cluster, once some node holds its data
 * @param lookAgain time to the next pass, if no event starts one earlier
 */
public record Plan(
        List<Step> steps,
        List<Finding> remarks,
        Topology running,
        Optional<String> clusterId,
        Optional<Duration> lookAgain) {

    public Plan {
        steps = List.copyOf(steps);
        remarks = List.copyOf(remarks);
    }

    public List<Action> actions() {
        return steps.stream()
                .flatMap(step -> switch (step.verdict()) {
                    case Step.Verdict.Proceed(List<Action> actions) -> actions.stream();
                    case Step.Verdict.Done _, Step.Verdict.Wait _, Step.Verdict.Blocked _ -> Stream.<Action>empty();
                })
                .toList();
    }

    /**
     * All findings for the status. Those of a step that waits or is blocked come first, because the first finding gives
     * a condition its reason.
     */
    public List<Finding> findings() {
        Stream<Finding> stops = steps.stream().flatMap(step -> switch (step.verdict()) {
            case Step.Verdict.Wait(Finding finding) -> Stream.of(finding);
            case Step.Verdict.Blocked(Finding finding) -> Stream.of(finding);
            case Step.Verdict.Done _, Step.Verdict.Proceed _ -> Stream.empty();
        });
        return Stream.concat(stops, remarks.stream()).toList();
    }
}
