package dev.kvorum.operator.plan.spec;

import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.BootstrapDocument.Node;
import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.observe.Observed;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Takes over volumes whose data is older than this KVCluster, for example after the KVCluster was deleted and applied
 * again. It learns the cluster's layout from the running nodes, and checks that a quorum of the authority's voters
 * runs.
 */
public final class Adoption {

    private Adoption() {}

    /**
     * Reconstructs the bootstrap document from the reports of the running nodes. Empty until a node has reported the
     * cluster's members and shards.
     */
    public static Optional<BootstrapDocument> document(Observed seen) {
        Optional<NodeReport> accepted =
                seen.reports().filter(report -> report.clusterId() != null).findFirst();
        return seen.ring().flatMap(ring -> accepted.map(report -> Founding.rebuilt(seen.spec(), ring, report)));
    }

    /** If the authority lacks a quorum, a text for the status that names the missing voters; otherwise empty. */
    public static Optional<String> missingVoters(Observed seen) {
        return seen.ring().flatMap(ring -> missingVoters(seen, ring));
    }

    private static Optional<String> missingVoters(Observed seen, RingReport ring) {
        List<String> voters = voters(seen, ring);
        List<String> there = seen.reports()
                .filter(report -> report.clusterId() != null)
                .map(NodeReport::id)
                .toList();
        List<String> absent =
                voters.stream().filter(voter -> !there.contains(voter)).toList();
        int quorum = voters.size() / 2 + 1;
        if (voters.size() - absent.size() >= quorum) {
            return Optional.empty();
        }
        return Optional.of(
                "the volumes hold data of an existing cluster; waiting for " + quorum + " of its " + voters.size()
                        + " metadata voters. Missing: "
                        + ring.nodes().stream()
                                .filter(node -> absent.contains(node.id()))
                                .map(Node::name)
                                .collect(Collectors.joining(", ")));
    }

    private static List<String> voters(Observed seen, RingReport ring) {
        return seen.answers()
                .filter(answer -> ring.equals(answer.ring()))
                .map(answer -> answer.members().stream()
                        .filter(MemberReport::votes)
                        .map(MemberReport::id)
                        .toList())
                .filter(voters -> !voters.isEmpty())
                .findFirst()
                .orElseGet(() -> Founding.voters(ring.nodes()));
    }
}
