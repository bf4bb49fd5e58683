package dev.kvorum.operator.plan;

import dev.kvorum.operator.desired.Topology;
import dev.kvorum.operator.desired.Topology.Place;
import dev.kvorum.operator.node.BootstrapDocument.Node;
import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.spec.Pools;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides how far a scale-up goes while nodes that hold shards are absent. They keep their shards, and the ring change
 * does not wait for them. A new node of their zone is postponed if it does not serve, or would have to take its shards
 * from a node that is down. The first change thus ends, and a second one follows when the absent nodes are back.
 */
final class Growth {

    /** The feature level from which a move does not wait for the other replicas of its shard. */
    private static final int PASSING_LEVEL = 12;

    private final Observed seen;
    private final Roster roster;

    /** The nodes that hold shards and stay, but do not serve or are not heard by the authority's leader. */
    private final List<Node> absent;

    private final boolean goesOn;
    private final List<Place> postponed;

    Growth(Observed seen, Roster roster) {
        this.seen = seen;
        this.roster = roster;
        boolean isDue = seen.leader().isPresent()
                && !roster.areOwnersAsWanted()
                && roster.refusal().isEmpty();
        List<String> wanted = roster.wantedPods();
        this.absent = (isDue ? roster.owners().stream() : Stream.<Node>empty())
                .filter(node -> wanted.contains(node.name()) && (!serves(node.name()) || isDown(node)))
                .toList();
        this.goesOn =
                !absent.isEmpty() && roster.keepsOwners() && absent.stream().allMatch(this::canBePassed);
        this.postponed = goesOn ? findPostponed() : List.of();
    }

    private boolean canBePassed(Node node) {
        Optional<PodSeen> pod = seen.pod(node.name());
        boolean isUnfit = pod.flatMap(there -> there.answer().heard())
                .filter(report -> report.state() != NodeReport.State.READY)
                .isPresent();
        if (isUnfit || lacksData(node)) {
            return false;
        }
        // A node that only the operator or Kubernetes misses does its part in the moves, unless it is about to exit.
        return isDown(node)
                ? hasPassingLevel()
                : pod.filter(there -> !there.terminating() || there.isHostDown())
                        .isPresent();
    }

    private List<Place> findPostponed() {
        Set<String> owners = roster.owners().stream().map(Node::name).collect(Collectors.toSet());
        Set<String> troubled = zones(absent.stream());
        // With one copy in each zone, shards move only within zones. Otherwise any change takes some from every node.
        boolean movesWithinZones = Pools.zonesOf(seen, roster.wanted()) == ring().factor();
        Set<String> closed = zones(absent.stream().filter(node -> movesWithinZones && isDown(node)));
        return roster.wanted().places().stream()
                .filter(place -> !owners.contains(pod(place)))
                .filter(place ->
                        closed.contains(zone(place)) || (troubled.contains(zone(place)) && !serves(pod(place))))
                .toList();
    }

    /** The pods whose nodes are to hold the shards after the next ring change. */
    List<String> pods() {
        return roster.wanted().places().stream()
                .filter(place -> !postponed.contains(place))
                .map(this::pod)
                .toList();
    }

    /** The number of nodes of each pool after the next ring change. */
    Topology topology() {
        return Topology.ofPlaces(roster.wanted().places().stream().filter(place -> !postponed.contains(place)));
    }

    /** Whether the next ring change begins although the node in this pod does not serve. */
    boolean passes(String pod) {
        return goesOn && absent.stream().anyMatch(node -> node.name().equals(pod));
    }

    boolean hasAbsentNodeInZone(Place place) {
        return zones(absent.stream()).contains(zone(place));
    }

    boolean isPostponed(Place place) {
        return postponed.contains(place);
    }

    /** Whether all new nodes that have no shards yet are postponed, so that no ring change is due. */
    boolean rests() {
        return goesOn && pods().size() == roster.owners().size();
    }

    /**
     * How many nodes of this topology the autoscaler must make up for in other zones. None if most zones have absent
     * nodes, because each further order would then be postponed too.
     */
    int shortfall(Topology topology) {
        return 2 * zones(absent.stream()).size() < Pools.zonesOf(seen, topology)
                ? (int) postponed.stream().filter(topology::has).count()
                : 0;
    }

    /** Which new nodes are postponed, and for whom, as text for the status. */
    String postponement() {
        return "no shard moves to " + postponed.stream().map(this::pod).collect(Collectors.joining(", ")) + " "
                + until(absent);
    }

    /** Names the absent nodes for which all or part of a resize waits. */
    Optional<Finding> finding() {
        Optional<String> why = postponed.isEmpty() ? standstill() : Optional.of(postponement());
        return why.map(message -> new Finding(ConditionType.SCALING_LIMITED, Reason.NODE_DOWN, message));
    }

    private Optional<String> standstill() {
        List<Node> awaited = absent.stream()
                .filter(node -> !serves(node.name()) && (isDown(node) || lacksData(node)))
                .toList();
        if (goesOn || roster.isMoving() || awaited.isEmpty()) {
            return Optional.empty();
        }
        String rule = hasPassingLevel() || !roster.keepsOwners()
                ? ""
                : "below feature level " + PASSING_LEVEL + " a move needs every replica of its shard, so ";
        return Optional.of(rule + "no shard moves " + until(awaited));
    }

    private String until(List<Node> nodes) {
        List<String> pods = nodes.stream().map(Node::name).toList();
        String first = pods.getFirst();
        return "until " + String.join(", ", pods) + (pods.size() == 1 ? " is" : " are") + " back. Currently: "
                + (serves(first)
                        ? "the metadata leader (authority) cannot reach " + first
                        : Planner.trouble(seen, first))
                + new Remedies(seen, roster).ifStuck(pods);
    }

    private boolean hasPassingLevel() {
        return seen.reports().anyMatch(node -> node.featureLevel() >= PASSING_LEVEL);
    }

    private boolean serves(String pod) {
        return seen.pod(pod).filter(Roster::serves).isPresent();
    }

    private boolean isDown(Node node) {
        return seen.member(node.id()).filter(MemberReport::isHeard).isEmpty();
    }

    /** The authority refuses a change that names a lost node, and moves no shard that a node still has to rebuild. */
    private boolean lacksData(Node node) {
        return seen.member(node.id()).filter(MemberReport::isLost).isPresent()
                || ring().table().stream()
                        .anyMatch(row -> row.incomplete().contains(node.id())
                                && row.replicas().indexOf(node.id()) < ring().factor());
    }

    private RingReport ring() {
        return seen.ring().orElseThrow();
    }

    private Set<String> zones(Stream<Node> nodes) {
        return nodes.flatMap(node -> Pools.placeOf(seen, node).stream())
                .map(this::zone)
                .collect(Collectors.toSet());
    }

    private String zone(Place place) {
        return Pools.zoneOf(seen, place.zone());
    }

    private String pod(Place place) {
        return seen.cluster().pod(place.zone(), place.ordinal());
    }
}
