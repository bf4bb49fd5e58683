package dev.kvorum.operator.status;

import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.RingHealth;
import dev.kvorum.operator.plan.health.Served;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Plan;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.step.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sets {@code Degraded} for states that are normal for a moment, once they last: no metadata leader, a
 * missing link, and no availability. A condition's own time does not tell how long, because {@code Available} is also
 * False throughout a sleep or a restore. So the times are kept in memory; a new operator counts again, but keeps what
 * the status already reports. May be used for several clusters at once.
 */
public final class GracePeriods {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(5);

    /** A cluster that was not reconciled for so long has been deleted. */
    private static final Duration FORGET_AFTER = Duration.ofHours(1);

    private enum State {
        NO_LEADER(10),
        /** Links open slowly between nodes that have just started on busy hosts. */
        CANNOT_REPLICATE(30),
        UNAVAILABLE_WITH_READY_PODS(10),
        /** Hosts may have to be provisioned, and images pulled. */
        UNAVAILABLE(300);

        private final int graceSeconds;

        State(int graceSeconds) {
            this.graceSeconds = graceSeconds;
        }
    }

    /** The findings that are held back while their state is recent. */
    private static final Map<State, Reason> HELD_BACK =
            Map.of(State.NO_LEADER, Reason.NO_LEADER, State.CANNOT_REPLICATE, Reason.CANNOT_REPLICATE);

    private record Noted(Instant at, Map<State, Instant> ends) {}

    private final Map<ClusterRef, Noted> clusters = new ConcurrentHashMap<>();

    /** Removes from the plan's findings what is too recent, and adds what has lasted. */
    public Plan amend(Observed seen, Plan plan, Instant now) {
        RingHealth ring = RingHealth.of(seen, plan.running());
        Set<State> states = states(seen, plan, ring);
        Set<State> lasting = lasting(seen.cluster(), states, now);
        var remarks = new ArrayList<>(plan.remarks());
        HELD_BACK.forEach((state, reason) -> {
            if (!lasting.contains(state) && !Served.is(seen.status(), ConditionType.DEGRADED, reason)) {
                remarks.removeIf(finding -> finding.reason() == reason);
            }
        });
        if (states.contains(State.UNAVAILABLE)
                && remarks.stream()
                        .noneMatch(finding ->
                                finding.type() == ConditionType.DEGRADED && finding.reason() != Reason.CLOCKS_DIFFER)) {
            Finding cause = cause(plan, ring);
            if (lasting.contains(State.UNAVAILABLE)
                    || lasting.contains(State.UNAVAILABLE_WITH_READY_PODS)
                    || Served.is(seen.status(), ConditionType.DEGRADED, cause.reason())) {
                remarks.addFirst(new Finding(
                        ConditionType.DEGRADED, cause.reason(), "the cluster is not available: " + cause.message()));
            }
        }
        Optional<Duration> lookAgain = lasting.equals(states)
                ? plan.lookAgain()
                : plan.lookAgain()
                        .filter(time -> time.compareTo(LOOK_AGAIN) < 0)
                        .or(() -> Optional.of(LOOK_AGAIN));
        return new Plan(plan.steps(), remarks, plan.running(), plan.clusterId(), lookAgain, plan.delayedStop());
    }

    private static Set<State> states(Observed seen, Plan plan, RingHealth ring) {
        Set<State> states = EnumSet.noneOf(State.class);
        HELD_BACK.forEach((state, reason) -> {
            if (plan.remarks().stream().anyMatch(finding -> finding.reason() == reason)) {
                states.add(state);
            }
        });
        // A blocked step sets Degraded by itself.
        boolean isExplained = (seen.spec().paused() && !ring.isFounded())
                || plan.steps().stream().anyMatch(step -> step.verdict() instanceof Step.Verdict.Blocked)
                || plan.findings().stream()
                        .anyMatch(finding ->
                                finding.type() == ConditionType.ASLEEP || finding.reason() == Reason.RESTORING);
        if (!isExplained && !ring.isServing() && !ring.isUnknown()) {
            states.add(State.UNAVAILABLE);
            if (ring.isFounded() && ring.doNeededNodesServe()) {
                states.add(State.UNAVAILABLE_WITH_READY_PODS);
            }
        }
        return states;
    }

    private Set<State> lasting(ClusterRef cluster, Set<State> states, Instant now) {
        Noted before = clusters.remove(cluster);
        clusters.values().removeIf(noted -> noted.at().plus(FORGET_AFTER).isBefore(now));
        var ends = new EnumMap<State, Instant>(State.class);
        Set<State> lasting = EnumSet.noneOf(State.class);
        for (State state : states) {
            Instant fresh = now.plusSeconds(state.graceSeconds);
            Instant end = before == null ? fresh : before.ends().getOrDefault(state, fresh);
            ends.put(state, end);
            if (!now.isBefore(end)) {
                lasting.add(state);
            }
        }
        if (!ends.isEmpty()) {
            clusters.put(cluster, new Noted(now, ends));
        }
        return lasting;
    }

    private static Finding cause(Plan plan, RingHealth ring) {
        return plan.remarks().stream()
                .filter(finding -> finding.type() == ConditionType.AVAILABLE)
                .findFirst()
                .orElseGet(() -> new Finding(
                        ConditionType.AVAILABLE,
                        ring.isFounded() ? Reason.QUORUM_MISSING : Reason.NOT_FOUNDED,
                        ring.whyNotServing()));
    }
}
