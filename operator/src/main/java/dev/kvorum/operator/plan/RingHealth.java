package dev.kvorum.operator.plan;

import dev.kvorum.operator.desired.Topology;
import dev.kvorum.operator.node.BootstrapDocument.Node;
import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.NodeAnswer;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.health.Links;
import dev.kvorum.operator.plan.health.Shards;
import dev.kvorum.operator.plan.spec.Identity;
import dev.kvorum.operator.plan.spec.Levels;
import dev.kvorum.operator.plan.step.Finding;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Health of the nodes and their shards, judged by the nodes' reports and by whether their pods are ready. */
public final class RingHealth {

    private final Observed seen;
    private final Topology running;

    private RingHealth(Observed seen, Topology running) {
        this.seen = seen;
        this.running = running;
    }

    public static RingHealth of(Observed seen, Topology running) {
        return new RingHealth(seen, running);
    }

    /** Whether the nodes have ever formed a cluster: a node, a volume claim or the status names a cluster id. */
    public boolean isFounded() {
        return switch (Identity.of(seen)) {
            case Identity.Fresh _ -> false;
            case Identity.Known _, Identity.Mixture _ -> true;
        };
    }

    /** Whether every shard has enough ready replicas, which replicate with each other, to read and to write. */
    public boolean isServing() {
        Levels levels = Levels.of(seen);
        return seen.ring()
                .map(ring -> Shards.of(seen, ring))
                .filter(shards -> shards.withFewerThan(levels.read()) == 0)
                .filter(shards -> shards.withRoom().withFewerThan(levels.write()) == 0)
                .isPresent();
    }

    /** Whether pods are ready, but none tells the operator its ring, as while a new admin token is on its way. */
    public boolean isUnknown() {
        return isFounded()
                && seen.ring().isEmpty()
                && seen.pods().stream().anyMatch(pod -> pod.ready() && pod.answer() instanceof NodeAnswer.Silent);
    }

    /** Which nodes keep a shard from serving and why, as text for the status. */
    public String whyNotServing() {
        Stream<String> full = seen.pods().stream().filter(Shards::isFull).map(pod -> pod.name() + " has a full disk");
        String why = Stream.concat(notServing().or(this::notConfirmed).stream(), full)
                .collect(Collectors.joining("; "));
        return why.isEmpty() ? "no node has reported its ring" : why;
    }

    /** Which nodes do not serve and why, as text for the status; empty if all serve. */
    public Optional<String> notServing() {
        String troubles = Planner.troubles(seen, running.pods(seen.cluster()));
        return troubles.isEmpty() ? Optional.empty() : Optional.of(troubles);
    }

    /**
     * Text for the KVCluster's status if some node does not answer, is not ready, does not see a peer alive or
     * replicate with it, or disagrees about which nodes hold the shards. Empty if none of this is the case.
     */
    public Optional<String> notConfirmed() {
        Set<String> pods = Set.copyOf(running.pods(seen.cluster()));
        String doubts = seen.pods().stream()
                .filter(pod -> pods.contains(pod.name()))
                .flatMap(pod -> switch (pod.answer()) {
                    case NodeAnswer.NotAsked _ -> Optional.of(pod.name() + " has not been polled yet").stream();
                    case NodeAnswer.Silent(String why) -> Optional.of(pod.name() + " " + why).stream();
                    case NodeAnswer.Answered answered ->
                        unconfirmed(answered).map(doubt -> pod.name() + " " + doubt).stream();
                })
                .collect(Collectors.joining("; "));
        if (!doubts.isEmpty()) {
            return Optional.of(doubts);
        }
        return agrees() ? Links.finding(seen).map(Finding::message) : Optional.of(differences());
    }

    /** Whether all nodes serve, apart from those that are joining or leaving. */
    public boolean doNeededNodesServe() {
        return Planner.troubles(
                        seen,
                        running.pods(seen.cluster()).stream()
                                .filter(new Roster(seen)::isNeeded)
                                .toList())
                .isEmpty();
    }

    /** Whether some node does not answer the operator. The other nodes may still see it alive. */
    public boolean isSilent() {
        return seen.pods().stream()
                .anyMatch(pod -> pod.answer() instanceof NodeAnswer.Silent
                        && running.pods(seen.cluster()).contains(pod.name()));
    }

    /** Whether all answering nodes have the same ring. Nodes without a ring are ignored. */
    public boolean agrees() {
        return reports()
                        .filter(report -> report.ringHash() != null)
                        .map(report -> report.epoch() + " " + report.ringHash())
                        .distinct()
                        .count()
                <= 1;
    }

    /** Text for the KVCluster's status that lists each node with the epoch and hash of its ring. */
    public String differences() {
        return reports()
                .filter(report -> report.ringHash() != null)
                .map(report -> report.name() + " holds epoch " + report.epoch() + " " + report.ringHash())
                .collect(Collectors.joining("; "));
    }

    private Optional<String> unconfirmed(NodeAnswer.Answered answered) {
        NodeReport report = answered.report();
        if (report.state() != NodeReport.State.READY) {
            return Optional.of("is not ready");
        }
        Set<String> alive = answered.members().stream()
                .filter(MemberReport::isAlive)
                .map(MemberReport::id)
                .collect(Collectors.toSet());
        List<String> missing = seen.ring().stream()
                .flatMap(ring -> ring.nodes().stream())
                .map(Node::id)
                .filter(id -> !alive.contains(id))
                .toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("does not see " + missing.size() + " of its peers alive");
    }

    /**
     * The reports of the nodes that are meant to run. Retired nodes are left out, because they report an outdated ring
     * until their pods are gone.
     */
    private Stream<NodeReport> reports() {
        return seen.pods().stream()
                .filter(pod -> running.has(pod.place()))
                .flatMap(pod -> pod.answer().heard().stream());
    }
}
