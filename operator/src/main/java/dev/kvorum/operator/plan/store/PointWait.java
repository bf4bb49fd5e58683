package dev.kvorum.operator.plan.store;

import dev.kvorum.crds.backup.Backup;
import dev.kvorum.crds.status.BackupStatus;
import dev.kvorum.crds.status.DelayedStop;
import dev.kvorum.crds.status.KVClusterStatus;
import dev.kvorum.operator.node.ChangeLogReport;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.step.Action;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.step.Step;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Delays the stop of nodes until the change log has a recovery point that makes it safe. A node that stops loses what
 * it has not uploaded. The other replicas have copies, but two stops between two points would leave a gap.
 *
 * <p>A stop waits for at most 30 s, because an update or a repair may be more urgent than the log. The status notes
 * when the wait began, so neither a new operator nor a refused eviction makes it begin again. One instance serves one
 * pass.
 */
public final class PointWait {

    private static final Duration MAX_WAIT = Duration.ofSeconds(30);
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    /** A stop that has not happened for so long was called off, and the next one waits again. */
    private static final Duration FORGET_AFTER = Duration.ofMinutes(10);

    /** A node's last answer may be this old, and the age of the point in it too low by as much. */
    private static final Duration ANSWER_AGE = Duration.ofSeconds(5);

    private static final String SLEEP = "sleep";

    private record Stop(PodSeen pod, Reason reason, String verb) {}

    private final Observed seen;
    private final Instant now;
    private Optional<DelayedStop> waiting = Optional.empty();

    /** If a later step replaced the note of a stop that keeps failing, the two would take turns waiting. */
    private boolean hasGivenUp;

    public PointWait(Observed seen) {
        this.seen = seen;
        this.now = seen.advice().at();
    }

    /** Whether the cluster is to stay awake until it has a point that is later than the request to sleep. */
    public boolean delaysSleep() {
        DelayedStop wait = waitOf(SLEEP);
        return isOn()
                && !isOver(wait)
                && seen.changeLog()
                        .filter(log -> log.is(ChangeLogReport.ARCHIVING) && !log.isOverdue())
                        .map(ChangeLogReport::newestPointAgeMs)
                        .filter(ageMs -> ANSWER_AGE.plusMillis(ageMs).compareTo(elapsed(wait)) > 0)
                        .isPresent();
    }

    /** Notes that this pass delays the sleep. */
    public void beforeSleep() {
        waiting = Optional.of(waitOf(SLEEP));
    }

    /** The step as it is or, if it would stop a node too early, the step without its stops and then one that waits. */
    public List<Step> delay(Step step) {
        if (!(step.verdict() instanceof Step.Verdict.Proceed(List<Action> actions)) || !isUnsettled()) {
            return List.of(step);
        }
        Optional<Stop> first =
                actions.stream().flatMap(action -> stop(action).stream()).findFirst();
        hasGivenUp |= first.filter(stop -> isOver(waitOf(stop.pod().uid()))).isPresent();
        if (first.isEmpty() || hasGivenUp) {
            return List.of(step);
        }
        Stop stop = first.get();
        waiting = Optional.of(waitOf(stop.pod().uid()));
        return List.of(
                Step.proceed(
                        step.name(),
                        actions.stream()
                                .filter(action -> stop(action).isEmpty())
                                .toList()),
                Step.waiting(
                        "await a recovery point",
                        stop.reason(),
                        "waiting up to " + MAX_WAIT.toSeconds() + " s for a recovery point before "
                                + stop.pod().name() + " is " + stop.verb() + ", so that the change log has no gap"));
    }

    /** What the next status is to note, once the pass is planned. */
    public Optional<DelayedStop> note() {
        return waiting.or(this::noted);
    }

    public Optional<Duration> lookAgain() {
        return waiting.map(_ -> LOOK_AGAIN);
    }

    private boolean isOn() {
        return Optional.ofNullable(seen.spec().backup()).map(Backup::continuous).isPresent();
    }

    /** No point is to be expected within the wait from a log that has been blocked for minutes. */
    private boolean isUnsettled() {
        return isOn()
                && seen.changeLog()
                        .filter(log -> log.is(ChangeLogReport.BLOCKED) && log.isOverdue())
                        .isEmpty()
                && seen.reports()
                        .filter(node -> node.state() == NodeReport.State.READY)
                        .anyMatch(node ->
                                node.changeLog() != null && !node.changeLog().settled());
    }

    /** A drained node is retired without a further wait, because it has had no shards since the point. */
    private Optional<Stop> stop(Action action) {
        return switch (action) {
            case Action.Evict evict -> stop(evict.pod().getMetadata().getName(), Reason.ROLLING, "restarted");
            case Action.Remove(Pod pod, Reason reason, String _)
            when reason == Reason.NODE_RESTARTED -> stop(pod.getMetadata().getName(), Reason.ROLLING, "restarted");
            case Action.Drain drain -> stop(drain.pod(), Reason.NODES_LEAVING, "removed");
            case Action.Replace replace -> stop(replace.pod(), Reason.NODES_STARTING, "replaced");
            default -> Optional.empty();
        };
    }

    /** Only a node that serves has something to lose. */
    private Optional<Stop> stop(String name, Reason reason, String verb) {
        return seen.pod(name)
                .filter(pod -> pod.answer()
                        .heard()
                        .filter(node -> node.state() == NodeReport.State.READY)
                        .isPresent())
                .map(pod -> new Stop(pod, reason, verb));
    }

    private DelayedStop waitOf(String target) {
        return noted().filter(wait -> wait.target().equals(target))
                .orElseGet(() -> new DelayedStop(target, now.toString()));
    }

    private Optional<DelayedStop> noted() {
        return Optional.ofNullable(seen.status())
                .map(KVClusterStatus::backup)
                .map(BackupStatus::delayedStop)
                .filter(wait -> elapsed(wait).abs().compareTo(FORGET_AFTER) < 0)
                .filter(wait -> seen.spec().asleep() || !wait.target().equals(SLEEP));
    }

    /** A start in the future was noted by another clock, so it is unknown how long the stop has waited. */
    private boolean isOver(DelayedStop wait) {
        return elapsed(wait).isNegative() || elapsed(wait).compareTo(MAX_WAIT) >= 0;
    }

    private Duration elapsed(DelayedStop wait) {
        return Duration.between(Instant.parse(wait.since()), now);
    }
}
