package dev.kvorum.operator.plan.sleep;

import dev.kvorum.operator.desired.Stamp;
import dev.kvorum.operator.desired.Topology;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.store.PointWait;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts a cluster to sleep by giving its StatefulSets no replicas. The nodes are told nothing: for them it is an orderly
 * stop of all, after which ring changes and rebuilds go on. Each StatefulSet notes how many pods it had, so that the
 * same nodes wake, whatever the spec says by then.
 */
public final class Sleep {

    private static final String NODES_AWAKE = "kvorum.dev/replicas-awake";

    private static final Set<Reason> TOLD_ASLEEP = EnumSet.of(
            Reason.PAUSED_BY_SPEC,
            Reason.NAME_TAKEN,
            Reason.INVALID_SPEC,
            Reason.KEYS_ELSEWHERE,
            Reason.VOLUME_CANNOT_GROW,
            Reason.VOLUMES_GROWING,
            Reason.VOLUMES_LARGER);

    private Sleep() {}

    /** Whether the cluster is to have no pods. A paused one stays as it is. */
    public static boolean isOn(Observed seen) {
        boolean hasBegun = seen.statefulSets().anyMatch(set -> noted(set).isPresent());
        return seen.spec().paused()
                ? hasBegun
                : seen.spec().asleep() && (hasBegun || !(wouldLoseVolume(seen) || new PointWait(seen).delaysSleep()));
    }

    /** Whether the sleep begins as soon as the change log has a last recovery point. */
    public static boolean isImminent(Observed seen) {
        return seen.spec().asleep() && !seen.spec().paused() && !isOn(seen) && !wouldLoseVolume(seen);
    }

    /** A claim that was deleted by mistake lasts only as long as its pod. */
    private static boolean wouldLoseVolume(Observed seen) {
        return seen.pods().stream().anyMatch(pod -> pod.ready() && seen.isLosingClaim(pod.name()));
    }

    /** How many pods the StatefulSet has, or had before the sleep. */
    public static int nodesAwake(StatefulSet set) {
        return noted(set).orElse(set.getSpec().getReplicas());
    }

    private static Optional<Integer> noted(StatefulSet set) {
        return Optional.ofNullable(set.getMetadata().getAnnotations().get(NODES_AWAKE))
                .filter(nodes -> nodes.matches("[0-9]{1,3}"))
                .map(Integer::valueOf);
    }

    /** The desired objects as they are in sleep, if it is on. A disruption budget without pods would raise alerts. */
    public static List<HasMetadata> objects(Observed seen, List<HasMetadata> awake) {
        if (!isOn(seen)) {
            return awake;
        }
        return awake.stream()
                .filter(object -> !(object instanceof PodDisruptionBudget))
                .map(object -> object instanceof StatefulSet set ? asleep(set) : object)
                .toList();
    }

    private static StatefulSet asleep(StatefulSet awake) {
        return Stamp.on(new StatefulSetBuilder(awake)
                .editMetadata()
                .addToAnnotations(NODES_AWAKE, String.valueOf(awake.getSpec().getReplicas()))
                .endMetadata()
                .editSpec()
                .withReplicas(0)
                .endSpec()
                .build());
    }

    /** The pods that are to run now, of those that run when the cluster is awake. */
    public static Topology running(Observed seen, Topology awake) {
        return isOn(seen)
                ? new Topology(awake.zones().stream()
                        .map(size -> new Topology.ZoneSize(size.zone(), 0))
                        .toList())
                : awake;
    }

    /** Adds the state of the sleep to these findings, and drops those that come from the lack of nodes. */
    public static Stream<Finding> findings(Observed seen, List<Finding> awake) {
        if (isOn(seen)) {
            return Stream.concat(state(seen), awake.stream().filter(finding -> TOLD_ASLEEP.contains(finding.reason())));
        }
        if (isImminent(seen)) {
            String wait = "waiting up to 30 s for a last recovery point before the nodes stop";
            return Stream.concat(
                    Stream.of(new Finding(ConditionType.PROGRESSING, Reason.FALLING_ASLEEP, wait)), awake.stream());
        }
        String why = "spec.asleep is postponed, because stopping a pod whose PVC was deleted would remove its volume";
        return seen.spec().asleep() && !seen.spec().paused()
                ? Stream.concat(
                        awake.stream(), Stream.of(new Finding(ConditionType.DEGRADED, Reason.CLAIM_DELETED, why)))
                : awake.stream();
    }

    private static Stream<Finding> state(Observed seen) {
        if (seen.pods().isEmpty()) {
            return Stream.of(new Finding(
                    ConditionType.ASLEEP,
                    Reason.ASLEEP,
                    "no node is running, and the volumes are kept; set spec.asleep to false to start the cluster"));
        }
        String pods = seen.pods().stream().map(PodSeen::name).collect(Collectors.joining(", "));
        return Stream.of(ConditionType.ASLEEP, ConditionType.PROGRESSING)
                .map(type -> new Finding(type, Reason.FALLING_ASLEEP, "waiting for pods to stop: " + pods));
    }
}
