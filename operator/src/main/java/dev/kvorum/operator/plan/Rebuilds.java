package dev.kvorum.operator.plan;

import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the nodes that must copy their data from other replicas before they serve. Such a node has lost its volume, or
 * may have lost unsynced writes when its host rebooted.
 */
record Rebuilds(Observed seen, Design design) {

    /**
     * The report for the condition Degraded on nodes that must copy their data from other replicas; empty if there are
     * none. The message has no progress figures, so the condition does not change during the copy.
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
                                who + "; no node that answers has data; bring the others back with their volumes"));
    }

    /**
     * Whether every needed node is either ready or busy copying its data from other replicas. If so, the KVCluster's
     * condition Degraded does not report any node as down.
     */
    boolean explainAllMissing() {
        return design.running().pods(seen.cluster()).stream()
                .filter(design.roster()::isNeeded)
                .allMatch(name -> seen.pod(name)
                        .filter(pod -> pod.ready() || includes(pod))
                        .isPresent());
    }

    private boolean includes(PodSeen pod) {
        return design.roster().isNeeded(pod.name())
                && pod.answer()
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
        return design.identity() instanceof Identity.Known
                && seen.reports().noneMatch(report -> report.nodes().contains(empty.id()))
                && seen.document()
                        .filter(document -> document.names(empty.id()))
                        .isEmpty();
    }

    private String words(PodSeen pod) {
        boolean isEmpty = pod.answer().heard().filter(NodeReport::isEmpty).isPresent();
        return pod.name() + (isEmpty ? " came back with an empty volume: " : " ") + pod.trouble();
    }
}
