package dev.kvorum.operator.plan;

import dev.kvorum.operator.desired.Topology;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.RingOrder;
import dev.kvorum.operator.observe.Machines;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.observe.Situation;
import dev.kvorum.operator.plan.keys.KeysPlan;
import dev.kvorum.operator.plan.reach.Reach;
import dev.kvorum.operator.plan.replace.Replacement;
import dev.kvorum.operator.plan.restore.LostVolumes;
import dev.kvorum.operator.plan.restore.Restoring;
import dev.kvorum.operator.plan.sleep.Sleep;
import dev.kvorum.operator.plan.spec.Adoption;
import dev.kvorum.operator.plan.spec.FirstUser;
import dev.kvorum.operator.plan.spec.FollowedSpec;
import dev.kvorum.operator.plan.spec.Identity;
import dev.kvorum.operator.plan.step.Action;
import dev.kvorum.operator.plan.step.Plan;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.step.Step;
import dev.kvorum.operator.plan.store.PointWait;
import dev.kvorum.operator.plan.volumes.Remake;
import dev.kvorum.operator.plan.volumes.VolumeGrowth;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans one pass: the steps from the observed state to the desired one. */
public final class Planner {

    /**
     * The only step while the KVCluster is paused. It replaces disruption budgets that allow no eviction, which would
     * otherwise block every drain of a host until the pause ends.
     */
    private static final List<BiFunction<Observed, DesiredState, Step>> WHILE_PAUSED = List.of(Planner::freeHosts);

    /** Time until the next pass while pods are missing or nodes are being restarted. */
    private static final Duration PODS_PATIENCE = Duration.ofSeconds(5);

    /**
     * Time until the next pass while a resize or a split of shards is under way or held up. It may be waiting for an
     * approval or for free disk space, and neither triggers a pass by itself.
     */
    private static final Duration RING_PATIENCE = Duration.ofSeconds(5);

    private final Site site;

    public Planner(Site site) {
        this.site = site;
    }

    /** The steps of a plan, in order. If a step waits or is blocked, the later ones do not run. */
    private static List<BiFunction<Observed, DesiredState, Step>> steps(
            Observed observed, KeysPlan keys, Replacement replacement, Instant now) {
        List<BiFunction<Observed, DesiredState, Step>> steps = new ArrayList<>(List.of(
                AuthoritySteps::check,
                Planner::compareVolumes,
                (seen, _) -> Reach.withdraw(seen),
                (_, _) -> keys.step(),
                (seen, desired) -> new VolumeGrowth(seen, desired.running()).grow(now),
                (seen, desired) -> new VolumeGrowth(seen, desired.running()).removeOversized(),
                Planner::makeObjects,
                Planner::removeObjects));
        boolean sleeps = Sleep.isOn(observed) || Sleep.isImminent(observed);
        steps.addAll(sleeps ? List.of(VolumeClaims::mark) : whileAwake(replacement, now));
        return steps;
    }

    private static List<BiFunction<Observed, DesiredState, Step>> whileAwake(Replacement replacement, Instant now) {
        return List.of(
                Restarts::replaceStuckPods,
                (seen, desired) -> desired.restoring(seen, Restoring::orders),
                (seen, desired) -> desired.restoring(seen, Restoring::holdup),
                Planner::found,
                Planner::invite,
                VolumeClaims::mark,
                AuthoritySteps::open,
                (_, _) -> replacement.step(),
                (seen, _) -> FirstUser.step(seen),
                AuthoritySteps::declareBuckets,
                AuthoritySteps::deleteBuckets,
                LiveSettings::change,
                (seen, desired) -> Scaling.step(seen, desired, now),
                Leavers::removePods,
                VolumeClaims::release,
                (_, _) -> replacement.beforeRestarts(),
                (seen, desired) -> new VolumeGrowth(seen, desired.running())
                        .remount(now)
                        .orElseGet(() -> Restarts.restartNodes(seen, desired)),
                Planner::awaitNodes,
                AuthoritySteps::moveHome);
    }

    public Draft draft(Observed seen) {
        return new Draft(seen, site);
    }

    /**
     * The ring change that could start now, if any. It is needed before planning, so that the nodes can be asked what
     * it would cost.
     */
    public Optional<RingOrder.Change> dueChange(Observed seen) {
        FollowedSpec followed = FollowedSpec.of(seen);
        return followed.isHopeless() || Sleep.isOn(followed.seen())
                ? Optional.empty()
                : new Scaling(followed.seen(), new Roster(followed.seen())).dueChange();
    }

    /**
     * The cluster's size, settings and background work, for the autoscaler to use until the next pass. Empty if the
     * autoscaler is not to run.
     */
    public Optional<Situation> situation(Observed seen, Plan plan, Instant now) {
        FollowedSpec followed = FollowedSpec.of(seen);
        if (followed.isHopeless() || Sleep.isOn(followed.seen())) {
            return Optional.empty();
        }
        boolean makesRoom = new VolumeGrowth(followed.seen(), plan.running()).makesRoom(now);
        return Sizing.situation(followed.seen(), plan.findings())
                .map(present -> makesRoom ? present.whileVolumesGrow() : present);
    }

    public Plan plan(Draft draft, Machines machines, Instant now) {
        return draft.desired()
                .map(desired -> plan(draft.followed(), desired, machines, now))
                .orElseGet(() -> refusal(draft.followed()));
    }

    private Plan plan(FollowedSpec followed, DesiredState desired, Machines machines, Instant now) {
        Observed seen = followed.seen();
        KeysPlan keys = KeysPlan.of(seen, desired.running().pods(seen.cluster()), site.lifetimes(), now);
        var replacement = Replacement.of(seen, machines, desired.roster().leavers()::isLeaving, now);
        var pointWait = new PointWait(seen);
        if (Sleep.isImminent(seen)) {
            pointWait.beforeSleep();
        }
        var steps = new ArrayList<Step>();
        for (var step : seen.spec().paused() ? WHILE_PAUSED : steps(seen, keys, replacement, now)) {
            steps.addAll(pointWait.delay(step.apply(seen, desired)));
            if (stops(steps.getLast())) {
                break;
            }
        }
        return new Plan(
                steps,
                Stream.concat(Findings.of(followed, desired, replacement, now).stream(), Stream.of(keys.finding()))
                        .toList(),
                Sleep.running(seen, desired.running()),
                accepted(seen),
                Stream.of(lookAgain(seen, desired), keys.lookAgain(), replacement.lookAgain(), pointWait.lookAgain())
                        .flatMap(Optional::stream)
                        .min(Comparator.naturalOrder()),
                pointWait.note());
    }

    /**
     * Time until the next pass, unless an event triggers one earlier; empty if the periodic one is enough. Some states
     * must be checked on a timer, such as a pod that stays unscheduled or a StatefulSet that cannot create its pods.
     */
    private static Optional<Duration> lookAgain(Observed seen, DesiredState desired) {
        if (Sleep.isOn(seen)) {
            return Optional.empty();
        }
        boolean lacksPods = desired.running().pods(seen.cluster()).stream()
                .anyMatch(pod -> seen.pod(pod).isEmpty());
        if (lacksPods) {
            return Optional.of(PODS_PATIENCE);
        }
        if (new Scaling(seen, desired.roster())
                .findings().stream().anyMatch(finding -> finding.reason() != Reason.TOO_FEW_SHARDS)) {
            return Optional.of(RING_PATIENCE);
        }
        if (!Findings.unscheduled(seen).isEmpty()) {
            return Optional.of(Findings.SCHEDULING_PATIENCE);
        }
        // In a rolling restart, try again soon: the disruption budget may have refused an eviction.
        return Restarts.progress(seen, desired).map(rolling -> PODS_PATIENCE);
    }

    private static boolean stops(Step step) {
        return switch (step.verdict()) {
            case Step.Verdict.Done _, Step.Verdict.Proceed _ -> false;
            case Step.Verdict.Wait _, Step.Verdict.Blocked _ -> true;
        };
    }

    /** The plan for an invalid spec when no earlier, valid spec is known: change nothing. */
    private static Plan refusal(FollowedSpec followed) {
        Step refused = Step.blocked("check the spec", Reason.INVALID_SPEC, String.join("; ", followed.broken()));
        return new Plan(
                List.of(refused),
                Findings.paused(followed.seen()),
                new Topology(List.of()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private static Step compareVolumes(Observed seen, DesiredState desired) {
        return switch (desired.identity()) {
            case Identity.Fresh _, Identity.Known _ -> Step.done("compare volumes");
            case Identity.Mixture mixture ->
                Step.blocked(
                        "compare volumes",
                        Reason.FOREIGN_VOLUMES,
                        "the volumes hold data of different clusters, so the operator changes nothing: "
                                + mixture
                                + "; delete the PVCs that do not belong here, or the KVCluster");
        };
    }

    private static Step makeObjects(Observed seen, DesiredState desired) {
        var actions = new ArrayList<Action>();
        boolean mayMakePods = !wouldUseForeign(seen, desired);
        for (HasMetadata wanted : desired.objects()) {
            if (wanted instanceof StatefulSet && !mayMakePods) {
                continue;
            }
            Optional<HasMetadata> live = seen.object(wanted);
            if (live.isEmpty()) {
                // The step before creates the Secrets, with their content.
                if (!(wanted instanceof Secret)) {
                    actions.add(new Action.Create(wanted));
                }
            } else if (seen.cluster().owns(live.get())
                    && live.get().getMetadata().getDeletionTimestamp() == null) {
                actions.addAll(Remake.actions(seen, wanted, live.get()).orElseGet(() -> repair(wanted, live.get())));
            }
        }
        return Step.proceed("make objects", actions);
    }

    private static List<Action> repair(HasMetadata wanted, HasMetadata live) {
        return Drift.between(wanted, live).stream()
                .<Action>map(
                        path -> new Action.Repair(wanted, live.getMetadata().getUid(), path))
                .toList();
    }

    /**
     * Whether the Secret, ConfigMap or ServiceAccount that pods name belongs to somebody else. Whoever may create a
     * KVCluster chooses its image, and could read or use that object from the pods.
     */
    static boolean wouldUseForeign(Observed seen, DesiredState desired) {
        return desired.objects().stream()
                .filter(wanted ->
                        wanted instanceof Secret || wanted instanceof ConfigMap || wanted instanceof ServiceAccount)
                .flatMap(wanted -> seen.object(wanted).stream())
                .anyMatch(live -> !seen.cluster().owns(live));
    }

    /**
     * Replaces disruption budgets that use {@code maxUnavailable}. Earlier versions of the operator created such
     * budgets and set them to 0 while a node was down, which blocks every drain of a host.
     */
    private static Step freeHosts(Observed seen, DesiredState desired) {
        return Step.proceed(
                "free hosts",
                desired.objects().stream()
                        .filter(PodDisruptionBudget.class::isInstance)
                        .flatMap(wanted -> seen
                                .object(wanted)
                                .filter(live -> seen.cluster().owns(live)
                                        && ((PodDisruptionBudget) live)
                                                        .getSpec()
                                                        .getMaxUnavailable()
                                                != null)
                                .map(live -> new Action.Repair(
                                        wanted, live.getMetadata().getUid(), "spec.maxUnavailable"))
                                .stream())
                        .toList());
    }

    /**
     * Deletes objects that are no longer wanted. This happens to the disruption budget when only one node is left. It
     * also happens to the StatefulSet of a zone that was removed from the spec, once its nodes have left the cluster.
     */
    private static Step removeObjects(Observed seen, DesiredState desired) {
        List<HasMetadata> wanted = desired.objects();
        return Step.proceed(
                "remove objects",
                seen.objects().stream()
                        .filter(object -> object instanceof PodDisruptionBudget || object instanceof StatefulSet)
                        .filter(object -> seen.cluster().owns(object)
                                && object.getMetadata().getDeletionTimestamp() == null
                                && wanted.stream().noneMatch(other -> Observed.isSame(other, object)))
                        .map(object -> new Action.Remove(object, Reason.REMOVED, "the spec no longer asks for it"))
                        .toList());
    }

    private static Step found(Observed seen, DesiredState desired) {
        return switch (desired.identity()) {
            case Identity.Fresh _ -> refuseOldNodes(seen).orElseGet(() -> foundNew(seen, desired));
            case Identity.Known _ -> completeFounding(seen, desired);
            case Identity.Mixture _ -> throw new IllegalStateException("a mixture is stopped before");
        };
    }

    private static Optional<Step> refuseOldNodes(Observed seen) {
        return seen.pods().stream()
                .filter(pod -> KeysPlan.isTooOld(seen, pod))
                .findFirst()
                .map(pod -> Step.blocked(
                        "found the ring",
                        Reason.NODES_TOO_OLD,
                        pod.name() + " is too old for TLS and users, and would accept any client; update spec.image"));
    }

    private static Step foundNew(Observed seen, DesiredState desired) {
        List<String> silent = desired.running().pods(seen.cluster()).stream()
                .filter(pod -> seen.pod(pod)
                        .flatMap(there -> there.answer().heard())
                        .filter(NodeReport::isEmpty)
                        .isEmpty())
                .map(pod -> trouble(seen, pod))
                .toList();
        if (!silent.isEmpty() || desired.document().isEmpty()) {
            return Step.waiting(
                    "found the ring",
                    Reason.NODES_STARTING,
                    "waiting for all initial nodes to respond before bootstrapping. Currently: "
                            + String.join("; ", silent));
        }
        BootstrapDocument document = desired.document().get();
        if (!seen.document().equals(desired.document())) {
            return Step.waiting(
                    "found the ring", Reason.FOUNDING, "saving the bootstrap document before sending it to the nodes");
        }
        return Step.proceed("found the ring", sendTo(seen, desired, document));
    }

    /**
     * Finishes creating a cluster whose id some node, volume claim or the status already names. The operator may have
     * crashed while it sent the bootstrap document to the first nodes, so those that are still empty get it now.
     */
    private static Step completeFounding(Observed seen, DesiredState desired) {
        Optional<BootstrapDocument> document = desired.document().or(() -> Adoption.document(seen));
        if (document.isEmpty()) {
            return Step.waiting(
                    "found the ring",
                    Reason.NODES_STARTING,
                    new LostVolumes(seen, desired.running().pods(seen.cluster()))
                                    .advice()
                                    .orElse("the volumes hold data; waiting for the nodes to report their ring")
                            + now(troubles(seen, desired)));
        }
        Optional<String> missing = desired.document().isPresent() ? Optional.empty() : Adoption.missingVoters(seen);
        if (missing.isPresent()) {
            return Step.waiting("found the ring", Reason.VOTERS_MISSING, missing.get());
        }
        return Step.proceed("found the ring", sendTo(seen, desired, document.get()));
    }

    /**
     * Actions that send the bootstrap document to the empty nodes whose ids it names.
     *
     * <p>A node that has lost its volume has a new id, and normally rejoins with an invitation from a member. If the
     * members are too old to issue one, the node gets the document instead, provided that this names its pod. The
     * authority then decides whether the node may take its former place.
     */
    private static List<Action> sendTo(Observed seen, DesiredState desired, BootstrapDocument document) {
        boolean isOld = desired.roster().hasOldNodes();
        return seen.pods().stream()
                .filter(pod -> pod.address() != null
                        && pod.answer()
                                .heard()
                                .filter(report -> report.isEmpty()
                                        && (isFounder(desired, report) || (isOld && document.hasPlaceFor(pod.name()))))
                                .isPresent())
                .<Action>map(pod -> new Action.Found(pod.name(), Objects.requireNonNull(pod.address()), document))
                .toList();
    }

    /**
     * Makes empty nodes join the running cluster. These are new nodes of a scale-up, and former members that have lost
     * their volume.
     */
    private static Step invite(Observed seen, DesiredState desired) {
        Roster roster = desired.roster();
        Optional<String> member = roster.inviter().map(PodSeen::address);
        if (member.isEmpty() || roster.hasOldNodes()) {
            return Step.done("invite nodes");
        }
        return Step.proceed(
                "invite nodes",
                seen.pods().stream()
                        .filter(pod -> pod.answer()
                                .heard()
                                .filter(node -> node.isEmpty() && !isFounder(desired, node))
                                .isPresent())
                        .filter(roster::welcomes)
                        .map(pod -> new Action.Join(pod.name(), Objects.requireNonNull(pod.address()), member.get()))
                        .toList());
    }

    private static boolean isFounder(DesiredState desired, NodeReport report) {
        return desired.document()
                .filter(document -> document.names(report.id()))
                .isPresent();
    }

    private static Step awaitNodes(Observed seen, DesiredState desired) {
        String troubles = troubles(seen, desired);
        if (troubles.isEmpty()) {
            return Step.done("await nodes");
        }
        String why = troubles
                + new Remedies(seen, desired.roster()).ifStuck(desired.running().pods(seen.cluster()));
        return Restarts.progress(seen, desired)
                .map(progress -> Step.waiting("await nodes", Reason.ROLLING, progress + ". Currently: " + why))
                .orElseGet(() -> Step.waiting("await nodes", Reason.NODES_STARTING, "waiting for nodes: " + why));
    }

    static String now(String troubles) {
        return troubles.isEmpty() ? "" : ". Currently: " + troubles;
    }

    /**
     * Text for the KVCluster's status on which nodes do not serve, and why. Only nodes that hold shards or are about to
     * get some are considered.
     */
    static String troubles(Observed seen, DesiredState desired) {
        return troubles(
                seen,
                desired.running().pods(seen.cluster()).stream()
                        .filter(desired.roster()::isNeeded)
                        .toList());
    }

    /** Which nodes do not serve, and why, as text for the status; empty if all serve. */
    static String troubles(Observed seen, List<String> pods) {
        return pods.stream()
                .filter(pod -> seen.pod(pod).filter(PodSeen::ready).isEmpty())
                .map(pod -> trouble(seen, pod))
                .collect(Collectors.joining("; "));
    }

    static String trouble(Observed seen, String pod) {
        return pod + " " + seen.pod(pod).map(PodSeen::trouble).orElseGet(() -> seen.absence(pod));
    }

    /**
     * The id that the nodes of this KVCluster were given when they formed their cluster; empty before that. It is taken
     * from the nodes' reports, else from the volume claims, else from the KVCluster's status.
     */
    private static Optional<String> accepted(Observed seen) {
        return Stream.concat(
                        seen.reports().flatMap(report -> Stream.ofNullable(report.clusterId())),
                        Stream.concat(
                                seen.claims().stream().flatMap(claim -> Stream.ofNullable(claim.clusterId())),
                                seen.status() == null
                                        ? Stream.empty()
                                        : Stream.ofNullable(seen.status().clusterId())))
                .findFirst();
    }
}
