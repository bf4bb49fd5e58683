package dev.kvorum.operator.plan;

import dev.kvorum.crds.spec.Rebalance;
import dev.kvorum.operator.node.BootstrapDocument.Node;
import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.RingOrder;
import dev.kvorum.operator.node.TransitionReport;
import dev.kvorum.operator.observe.Advice;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.step.Action;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.PodRef;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.step.Step;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the next step that takes a cluster towards the wanted nodes and number of shards. The order is: new nodes join,
 * shards move, emptied nodes leave, and shards are split. The step is derived from the observed state alone, so a
 * restart of the operator or a changed spec needs no special case.
 */
record Scaling(Observed seen, Roster roster, Growth growth) {
    private static final int LEAST_TO_SPLIT = 8;

    // The lowest rate for moving shards that the cluster accepts, in bytes per second. The CRD allows a wider range, so
    // the spec's rate is clamped.
    private static final BigDecimal SLOWEST = BigDecimal.valueOf(64L << 10);
    private static final BigDecimal FASTEST = BigDecimal.valueOf(100L << 30);

    /** One step of resizing a cluster: the actions to take now, and what the KVCluster's status says meanwhile. */
    private record Turn(List<Action> actions, Finding finding) {
        static Turn of(Reason reason, String message, List<Action> actions) {
            return new Turn(actions, new Finding(ConditionType.PROGRESSING, reason, message));
        }

        static Turn refused(Finding why) {
            return new Turn(List.of(), why);
        }
    }

    Scaling(Observed seen, Roster roster) {
        this(seen, roster, new Growth(seen, roster));
    }

    /**
     * Plans the next actions of a resize, and updates the rate limit for moving shards. This step never blocks the
     * later steps of the pass, because a stuck resize may need one of them, such as a restart of nodes.
     */
    static Step step(Observed seen, DesiredState desired, Instant now) {
        var scaling = new Scaling(seen, desired.roster());
        var actions = new ArrayList<Action>();
        if (scaling.mayOrder()) {
            scaling.throttle().ifPresent(actions::add);
            actions.addAll(desired.roster().leavers().giveUp());
            scaling.turn().ifPresent(turn -> actions.addAll(turn.actions()));
            actions.removeIf(action -> scaling.retiresTooSoon(action, now));
        }
        return Step.proceed("change the ring", actions);
    }

    /**
     * What the KVCluster's status says about a resize or a split of shards that is under way or held up. Empty if the
     * cluster has the wanted nodes and shards, and no shard moves.
     */
    List<Finding> findings() {
        return Stream.concat(turn().stream(), moving().stream())
                .map(Turn::finding)
                .distinct()
                .toList();
    }

    /**
     * The request that begins a ring change to the wanted nodes. Empty if none is needed, or if it cannot be sent yet,
     * for example because a new node does not serve.
     */
    Optional<RingOrder.Change> dueChange() {
        if (!mayOrder()
                || !needsChange()
                || roster.refusal().isPresent()
                || !awaited().isEmpty()) {
            return Optional.empty();
        }
        List<RingOrder.Share> shares = growth.pods().stream()
                .map(pod -> roster.member(pod).orElseThrow())
                .map(node -> new RingOrder.Share(node.id(), roster.wantedWeight(node)))
                .toList();
        return seen.transitions().map(report -> new RingOrder.Change(shares, report.changeId()));
    }

    private boolean needsChange() {
        return !roster.areOwnersAsWanted() && !growth.rests();
    }

    private boolean mayOrder() {
        return seen.leader().isPresent()
                && AuthoritySteps.door(seen).isPresent()
                && seen.transitions().isPresent();
    }

    private Optional<Turn> turn() {
        if (seen.ring().isEmpty()) {
            return Optional.empty();
        }
        return roster.refusal()
                .map(Turn::refused)
                .or(this::joining)
                .or(this::beginning)
                .or(this::moving)
                .or(this::leaving)
                .or(this::postponing)
                .or(this::splitting);
    }

    /**
     * The pods whose nodes must still join the cluster or become ready before a ring change begins. If shards are
     * already moving, nodes that hold or receive shards are left out. One of them may be down, and the user may have
     * changed the cluster's size for that very reason.
     */
    private List<String> awaited() {
        return growth.pods().stream()
                .filter(pod -> !(roster.isMoving() && roster.isNeeded(pod)) && !growth.passes(pod))
                .filter(pod -> roster.member(pod).isEmpty()
                        || seen.pod(pod).filter(Roster::serves).isEmpty())
                .toList();
    }

    private Optional<Turn> joining() {
        List<String> awaited = awaited();
        if (!needsChange() || awaited.isEmpty()) {
            return Optional.empty();
        }
        // A node that was leaving and is wanted again stays unready until it restarts, so delete its pod.
        List<Action> restarts = seen.pods().stream()
                .filter(pod -> awaited.contains(pod.name()) && roster.isOnItsWayOut(pod))
                .<Action>map(pod -> new Action.Remove(
                        PodRef.of(seen.cluster(), pod),
                        Reason.PODS_REPLACED,
                        "it was being removed, but is needed again"))
                .toList();
        String who = awaited.stream().map(pod -> Planner.trouble(seen, pod)).collect(Collectors.joining("; "));
        return Optional.of(Turn.of(
                Reason.NODES_JOINING,
                "shards move when all of " + growth.topology() + " are ready. Currently: " + who
                        + new Remedies(seen, roster).ifStuck(awaited),
                restarts));
    }

    private Optional<Turn> beginning() {
        if (!needsChange()) {
            return Optional.empty();
        }
        Advice.Estimate estimate = seen.advice()
                .estimate()
                .orElseGet(() -> new Advice.Estimate.Missing(new Holdups(seen, roster).ofLeader()));
        return Optional.of(
                switch (estimate) {
                    case Advice.Estimate.Missing(String why) ->
                        Turn.of(
                                Reason.SHARDS_MOVING,
                                "waiting for a rebalancing plan for " + growth.topology() + ": " + why,
                                List.of());
                    case Advice.Estimate.Made made ->
                        begin(new Proposal(seen, roster, dueChange().orElseThrow(), made));
                });
    }

    private Turn begin(Proposal proposal) {
        return proposal.objection()
                .map(Turn::refused)
                .orElseGet(() -> Turn.of(
                        Reason.SHARDS_MOVING,
                        proposal.summary(),
                        List.of(new Action.Order(proposal.change(), proposal.summary()))));
    }

    private Optional<Turn> moving() {
        return seen.transitions()
                .map(TransitionReport::change)
                .map(change -> Turn.of(
                        Reason.SHARDS_MOVING,
                        "ring change " + change.id() + " makes " + change.moves() + " moves to "
                                + roster.topology(roster.owners()) + "; "
                                + new Holdups(seen, roster)
                                        .ofMoves()
                                        .orElse((change.yieldsToClients()
                                                        ? "the moves are slowed down in favor of clients, and "
                                                        : "")
                                                + "status.ring shows what is left"),
                        List.of()));
    }

    private Optional<Turn> postponing() {
        return growth.rests()
                ? Optional.of(Turn.of(Reason.NODES_JOINING, growth.postponement(), List.of()))
                : Optional.empty();
    }

    /**
     * Retires the members that are no longer wanted, after their shards have moved away. A retired node refuses
     * clients. So each is first drained, and retired only when Services no longer route to it.
     */
    private Optional<Turn> leaving() {
        List<Node> leavers = unwantedMembers();
        if (leavers.isEmpty()) {
            return Optional.empty();
        }
        List<PodSeen> pods =
                leavers.stream().flatMap(node -> seen.pod(node.name()).stream()).toList();
        var actions = new ArrayList<Action>();
        pods.stream()
                .filter(pod -> Roster.is(pod, NodeReport.State.READY))
                .forEach(pod -> actions.add(new Action.Drain(pod.name(), Objects.requireNonNull(pod.address()))));
        if (actions.isEmpty() && pods.stream().noneMatch(PodSeen::ready)) {
            leavers.forEach(node -> actions.add(new Action.Order(new RingOrder.Retire(node.id()), node.name())));
        }
        String who = leavers.stream().map(this::leaver).collect(Collectors.joining(", "));
        return Optional.of(
                Turn.of(Reason.NODES_LEAVING, "removing nodes that hold no shards: " + who + leaderless(), actions));
    }

    private List<Node> unwantedMembers() {
        List<String> wanted = roster.wantedPods();
        return roster.members().stream()
                .filter(node -> !wanted.contains(node.name()))
                .toList();
    }

    /** Services learn only after a while that a pod has become unready. All leavers wait for the last of them. */
    private boolean retiresTooSoon(Action action, Instant now) {
        return action instanceof Action.Order(RingOrder.Retire _, String _)
                && unwantedMembers().stream()
                        .flatMap(node -> seen.pod(node.name()).stream())
                        .anyMatch(pod -> pod.getsClients(now));
    }

    /** The name of a member without shards, and what its retirement waits for. */
    private String leaver(Node node) {
        Optional<PodSeen> ready = seen.pod(node.name()).filter(PodSeen::ready);
        if (ready.isPresent() && ready.get().answer().heard().isEmpty()) {
            return node.name() + " (cannot be drained: " + ready.get().trouble() + "; delete its pod if this persists)";
        }
        if (ready.isPresent()) {
            return node.name() + " (waiting for its pod to become unready)";
        }
        return seen.member(node.id()).filter(MemberReport::votes).isPresent()
                ? node.name() + " (handing over its metadata vote, which needs more than half of the new voters)"
                : node.name();
    }

    private String leaderless() {
        return mayOrder() ? "" : "; " + new Holdups(seen, roster).ofLeader();
    }

    private Optional<Turn> splitting() {
        int shards = seen.ring().orElseThrow().shards();
        if (shards == seen.spec().shards()) {
            return Optional.empty();
        }
        String change = "shards (" + shards + " → " + seen.spec().shards() + ")";
        if (shards > seen.spec().shards() || shards < LEAST_TO_SPLIT || roster.hasOldNodes()) {
            String why = roster.hasOldNodes()
                    ? "some nodes are too old to split shards; update spec.image"
                    : "splitting needs at least 8 shards, and shards cannot be merged; create a new cluster instead";
            // The API server lets nobody lower spec.shards again, so a split that can never happen must not end Ready.
            Reason reason = shards < Math.min(LEAST_TO_SPLIT, seen.spec().shards())
                    ? Reason.TOO_FEW_SHARDS
                    : Reason.RING_CHANGE_UNAVAILABLE;
            return Optional.of(Turn.refused(
                    new Finding(ConditionType.SCALING_LIMITED, reason, change + " cannot change: " + why)));
        }
        var split = new Action.Order(new RingOrder.Split(2 * shards), shards + " shards into " + 2 * shards);
        return Optional.of(
                Turn.of(Reason.SHARDS_SPLITTING, change + " are being split" + leaderless(), List.of(split)));
    }

    private Optional<Action> throttle() {
        Rebalance asked = seen.spec().rebalance();
        String rate = String.valueOf(asked.bytesPerSecondPerNode().getValue());
        var wanted = new RingOrder.Throttle(
                asked.maxConcurrentMovesPerNode(),
                Quantity.getAmountInBytes(new Quantity(rate))
                        .max(SLOWEST)
                        .min(FASTEST)
                        .longValue());
        return seen.transitions()
                .filter(report -> !report.settings().equals(wanted) && !roster.hasOldNodes())
                .map(report -> new Action.Order(
                        wanted,
                        "rebalance: " + wanted.maxConcurrentMovesPerNode() + " moves at once, "
                                + wanted.bytesPerSecondPerNode() + " bytes per second"));
    }
}
