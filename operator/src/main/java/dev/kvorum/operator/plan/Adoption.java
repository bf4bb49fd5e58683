package dev.kvorum.operator.plan;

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
 * Continues with data that is older than this KVCluster, for example after the KVCluster was deleted and applied again.
 * Finds out which ring the nodes hold, and whether enough voters of the authority (the cluster's Raft group) run for a
 * quorum.
 */
final class Adoption {

    private Adoption() {}

    /**
     * The bootstrap document that the running nodes accepted, rebuilt from their reports; empty while none reports a
     * ring.
     */
    static Optional<BootstrapDocument> document(Observed seen) {
        Optional<NodeReport> accepted =
                seen.reports().filter(report -> report.clusterId() != null).findFirst();
        return seen.ring().flatMap(ring -> accepted.map(report -> Founding.rebuilt(seen.spec(), ring, report)));
    }

    /** Which voters of the authority are missing for a quorum, as text for the status; empty if there is a quorum. */
    static Optional<String> missingVoters(Observed seen) {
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
        return Optional.of("the volumes hold data; waits for " + quorum + " of its " + voters.size()
                + " voters before it goes on. Missing: "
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
