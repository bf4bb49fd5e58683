package dev.kvorum.operator.plan.step;

import dev.kvorum.crds.status.DelayedStop;
import dev.kvorum.operator.desired.Topology;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The decisions of one pass of a KVCluster.
 *
 * @param steps in order, up to and including the first that waits or is blocked
 * @param remarks problems and ongoing changes to report in the status, besides those of the steps
 * @param running how many pods the operator wants in each zone now. During a resize, it counts both the joining nodes
 *     and those that have yet to leave
 * @param clusterId id of the cluster, once some node holds its data
 * @param lookAgain time until the next pass, unless an event triggers one earlier
 * @param delayedStop what the status is to note about a wait for a recovery point
 */
public record Plan(
        List<Step> steps,
        List<Finding> remarks,
        Topology running,
        Optional<String> clusterId,
        Optional<Duration> lookAgain,
        Optional<DelayedStop> delayedStop) {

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
     * All problems and ongoing changes to report in the KVCluster's conditions. That of a step that waits or is blocked
     * comes first, because a condition takes its reason from the first one of its type.
     */
    public List<Finding> findings() {
        Stream<Finding> stops = steps.stream().flatMap(step -> switch (step.verdict()) {
            case Step.Verdict.Wait(Finding finding) -> Stream.of(finding);
            case Step.Verdict.Blocked(Finding finding) -> Stream.of(finding);
            case Step.Verdict.Done _, Step.Verdict.Proceed _ -> Stream.empty();
        });
        return Stream.concat(stops, remarks.stream()).toList();
    }

    public boolean writesSecrets() {
        return actions().stream()
                .anyMatch(action -> action instanceof Action.CreateSecret
                        || action instanceof Action.ChangeSecret
                        || (action instanceof Action.Repair repair && repair.object() instanceof Secret));
    }
}
