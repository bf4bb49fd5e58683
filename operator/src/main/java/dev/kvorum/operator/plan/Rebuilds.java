package dev.kvorum.operator.plan;

import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.health.Served;
import dev.kvorum.operator.plan.restore.LostVolumes;
import dev.kvorum.operator.plan.spec.Identity;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the nodes that must rebuild or merge before they serve. Such a node has lost its volume, or may have lost
 * unsynced writes when its host rebooted.
 */
record Rebuilds(Observed seen, DesiredState desired, Instant now) {

    private static final String NO_SOURCE = "; no responding node has data; bring the others back with their volumes";
    private static final String CAME_BACK_EMPTY = " came back with an empty volume: ";

    /**
     * The report for the condition Degraded on nodes that must rebuild or merge; empty if there are none. The message
     * has no progress figures, so the condition does not change during the copy.
     */
    Optional<Finding> finding() {
        List<PodSeen> pods = seen.pods().stream().filter(this::includes).toList();
        if (pods.isEmpty()) {
            return Optional.empty();
        }
        String who = pods.stream().map(this::words).collect(Collectors.joining("; "));
        return Optional.of(
                seen.reports().anyMatch(report -> report.clusterId() != null)
                        ? new Finding(
                                ConditionType.DEGRADED, Reason.REBUILDING, who + "; status.rebuilds shows the progress")
                        : new Finding(
                                ConditionType.DEGRADED,
                                Reason.NO_DATA_TO_COPY,
                                new LostVolumes(seen, desired.running().pods(seen.cluster()))
                                        .advice()
                                        .orElse(who + NO_SOURCE)));
    }

    /**
     * Whether every needed node is ready, rebuilding or merging. If so, the KVCluster's condition Degraded does not
     * report any node as down.
     */
    boolean explainAllMissing() {
        return desired.running().pods(seen.cluster()).stream()
                .filter(desired.roster()::isNeeded)
                .allMatch(name -> seen.pod(name)
                        .filter(pod -> pod.ready() || includes(pod))
                        .isPresent());
    }

    private boolean includes(PodSeen pod) {
        return desired.roster().isNeeded(pod.name()) && (lacksData(pod) || isTakingItsPlace(pod));
    }

    /** Whether the node is about to end, because it has learnt the id of the member whose place it takes. */
    static boolean isRenamed(PodSeen pod) {
        return pod.answer()
                .heard()
                .map(NodeReport::reason)
                .filter(reason -> reason.startsWith("becomes node "))
                .isPresent();
    }

    /**
     * Whether the node is in the one restart that follows its return on an empty volume. It then ends with exit code 1
     * and no last words, and starts with the member's id. A node that takes too long for that is reported as down.
     */
    private boolean isTakingItsPlace(PodSeen pod) {
        boolean isAway = pod.answer().heard().isEmpty()
                && !pod.terminating()
                && (!pod.isBroken() || pod.trouble().endsWith("exit code 1"));
        return isRenamed(pod)
                || (isAway
                        && saidEmptySince(pod)
                                .filter(since -> now.isBefore(since.plus(Findings.RESTART_PATIENCE)))
                                .isPresent());
    }

    /** Since when the status can have said that this node came back empty; empty if the last one did not say so. */
    private Optional<Instant> saidEmptySince(PodSeen pod) {
        return Optional.ofNullable(seen.status()).stream()
                .flatMap(status -> status.conditions().stream())
                .filter(said -> said.type().equals(ConditionType.DEGRADED.word())
                        && said.message().contains(pod.name() + CAME_BACK_EMPTY))
                .flatMap(said -> Stream.concat(
                        Stream.of(Instant.parse(said.lastTransitionTime())), Stream.ofNullable(pod.made())))
                .max(Comparator.naturalOrder());
    }

    private boolean lacksData(PodSeen pod) {
        return pod.answer()
                .heard()
                .filter(report -> switch (report.state()) {
                    case EMPTY -> hasLostItsVolume(report);
                    case RECOVERING -> true;
                    // The node has just finished copying its data, but its pod is not marked ready yet.
                    case READY -> !pod.ready() && Served.saidRebuilding(seen.status());
                    case STARTING, FENCED, DRAINING -> false;
                })
                .isPresent();
    }

    /**
     * Whether this empty node has lost its data: the cluster exists, and the node's id is unknown to it. An empty node
     * with a known id may be one of the first nodes, which has not got the bootstrap document yet.
     */
    private boolean hasLostItsVolume(NodeReport empty) {
        return desired.identity() instanceof Identity.Known
                && seen.reports().noneMatch(report -> report.nodes().contains(empty.id()))
                && seen.document()
                        .filter(document -> document.names(empty.id()))
                        .isEmpty();
    }

    private String words(PodSeen pod) {
        if (isTakingItsPlace(pod)) {
            return pod.name() + CAME_BACK_EMPTY + "it restarts once to take its former node ID";
        }
        boolean isEmpty = pod.answer().heard().filter(NodeReport::isEmpty).isPresent();
        return pod.name() + (isEmpty ? CAME_BACK_EMPTY : " ") + pod.trouble();
    }
}
