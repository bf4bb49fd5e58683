package dev.kvorum.operator.status;

import dev.kvorum.crds.status.BucketStatus;
import dev.kvorum.crds.status.Endpoints;
import dev.kvorum.crds.status.KVClusterStatus;
import dev.kvorum.crds.status.RebuildStatus;
import dev.kvorum.crds.status.RingStatus;
import dev.kvorum.crds.status.RingStatus.ZoneNodes;
import dev.kvorum.operator.act.Outcome;
import dev.kvorum.operator.desired.Doors;
import dev.kvorum.operator.desired.ZoneSettings;
import dev.kvorum.operator.node.CopyReport;
import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.node.TransitionReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.RingHealth;
import dev.kvorum.operator.plan.keys.ExternalAccess;
import dev.kvorum.operator.plan.spec.Buckets;
import dev.kvorum.operator.plan.spec.ClientPolicy;
import dev.kvorum.operator.plan.spec.Pools;
import dev.kvorum.operator.plan.step.Action;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Plan;
import dev.kvorum.operator.plan.step.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the status of a KVCluster after one pass. */
public final class StatusReport {

    private static final int MAX_ZONES = 18;

    private final Observed seen;
    private final Plan plan;
    private final List<Finding> findings;
    private final RingHealth ring;
    private final Conditions conditions;

    private StatusReport(Observed seen, Plan plan, Outcome outcome, Instant now) {
        this.seen = seen;
        this.plan = plan;
        this.findings = Stream.concat(outcome.failure().stream(), plan.findings().stream())
                .toList();
        this.ring = RingHealth.of(seen, plan.running());
        this.conditions = new Conditions(seen.status(), seen.generation(), now);
    }

    public static KVClusterStatus of(Observed seen, Plan plan, Outcome outcome, BackupReport backups, Instant now) {
        return new StatusReport(seen, plan, outcome, now).status(outcome, backups, now);
    }

    private KVClusterStatus status(Outcome outcome, BackupReport backups, Instant now) {
        judge();
        List<BucketStatus> buckets = buckets();
        new ShardSizeCondition(seen, conditions).add(buckets, plan.running().size());
        new BackupConditions(seen, conditions).add(backups, plan);
        int ready = readyNodes();
        return new KVClusterStatus(
                seen.generation(),
                phase(),
                plan.clusterId().orElse(null),
                plan.running().size(),
                ready,
                ready + "/" + plan.running().size(),
                Pools.zonesOf(seen, plan.running()),
                version(),
                selector(),
                ringStatus(),
                rebuilds(),
                AutoscalerReport.status(seen, now),
                endpoints(),
                conditions.all(),
                Journal.next(seen.status(), conditions.all(), outcome.deeds(), now),
                backups.status() == null
                        ? null
                        : backups.status().with(plan.delayedStop().orElse(null)),
                buckets);
    }

    /** The last known buckets stay while no node answers, so that their final fields stay protected. */
    private List<BucketStatus> buckets() {
        List<BucketStatus> held = Buckets.statuses(seen);
        KVClusterStatus former = seen.status();
        return held.isEmpty() && former != null
                ? former.buckets()
                : held.stream().limit(BucketStatus.MAX_LISTED).toList();
    }

    private void judge() {
        finding(ConditionType.ASLEEP).ifPresentOrElse(this::judgeAsleep, () -> {
            judgeReady();
            judgeAvailable();
        });
        judgeProgress();
        raise(ConditionType.DEGRADED, Reason.HEALTHY, "nothing is wrong");
        judgeRing();
        raise(ConditionType.SCALING_LIMITED, Reason.AS_ASKED, "nothing limits the number or placement of nodes");
        raise(ConditionType.UPDATE_AVAILABLE, Reason.UP_TO_DATE, "the nodes match the spec");
        raise(ConditionType.PAUSED, Reason.RUNNING, "the operator is reconciling this cluster");
        judgeSecure();
        raise(ConditionType.ASLEEP, Reason.AWAKE, "spec.asleep is not set");
    }

    private void judgeAsleep(Finding sleep) {
        conditions.add(ConditionType.READY, "False", Reason.ASLEEP, sleep.message());
        conditions.add(ConditionType.AVAILABLE, "False", Reason.ASLEEP, sleep.message());
    }

    private void judgeSecure() {
        Finding found = finding(ConditionType.SECURE)
                .orElse(new Finding(ConditionType.SECURE, Reason.INVALID_SPEC, "the spec is invalid"));
        String status = switch (found.reason()) {
            case CLOSED -> "True";
            case NODES_MISSING, INVALID_SPEC, NAME_TAKEN -> "Unknown";
            default -> "False";
        };
        conditions.add(ConditionType.SECURE, status, found.reason(), found.message());
    }

    private void raise(ConditionType type, Reason calm, String calmMessage) {
        conditions.raise(type, combined(type), calm, calmMessage);
    }

    private void judgeReady() {
        Optional<String> missing = ring.notServing();
        Optional<String> doubt = ring.notConfirmed();
        if (!ring.isFounded()) {
            conditions.add(ConditionType.READY, "False", Reason.NOT_FOUNDED, "the cluster is not bootstrapped yet");
        } else if (ringChange().isPresent() && ring.doNeededNodesServe()) {
            conditions.add(ConditionType.READY, "False", Reason.SPEC_WAITS, waiting());
        } else if (missing.isPresent()) {
            conditions.add(ConditionType.READY, "False", Reason.NODES_MISSING, missing.get());
        } else if (doubt.isPresent()) {
            Reason reason = ring.isSilent() ? Reason.NODES_SILENT : Reason.PEERS_DISAGREE;
            conditions.add(ConditionType.READY, "False", reason, doubt.get());
        } else if (!waiting().isEmpty()) {
            conditions.add(ConditionType.READY, "False", Reason.SPEC_WAITS, waiting());
        } else {
            conditions.add(
                    ConditionType.READY,
                    "True",
                    Reason.ALL_NODES_SERVE,
                    plan.running().size() == 1
                            ? "the node is ready"
                            : "all " + plan.running().size() + " nodes are ready, and see each other alive");
        }
    }

    private Optional<Finding> ringChange() {
        return findings.stream()
                .filter(finding -> finding.reason().isOfTheRing())
                .findFirst();
    }

    /** Which parts of the spec have not taken effect, as text for the status; empty if all have. */
    private String waiting() {
        // Several conditions report an invalid spec, each in its own words.
        Optional<Finding> invalid = findings.stream()
                .filter(finding -> finding.reason() == Reason.INVALID_SPEC)
                .findFirst();
        return findings.stream()
                .filter(finding -> finding.reason().isOfTheSpec())
                .map(finding -> finding.reason() == Reason.INVALID_SPEC ? invalid.orElseThrow() : finding)
                .map(Finding::message)
                .distinct()
                .collect(Collectors.joining("; "));
    }

    private void judgeAvailable() {
        Optional<Finding> finding = finding(ConditionType.AVAILABLE);
        if (ring.isServing()) {
            conditions.add(
                    ConditionType.AVAILABLE,
                    "True",
                    Reason.EVERY_SHARD_SERVES,
                    "every shard has enough ready replicas to read and write");
        } else if (finding.isPresent()) {
            conditions.add(
                    ConditionType.AVAILABLE,
                    "False",
                    finding.get().reason(),
                    finding.get().message());
        } else if (ring.isUnknown()) {
            conditions.add(ConditionType.AVAILABLE, "Unknown", Reason.NODES_SILENT, ring.whyNotServing());
        } else if (ring.isFounded()) {
            conditions.add(ConditionType.AVAILABLE, "False", Reason.QUORUM_MISSING, ring.whyNotServing());
        } else {
            conditions.add(ConditionType.AVAILABLE, "False", Reason.NOT_FOUNDED, "the cluster is not bootstrapped yet");
        }
    }

    private void judgeProgress() {
        Optional<Finding> wait = finding(ConditionType.PROGRESSING);
        boolean creating = plan.actions().stream().anyMatch(action -> !(action instanceof Action.OpenSession));
        if (wait.isPresent()) {
            conditions.raise(ConditionType.PROGRESSING, wait, Reason.NOTHING_TO_DO, "");
        } else if (creating) {
            conditions.add(ConditionType.PROGRESSING, "True", Reason.CREATING, "objects are being created or repaired");
        } else {
            conditions.add(ConditionType.PROGRESSING, "False", Reason.NOTHING_TO_DO, "there is nothing to do");
        }
    }

    private void judgeRing() {
        if (finding(ConditionType.ASLEEP).isPresent()) {
            conditions.add(
                    ConditionType.RING_STABLE,
                    "Unknown",
                    Reason.ASLEEP,
                    "the ring does not change while the cluster is asleep");
        } else if (!ring.isFounded()) {
            conditions.add(
                    ConditionType.RING_STABLE, "Unknown", Reason.NOT_FOUNDED, "the cluster is not bootstrapped yet");
        } else if (ringChange().isPresent()) {
            Finding change = ringChange().orElseThrow();
            conditions.add(ConditionType.RING_STABLE, "False", change.reason(), change.message());
        } else if (seen.ring().isEmpty()) {
            conditions.add(ConditionType.RING_STABLE, "Unknown", Reason.NODES_MISSING, "no node has reported its ring");
        } else if (ring.agrees()) {
            conditions.add(
                    ConditionType.RING_STABLE, "True", Reason.RING_AGREED, "all nodes that answer hold the same ring");
        } else {
            conditions.add(ConditionType.RING_STABLE, "False", Reason.RINGS_DIFFER, ring.differences());
        }
    }

    /**
     * The reason of the condition's first finding, with the messages of all. One of the others may be the cause of the
     * first, and a first one that lasts for months must not hide them.
     */
    private Optional<Finding> combined(ConditionType type) {
        String messages = findings.stream()
                .filter(finding -> finding.type() == type)
                .map(Finding::message)
                .distinct()
                .collect(Collectors.joining("; "));
        return finding(type).map(gravest -> new Finding(gravest.type(), gravest.reason(), messages));
    }

    private Optional<Finding> finding(ConditionType type) {
        return findings.stream().filter(finding -> finding.type() == type).findFirst();
    }

    private String phase() {
        if (conditions.isTrue(ConditionType.PAUSED)) {
            return "Paused";
        }
        if (conditions.isTrue(ConditionType.DEGRADED)) {
            return "Degraded";
        }
        if (conditions.isTrue(ConditionType.ASLEEP)) {
            return seen.pods().isEmpty() ? "Asleep" : "Stopping";
        }
        if (conditions.isTrue(ConditionType.READY)) {
            return "Ready";
        }
        if (finding(ConditionType.PROGRESSING)
                .filter(finding -> finding.reason() == Reason.ROLLING || finding.reason() == Reason.VOLUMES_GROWING)
                .isPresent()) {
            return "Updating";
        }
        if (ringChange().isPresent()) {
            return "Scaling";
        }
        return ring.isFounded() ? "Starting" : "Creating";
    }

    private int readyNodes() {
        List<String> pods = plan.running().pods(seen.cluster());
        return (int) seen.pods().stream()
                .filter(pod -> pods.contains(pod.name()) && pod.ready())
                .count();
    }

    private @Nullable String version() {
        List<String> versions =
                seen.reports().map(NodeReport::version).distinct().sorted().toList();
        return versions.isEmpty()
                ? seen.status() == null ? null : seen.status().version()
                : versions.size() == 1 ? versions.getFirst() : versions.getFirst() + "–" + versions.getLast();
    }

    private String selector() {
        return new TreeMap<>(seen.cluster().selector())
                .entrySet().stream()
                        .map(label -> label.getKey() + "=" + label.getValue())
                        .collect(Collectors.joining(","));
    }

    /**
     * Builds {@code status.ring} from the nodes' reports on shards, members and moves. A value that no node reports at
     * the moment, such as the authority's leader, is kept from the last status.
     */
    private @Nullable RingStatus ringStatus() {
        Optional<TransitionReport.Change> change = seen.transitions().map(TransitionReport::change);
        return seen.ring()
                .map(held -> new RingStatus(
                        held.epoch(),
                        held.hash(),
                        held.shards(),
                        zones(held),
                        change.map(TransitionReport.Change::movesLeft).orElse(0),
                        change.map(TransitionReport.Change::bytesLeft).orElse(0L),
                        change.isEmpty() ? Long.valueOf(0) : secondsLeft(change.get()),
                        names(MemberReport::votes).orElseGet(this::formerVoters),
                        names(MemberReport::leads).map(List::getFirst).orElseGet(this::formerLeader)))
                .orElseGet(this::formerRing);
    }

    /** No end is promised while moves stand still. */
    private @Nullable Long secondsLeft(TransitionReport.Change change) {
        return findings.stream().anyMatch(finding -> finding.reason() == Reason.NODE_AWAITED)
                ? null
                : change.secondsLeft();
    }

    /**
     * The number of member nodes in each zone, cut to the 18 zones that the CRD allows in the status. While old zones
     * are replaced by new ones, the cluster can have more.
     */
    private static List<ZoneNodes> zones(RingReport held) {
        Map<String, Long> zones = held.nodes().stream()
                .collect(Collectors.groupingBy(node -> node.zone(), TreeMap::new, Collectors.counting()));
        return zones.entrySet().stream()
                .limit(MAX_ZONES)
                .map(zone -> new ZoneNodes(zone.getKey(), zone.getValue().intValue()))
                .toList();
    }

    /** In sleep the leader is forgotten, so that the first election after it is not reported as a loss. */
    private @Nullable RingStatus formerRing() {
        RingStatus last = seen.status() == null ? null : seen.status().ring();
        return last == null || finding(ConditionType.ASLEEP).isEmpty()
                ? last
                : new RingStatus(
                        last.epoch(),
                        last.hash(),
                        last.shards(),
                        last.zones(),
                        last.movesRemaining(),
                        last.bytesRemaining(),
                        null,
                        last.voters(),
                        null);
    }

    private List<String> formerVoters() {
        RingStatus former = formerRing();
        return former == null ? List.of() : former.voters();
    }

    private @Nullable String formerLeader() {
        RingStatus former = formerRing();
        return former == null ? null : former.leader();
    }

    /**
     * The sorted names of the cluster members that match, as seen by the first node that reports any such member. Empty
     * if no node does.
     */
    private Optional<List<String>> names(Predicate<MemberReport> which) {
        return seen.answers()
                .map(answered -> answered.members().stream()
                        .filter(which)
                        .map(MemberReport::name)
                        .sorted()
                        .toList())
                .filter(names -> !names.isEmpty())
                .findFirst();
    }

    private List<RebuildStatus> rebuilds() {
        return seen.pods().stream()
                .flatMap(pod -> pod.answer().progress().map(copy -> rebuild(pod.name(), copy)).stream())
                .limit(RebuildStatus.MAX_LISTED)
                .toList();
    }

    private static RebuildStatus rebuild(String node, CopyReport copy) {
        return new RebuildStatus(
                node,
                copy.shardsDone(),
                copy.shardsLeft(),
                copy.keys(),
                copy.bytes(),
                copy.bytesPerSecond(),
                copy.secondsLeft());
    }

    private Endpoints endpoints() {
        String service = seen.cluster().clientHost();
        String scheme = ClientPolicy.of(seen).requiresTls() ? "https://" : "http://";
        boolean hasSingle = seen.pods().stream()
                .flatMap(pod -> seen.zoneSettings(pod.place().zone()).stream())
                .anyMatch(ZoneSettings::hasSingleEndpoint);
        var external = new ExternalAccess(seen);
        return new Endpoints(
                scheme + service + ":" + Doors.HTTP.port(),
                service + ":" + Doors.RESP.port(),
                hasSingle ? service + ":" + Doors.ENDPOINT.port() : null,
                external.published(Doors.HTTP)
                        .map(address -> "https://" + address)
                        .orElse(null),
                external.published(Doors.RESP).orElse(null));
    }
}
