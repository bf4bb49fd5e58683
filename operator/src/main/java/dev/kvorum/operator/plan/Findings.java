package dev.kvorum.operator.plan;

import dev.kvorum.crds.spec.Zone;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.Placement;
import dev.kvorum.operator.desired.Topology;
import dev.kvorum.operator.desired.Topology.Place;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.health.Links;
import dev.kvorum.operator.plan.health.Others;
import dev.kvorum.operator.plan.health.Served;
import dev.kvorum.operator.plan.health.WrongClocks;
import dev.kvorum.operator.plan.reach.Reach;
import dev.kvorum.operator.plan.replace.Replacement;
import dev.kvorum.operator.plan.restore.RestoreCheck;
import dev.kvorum.operator.plan.sleep.Sleep;
import dev.kvorum.operator.plan.spec.Buckets;
import dev.kvorum.operator.plan.spec.DatabaseMoves;
import dev.kvorum.operator.plan.spec.FirstUser;
import dev.kvorum.operator.plan.spec.FollowedSpec;
import dev.kvorum.operator.plan.spec.Pools;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.volumes.VolumeGrowth;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Collects two kinds of reports for the conditions of a KVCluster: problems with nodes, and changes of the spec that
 * have not taken effect. A step that waits or is blocked reports its own reason separately.
 */
final class Findings {

    /** How long the scheduler may look for a host for a pod before the status calls it a problem. */
    static final Duration SCHEDULING_PATIENCE = Duration.ofSeconds(30);

    /** How long a restarted node may take to serve again before the status calls it a problem. */
    static final Duration RESTART_PATIENCE = Duration.ofMinutes(3);

    private final Observed seen;
    private final DesiredState desired;
    private final Rebuilds rebuilds;
    private final Growth growth;
    private final List<Finding> findings = new ArrayList<>();

    private Findings(Observed seen, DesiredState desired, Instant now) {
        this.seen = seen;
        this.desired = desired;
        this.rebuilds = new Rebuilds(seen, desired, now);
        this.growth = new Growth(seen, desired.roster());
    }

    static List<Finding> of(FollowedSpec followed, DesiredState desired, Replacement replacement, Instant now) {
        var remarks = new Findings(followed.seen(), desired, now);
        remarks.findings.addAll(paused(followed.seen()));
        // The first finding gives a condition its reason, and the next pass looks for this one.
        DatabaseMoves.finding(followed.seen()).ifPresent(remarks.findings::add);
        remarks.sayNamesTaken();
        remarks.sayFenced();
        Links.finding(followed.seen()).ifPresent(remarks.findings::add);
        remarks.sayNoLeader();
        remarks.findings.addAll(replacement.findings());
        remarks.sayNodesDown(now);
        remarks.saySlow();
        remarks.rebuilds.finding().ifPresent(remarks.findings::add);
        remarks.sayFailing();
        remarks.sayRefusedPods();
        remarks.sayNoHost(now);
        remarks.findings.addAll(new Holdups(followed.seen(), desired.roster()).findings());
        remarks.findings.addAll(desired.roster().leavers().findings());
        remarks.sayClaimsDeleted();
        remarks.sayRefused(followed.broken());
        remarks.sayRingChange();
        remarks.sayGrowthWaits();
        remarks.sayZonesTogether();
        remarks.findings.addAll(Sizing.findings(followed.seen()));
        remarks.findings.addAll(Reach.findings(followed.seen()));
        new RestoreCheck(followed.seen())
                .obstacle()
                .ifPresent(why -> remarks.say(ConditionType.UPDATE_AVAILABLE, Reason.RESTORE_BLOCKED, why));
        remarks.sayBuckets();
        FirstUser.finding(followed.seen()).ifPresent(remarks.findings::add);
        remarks.sayTemplate();
        remarks.sayRolling();
        remarks.saySettings();
        remarks.findings.addAll(new VolumeGrowth(followed.seen(), desired.running()).findings(now));
        WrongClocks.finding(followed.seen()).ifPresent(remarks.findings::add);
        Buckets.unlistedFinding(followed.seen()).ifPresent(remarks.findings::add);
        return Sleep.findings(followed.seen(), remarks.findings).toList();
    }

    static List<PodSeen> unscheduled(Observed seen) {
        return seen.pods().stream().filter(pod -> pod.unscheduled() != null).toList();
    }

    static List<Finding> paused(Observed seen) {
        return seen.spec().paused()
                ? List.of(new Finding(
                        ConditionType.PAUSED, Reason.PAUSED_BY_SPEC, "spec.paused is true; set it to false to resume"))
                : List.of();
    }

    private void sayNamesTaken() {
        List<HasMetadata> taken = desired.objects().stream()
                .flatMap(wanted -> seen.object(wanted).stream())
                .filter(live -> !seen.cluster().owns(live))
                .toList();
        if (!taken.isEmpty()) {
            say(
                    ConditionType.DEGRADED,
                    Reason.NAME_TAKEN,
                    taken.stream()
                                    .map(live -> live.getKind() + " "
                                            + live.getMetadata().getName())
                                    .collect(Collectors.joining(", "))
                            + (taken.size() == 1 ? " was" : " were")
                            + " not created for this KVCluster; delete it, or give the KVCluster another name"
                            + (Planner.wouldUseForeign(seen, desired)
                                    ? ". Until then no StatefulSet is created or changed"
                                    : ""));
        }
    }

    private void sayFenced() {
        String fenced = seen.pods().stream()
                .filter(pod -> Roster.is(pod, NodeReport.State.FENCED)
                        && !Rebuilds.isRenamed(pod)
                        && !desired.roster().leavers().isGivenUp(pod.name()))
                .map(pod -> pod.name() + " refuses to serve: " + pod.trouble())
                .collect(Collectors.joining("; "));
        if (!fenced.isEmpty()) {
            say(ConditionType.DEGRADED, Reason.NODE_FENCED, fenced);
        }
    }

    /** Reports claims that were deleted under a running node, while their data are still there. */
    private void sayClaimsDeleted() {
        String claims = seen.pods().stream()
                .filter(pod -> pod.running() && !pod.terminating() && seen.isLosingClaim(pod.name()))
                .filter(pod -> desired.roster().isNeeded(pod.name()))
                .map(pod -> ClusterRef.claimOf(pod.name()))
                .collect(Collectors.joining(", "));
        if (!claims.isEmpty()) {
            say(
                    ConditionType.DEGRADED,
                    Reason.CLAIM_DELETED,
                    "deleted, but still in use: PVC " + claims
                            + ". Such a volume is removed when its pod stops, and the node then copies its data"
                            + " from the other replicas. Delete one such pod at a time, while all other nodes are"
                            + " ready; to keep a volume, first set its persistentVolumeReclaimPolicy to Retain");
        }
    }

    private void sayNoLeader() {
        if (AuthoritySteps.lostLeader(seen)) {
            String troubles = Planner.troubles(seen, desired);
            say(
                    ConditionType.DEGRADED,
                    Reason.NO_LEADER,
                    "there is no metadata leader (authority): "
                            + (RingHealth.of(seen, desired.running()).isServing()
                                    ? "reads and writes continue, but "
                                    : "")
                            + "changes to nodes, buckets and users wait until more than"
                            + " half of status.ring.voters are up and can reach each other"
                            + Planner.now(troubles));
        }
    }

    private void sayNodesDown(Instant now) {
        String troubles = Planner.troubles(seen, desired);
        if (!rebuilds.explainAllMissing()
                && !areMissingNodesSlow()
                && Served.before(seen.status())
                && !isRestarting(now)) {
            say(ConditionType.DEGRADED, Reason.NODE_DOWN, troubles);
        }
    }

    /**
     * Whether the nodes that do not serve are those that the operator itself stopped for an update a short time ago.
     * They are not reported as down.
     */
    private boolean isRestarting(Instant now) {
        List<Place> missing = desired.running().places().stream()
                .filter(place -> podAt(place).filter(PodSeen::ready).isEmpty())
                .toList();
        return missing.size() <= seen.spec().rolling().maxUnavailable()
                && Pools.zonesOf(seen, Topology.ofPlaces(missing.stream())) == 1
                && !Served.saidDown(seen.status())
                && Restarts.progress(seen, desired).isPresent()
                && missing.stream()
                        .flatMap(place -> podAt(place).stream())
                        .noneMatch(pod -> pod.isBroken()
                                || (pod.made() != null
                                        && pod.made().plus(RESTART_PATIENCE).isBefore(now)
                                        && !pod.terminating()));
    }

    private boolean areMissingNodesSlow() {
        return seen.pods().stream().anyMatch(pod -> pod.slowness().isPresent())
                && desired.running().places().stream()
                        .allMatch(place -> podAt(place)
                                .filter(pod -> pod.ready() || pod.slowness().isPresent())
                                .isPresent());
    }

    private void saySlow() {
        seen.pods()
                .forEach(pod -> pod.slowness()
                        .ifPresent(why -> say(
                                ConditionType.DEGRADED,
                                Reason.NODE_SLOW,
                                pod.name() + " " + why + "; it returns by itself once it keeps up")));
    }

    private Optional<PodSeen> podAt(Place place) {
        return seen.pod(seen.cluster().pod(place.zone(), place.ordinal()));
    }

    private void sayRolling() {
        Restarts.progress(seen, desired).ifPresent(progress -> {
            List<String> pods = desired.running().pods(seen.cluster());
            String trouble = Others.trouble(seen, pods)
                    .map(why -> ". Currently: " + why + new Remedies(seen, desired.roster()).ifStuck(pods))
                    .orElse("");
            say(ConditionType.PROGRESSING, Reason.ROLLING, progress + trouble);
        });
    }

    /** Reports nodes that have not yet accepted a changed setting that needs no restart, such as a timeout. */
    private void saySettings() {
        String missing = desired.live().missing(seen);
        if (!missing.isEmpty()) {
            say(ConditionType.PROGRESSING, Reason.SETTINGS_WAIT, "applying settings that need no restart: " + missing);
        }
    }

    /**
     * Reports nodes that cannot start, if the cluster has never served or the node holds no shards. {@link
     * #sayNodesDown} reports the other nodes that do not serve.
     */
    private void sayFailing() {
        String failing = seen.pods().stream()
                .filter(pod -> pod.isBroken()
                        && !desired.roster().leavers().isGivenUp(pod.name())
                        && !(Served.before(seen.status()) && desired.roster().isNeeded(pod.name())))
                .map(pod -> pod.name() + " " + pod.trouble())
                .collect(Collectors.joining("; "));
        if (!failing.isEmpty()) {
            say(ConditionType.DEGRADED, Reason.NODE_FAILS, failing);
        }
    }

    private void sayRefusedPods() {
        String refused = desired.running().pods(seen.cluster()).stream()
                .filter(pod -> seen.pod(pod).isEmpty() && seen.isRefused(pod))
                .map(pod -> pod + " " + seen.absence(pod))
                .collect(Collectors.joining("; "));
        if (!refused.isEmpty()) {
            say(ConditionType.DEGRADED, Reason.PODS_REFUSED, refused);
        }
    }

    private void sayNoHost(Instant now) {
        unscheduled(seen).stream()
                .filter(pod -> desired.roster().isNeeded(pod.name()) || isNew(pod))
                .filter(pod -> pod.unscheduledSince() != null
                        && pod.unscheduledSince().plus(SCHEDULING_PATIENCE).isBefore(now))
                .findFirst()
                .map(pod -> Unschedulable.why(seen, desired.roster(), zone(pod), pod))
                .ifPresent(why -> {
                    findings.add(why);
                    List<PodSeen> added =
                            unscheduled(seen).stream().filter(this::isNew).toList();
                    if (!added.isEmpty()) {
                        // A lost host explains both the absent node and the pods of its zone that find no host.
                        if (added.stream().map(PodSeen::place).allMatch(growth::hasAbsentNodeInZone)) {
                            sayGrowthWaits();
                        }
                        say(
                                ConditionType.SCALING_LIMITED,
                                Reason.UNSCHEDULABLE,
                                "no shard moves until all new pods run, or you lower the number of nodes: "
                                        + why.message());
                    }
                    if (why.reason() == Reason.VOLUME_ELSEWHERE || why.reason() == Reason.VOLUME_MISSING) {
                        say(ConditionType.DEGRADED, why.reason(), why.message());
                    }
                });
    }

    private boolean isNew(PodSeen pod) {
        return !desired.roster().isNeeded(pod.name())
                && desired.roster().wanted().has(pod.place())
                && !growth.isPostponed(pod.place());
    }

    private Zone zone(PodSeen pod) {
        String name = pod.place().zone();
        return Optional.ofNullable(desired.blueprint().zoneSettings().get(name))
                .map(zoneSettings -> zoneSettings.zone(name))
                .orElseGet(() -> new Zone(name, 1, null));
    }

    /**
     * Reports hosts on which nodes of two zones run, because the loss of such a host hits both zones. Zones with an
     * empty node selector are left out, because they may share hosts. So are zones that are leaving.
     */
    private void sayZonesTogether() {
        var zones = new TreeMap<String, TreeSet<String>>();
        seen.pods().stream()
                .filter(pod ->
                        pod.host() != null && !Placement.nodeSelector(zone(pod)).isEmpty())
                .filter(pod -> seen.spec().zones().stream()
                        .anyMatch(zone -> zone.name().equals(pod.place().zone())))
                .forEach(pod -> zones.computeIfAbsent(String.valueOf(pod.host()), host -> new TreeSet<>())
                        .add(zone(pod).domain()));
        String together = zones.entrySet().stream()
                .filter(host -> host.getValue().size() > 1)
                .map(host -> String.join(" and ", host.getValue()) + " are both on " + host.getKey())
                .collect(Collectors.joining("; "));
        if (!together.isEmpty()) {
            say(
                    ConditionType.SCALING_LIMITED,
                    Reason.ZONES_SHARE_A_HOST,
                    "losing one host would take down several zones: " + together
                            + "; give each zone in spec.zones a nodeSelector that matches no host of another zone");
        }
    }

    /** Reports the rules that the present spec breaks. The operator goes on with the last valid spec. */
    private void sayRefused(List<String> broken) {
        if (!broken.isEmpty()) {
            String why = String.join("; ", broken);
            say(
                    ConditionType.DEGRADED,
                    Reason.INVALID_SPEC,
                    "the spec is invalid, so the operator keeps the previous configuration: " + why);
            say(ConditionType.UPDATE_AVAILABLE, Reason.INVALID_SPEC, "the spec is invalid: " + why);
        }
    }

    private void sayRingChange() {
        findings.addAll(new Scaling(seen, desired.roster(), growth).findings());
        int asked = seen.spec().replication().factor();
        seen.ring()
                .filter(ring -> ring.factor() != asked)
                .ifPresent(ring -> say(
                        ConditionType.SCALING_LIMITED,
                        Reason.RING_CHANGE_UNAVAILABLE,
                        "replication.factor (" + ring.factor() + " → " + asked
                                + ") cannot change; revert it, or create a new cluster"));
    }

    private void sayGrowthWaits() {
        growth.finding().filter(finding -> !findings.contains(finding)).ifPresent(findings::add);
    }

    private void sayBuckets() {
        List<String> fixed = Buckets.fixed(seen);
        if (!fixed.isEmpty()) {
            say(
                    ConditionType.UPDATE_AVAILABLE,
                    Reason.BUCKETS_FIXED,
                    "these bucket settings cannot be changed: " + String.join(", ", fixed)
                            + "; revert " + (seen.spec().redis() ? "spec.redis or " : "")
                            + (seen.spec().shardedRedis() ? "spec.shardedRedis or " : "")
                            + "spec.buckets, or add another bucket and copy the keys" + alsoTemplate());
        }
        Buckets.waitingFinding(seen).ifPresent(findings::add);
    }

    private String alsoTemplate() {
        return desired.fixed().isEmpty()
                ? ""
                : "; these cannot be changed either: " + String.join(", ", desired.fixed());
    }

    private void sayTemplate() {
        if (!desired.fixed().isEmpty()) {
            say(
                    ConditionType.UPDATE_AVAILABLE,
                    Reason.TEMPLATE_CHANGED,
                    "the nodes' release cannot change these settings, so they stay as they are: "
                            + String.join(", ", desired.fixed()));
        }
        if (!desired.later().isEmpty()) {
            say(
                    ConditionType.UPDATE_AVAILABLE,
                    Reason.OPERATOR_CHANGED,
                    "this operator version has a newer pod template: " + String.join(", ", desired.later())
                            + "; the nodes get it with the next spec change that restarts them");
        }
    }

    private void say(ConditionType type, Reason reason, String message) {
        findings.add(new Finding(type, reason, message));
    }
}
