package dev.kvorum.operator.backups.plan;

import dev.kvorum.crds.backup.Continuous;
import dev.kvorum.crds.status.BackupStatus;
import dev.kvorum.crds.status.ContinuousStatus;
import dev.kvorum.crds.status.KVClusterStatus;
import dev.kvorum.operator.node.ChangeLogReport;
import dev.kvorum.operator.node.LoadReport;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.sleep.Sleep;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.store.Stores;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges the condition {@code Archiving} and the status of the change log. The newest point moves every few seconds,
 * so no message of a healthy log names it, and the status follows it only once a minute.
 */
public final class Archiving {

    /** With a pass every 30 s, every second one writes the status. */
    private static final Duration REFRESH_AFTER = Duration.ofSeconds(45);

    /** Attempts fail for some seconds at each restart and election, which is not worth a warning. */
    private static final long BLOCKED_GRACE_MS = 30_000;

    private static final ContinuousStatus NEW = new ContinuousStatus(null, null, null);

    private final Observed seen;
    private final Instant now;
    private final ContinuousStatus former;
    private final Optional<ChangeLogReport> report;
    private final long intervalMs;
    private final Remark remark;

    /** For an observation with a valid spec. */
    public Archiving(Observed seen, Continuous spec, Instant now) {
        this.seen = seen;
        this.now = now;
        this.intervalMs = Duration.parse("PT" + spec.interval()).toMillis();
        this.former = Optional.ofNullable(seen.status())
                .map(KVClusterStatus::backup)
                .map(BackupStatus::continuous)
                .orElse(NEW);
        this.report = seen.changeLog().filter(log -> !log.is(ChangeLogReport.OFF));
        this.remark = judge();
    }

    public Finding finding() {
        return new Finding(ConditionType.ARCHIVING, remark.reason(), remark.message());
    }

    /** What no leader reports stays as it was, because after a loss of all volumes it tells what can be restored. */
    public ContinuousStatus status() {
        return report.map(log -> new ContinuousStatus(
                        log.newestPoint() == null ? former.newestPoint() : log.newestPoint(),
                        log.unbrokenSince(),
                        log.gaps()))
                .filter(next -> !remark.reason().isArchiving() || !isNearFormer(next))
                .orElse(former);
    }

    /** A gap that had closed before the operator saw it is shown for one pass, so that it has its two events. */
    public Optional<Duration> lookAgain() {
        return report.filter(this::hasNewGap).map(_ -> Duration.ofSeconds(1));
    }

    private boolean isNearFormer(ContinuousStatus next) {
        return isNear(former.newestPoint(), next.newestPoint())
                && Objects.equals(former.unbrokenSince(), next.unbrokenSince())
                && Objects.equals(former.gaps(), next.gaps());
    }

    private static boolean isNear(@Nullable String one, @Nullable String other) {
        return one != null
                && other != null
                && Duration.between(Instant.parse(one), Instant.parse(other))
                                .abs()
                                .compareTo(REFRESH_AFTER)
                        < 0;
    }

    private Remark judge() {
        if (Sleep.isOn(seen)) {
            String last = report.map(ChangeLogReport::newestPoint).orElse(former.newestPoint());
            return new Remark(Reason.ASLEEP, "the KVCluster is asleep" + newest(last));
        }
        // Nodes keep the files of an unchanged store while its Secret is bad, so their log may be healthy.
        return report.map(this::reported)
                .or(() -> new Stores(seen).backupProblem().map(why -> new Remark(Reason.STORE_MISCONFIGURED, why)))
                .orElseGet(() -> seen.leader().isPresent() ? notBegun() : leaderless());
    }

    /** Older nodes ignore the settings: they report the new files, but no change log. */
    private String oldNodes() {
        List<String> awaited = new Stores(seen).awaited();
        return seen.pods().stream()
                .filter(pod -> pod.answer().lacksKeys() || (isMemberWithoutLog(pod) && !awaited.contains(pod.name())))
                .map(PodSeen::name)
                .collect(Collectors.joining(", "));
    }

    private Remark notBegun() {
        String old = oldNodes();
        if (!old.isEmpty()) {
            return new Remark(
                    Reason.NODES_TOO_OLD,
                    "there is no change log, because these nodes are too old for spec.backup.continuous: " + old
                            + "; update spec.image to 0.4.0 or later");
        }
        return seen.spec().paused()
                ? new Remark(Reason.PAUSED_BY_SPEC, "the change log starts when the KVCluster is no longer paused")
                : new Remark(Reason.CHANGE_LOG_STARTING, "waiting for the change log's settings to reach the nodes");
    }

    private static boolean isMemberWithoutLog(PodSeen pod) {
        return pod.answer()
                .heard()
                .filter(node -> node.state() == NodeReport.State.READY && node.changeLog() == null)
                .isPresent();
    }

    /** An election does not change the condition, unless the last point that was seen is overdue by now. */
    private Remark leaderless() {
        String point = former.newestPoint();
        boolean isRecent = point != null
                && Duration.between(Instant.parse(point), now).abs().compareTo(ChangeLogReport.maxAge(intervalMs)) < 0;
        return formerRemark()
                .filter(last -> last.reason().isArchiving() ? isRecent : last.reason() != Reason.ASLEEP)
                .orElseGet(() -> point == null
                        ? new Remark(Reason.CHANGE_LOG_STARTING, JobsSeen.SILENT.message())
                        : new Remark(Reason.AUTHORITY_SILENT, JobsSeen.SILENT.message() + newest(point)));
    }

    private Remark reported(ChangeLogReport log) {
        Optional<Remark> problem = Optional.ofNullable(log.problem())
                .filter(cause -> !cause.code().equals(ChangeLogReport.GAP))
                .map(Archiving::explained);
        String point = newest(log.newestPoint() == null ? former.newestPoint() : log.newestPoint());
        if (log.is(ChangeLogReport.GAP) || hasNewGap(log)) {
            return new Remark(
                    Reason.CHANGE_LOG_GAP,
                    "the change log has a gap, whose times cannot be restored. Recovery points resume when a backup"
                            + " that the nodes start by themselves has completed" + point
                            + Optional.ofNullable(log.problem())
                                    .map(cause -> ". Currently: " + cause.message())
                                    .orElse(""));
        }
        if (log.is(ChangeLogReport.STARTING)) {
            // The leader also takes a node for too old until it has heard which feature level that one supports.
            if (problem.filter(why -> why.reason() == Reason.NODES_TOO_OLD).isPresent()
                    && oldNodes().isEmpty()) {
                return new Remark(
                        Reason.CHANGE_LOG_STARTING,
                        "waiting for all nodes to confirm that they support the change log");
            }
            return problem.orElse(new Remark(
                    Reason.CHANGE_LOG_STARTING,
                    "recovery points begin when a backup that the nodes start by themselves has completed"));
        }
        if (!log.isOverdue() && (log.is(ChangeLogReport.ARCHIVING) || isWithinGrace(log))) {
            return healthy(log);
        }
        Remark why = problem.orElse(new Remark(
                Reason.POINT_OLD,
                "there is no recent recovery point; check the backup store's speed, and the nodes' logs and clocks"));
        return new Remark(why.reason(), why.message() + point);
    }

    private boolean hasNewGap(ChangeLogReport log) {
        return former.gaps() != null && log.gaps() > former.gaps();
    }

    private static boolean isWithinGrace(ChangeLogReport log) {
        return log.newestPointAgeMs() != null && log.newestPointAgeMs() <= log.intervalMs() + BLOCKED_GRACE_MS;
    }

    /** A gap is mentioned for as long as the unbroken range begins at its end. Only the store knows what is kept. */
    private Remark healthy(ChangeLogReport log) {
        String range = "the change log is unbroken since " + log.unbrokenSince()
                + "; kvorum backup points shows which times can be restored";
        boolean followsGap = formerRemark()
                .filter(last -> last.reason() == Reason.CHANGE_LOG_GAP
                        || (last.reason() == Reason.GAP_CLOSED
                                && Objects.equals(former.unbrokenSince(), log.unbrokenSince())))
                .isPresent();
        return followsGap
                ? new Remark(Reason.GAP_CLOSED, "the gap has ended, and " + range)
                : new Remark(Reason.POINTS_CURRENT, range);
    }

    private static Remark explained(LoadReport.Cause cause) {
        Reason reason = switch (cause.code()) {
            case "shard_unavailable" -> Reason.SHARD_UNAVAILABLE;
            case "replicas_missing" -> Reason.REPLICAS_MISSING;
            default -> Remark.reason(cause.code(), Reason.POINT_OLD);
        };
        String remedy = switch (reason) {
            case SHARD_UNAVAILABLE, REPLICAS_MISSING -> "bring the nodes back that the condition Ready names";
            case NODES_TOO_OLD -> "update spec.image to 0.4.0 or later, and let all nodes restart";
            case STORE_DENIED -> "check the store's credentials and permissions";
            case STORE_MISSING -> "create the bucket or directory, or correct spec.backup.store";
            case STORE_MISCONFIGURED -> "correct spec.backup.store and its Secrets";
            case STORE_FULL -> "add space to the store, or delete backups";
            case STORE_SLOW, STORE_UNAVAILABLE -> "check the store and the network to it; the nodes keep trying";
            default -> "see the nodes' logs";
        };
        return new Remark(reason, "no recovery point can be written: " + cause.message() + "; " + remedy);
    }

    private static String newest(@Nullable String point) {
        return point == null ? "" : ". The newest known recovery point is " + point;
    }

    private Optional<Remark> formerRemark() {
        return Optional.ofNullable(seen.status()).stream()
                .flatMap(last -> last.conditions().stream())
                .filter(last -> last.type().equals(ConditionType.ARCHIVING.word()))
                .flatMap(last -> Stream.of(Reason.values())
                        .filter(reason -> reason.word().equals(last.reason()))
                        .map(reason -> new Remark(reason, last.message())))
                .findFirst();
    }
}
