package dev.kvorum.operator.admission;

import dev.kvorum.operator.act.ServerWords;
import dev.kvorum.operator.desired.Stamp;
import dev.kvorum.operator.observe.ClusterView;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.step.Action;
import dev.kvorum.operator.plan.step.Plan;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.step.Step;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Amends a plan: a running pod stays if the API server would refuse its replacement, and a StatefulSet whose pods were
 * refused tries again once they would be admitted. May block.
 */
public record AdmissionCheck(Observed seen, ClusterView view) {

    private static final Logger LOG = Logger.getLogger(AdmissionCheck.class);
    private static final String RETRIED_AT = "kvorum.dev/retried-at";
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

    public Plan amend(Plan plan, Instant now) {
        var steps = new ArrayList<Step>();
        plan.steps().forEach(step -> steps.add(checked(step, plan)));
        if (!seen.spec().paused() && steps.stream().noneMatch(step -> step.verdict() instanceof Step.Verdict.Blocked)) {
            steps.addFirst(Step.proceed(
                    "retry refused pods",
                    seen.statefulSets().flatMap(set -> retry(set, now).stream()).toList()));
        }
        return new Plan(steps, plan.remarks(), plan.running(), plan.clusterId(), plan.lookAgain(), plan.delayedStop());
    }

    private Step checked(Step step, Plan plan) {
        List<Pod> pods = restartedBy(step);
        List<Quotas.Restart> restarts = new ArrayList<>();
        for (Pod pod : pods) {
            String name = pod.getMetadata().getName();
            Optional<StatefulSet> set = seen.pod(name)
                    .flatMap(known -> seen.statefulSet(known.place().zone()));
            Optional<Pod> old = view.labelled(Pod.class, seen.cluster())
                    .filter(live -> live.getMetadata().getName().equals(name))
                    .findFirst();
            if (set.isEmpty() || old.isEmpty() || updates(plan, set.get())) {
                // The replacement would not be the pod that is checked. The change triggers another reconcile.
                return Step.done(step.name());
            }
            restarts.add(new Quotas.Restart(old.get(), DryRun.of(set.get(), name, view)));
        }
        if (restarts.isEmpty()) {
            return step;
        }
        Quotas quotas = quotas();
        Optional<String> refusal = refusal(restarts.getFirst(), quotas);
        if (refusal.isPresent()) {
            return Step.blocked(
                    step.name(),
                    Reason.PODS_REFUSED,
                    pods.getFirst().getMetadata().getName()
                            + " is not restarted, because the API server would refuse its replacement: " + refusal.get()
                            + ". Remove the cause, or revert the change");
        }
        boolean goesAlone = restarts.size() > 1
                && (quotas.exceededBy(restarts).isPresent()
                        || restarts.stream()
                                .anyMatch(restart -> refusal(restart, quotas).isPresent()));
        return goesAlone ? Step.proceed(step.name(), List.of(new Action.Evict(pods.getFirst(), List.of()))) : step;
    }

    /** A restart is the only action of its step. */
    private static List<Pod> restartedBy(Step step) {
        if (!(step.verdict() instanceof Step.Verdict.Proceed(List<Action> actions))) {
            return List.of();
        }
        if (actions.getFirst() instanceof Action.Evict evict) {
            return Stream.concat(Stream.of(evict.pod()), evict.along().stream()).toList();
        }
        return actions.getFirst() instanceof Action.Remove remove && remove.reason() == Reason.NODE_RESTARTED
                ? List.of((Pod) remove.object())
                : List.of();
    }

    private static boolean updates(Plan plan, StatefulSet set) {
        return plan.actions().stream()
                .anyMatch(action -> action instanceof Action.Repair repair
                        && repair.uid().equals(set.getMetadata().getUid())
                        && !annotation(repair.object(), Stamp.ANNOTATION).equals(annotation(set, Stamp.ANNOTATION)));
    }

    private static Optional<String> refusal(Quotas.Restart restart, Quotas quotas) {
        return restart.next().exceedsQuota()
                ? quotas.exceededBy(List.of(restart))
                : restart.next().refusal();
    }

    private Quotas quotas() {
        try {
            return new Quotas(view.quotas(seen.cluster()));
        } catch (KubernetesClientException e) {
            LOG.warnf(
                    "cannot check the quotas of %s before a restart: %s",
                    seen.cluster().name(), ServerWords.of(e));
            return new Quotas(List.of());
        }
    }

    /** The controller's backoff grows to 16 minutes, but any change of the StatefulSet makes it try at once. */
    private Optional<Action> retry(StatefulSet set, Instant now) {
        String name = set.getMetadata().getName();
        if (!seen.refusals().containsKey(name) || wasJustRetried(set, now)) {
            return Optional.empty();
        }
        return IntStream.range(0, set.getSpec().getReplicas())
                .mapToObj(ordinal -> name + "-" + ordinal)
                .filter(pod -> seen.pod(pod).isEmpty())
                .findFirst()
                .filter(pod -> DryRun.of(set, pod, view).refusal().isEmpty())
                .map(_ -> new Action.RetryPods(new StatefulSetBuilder()
                        .withNewMetadata()
                        .withNamespace(seen.cluster().namespace())
                        .withName(name)
                        .withUid(set.getMetadata().getUid())
                        .addToAnnotations(
                                RETRIED_AT, now.truncatedTo(ChronoUnit.SECONDS).toString())
                        .endMetadata()
                        .build()));
    }

    private static boolean wasJustRetried(StatefulSet set, Instant now) {
        try {
            return Duration.between(Instant.parse(annotation(set, RETRIED_AT)), now)
                            .abs()
                            .compareTo(RETRY_INTERVAL)
                    < 0;
        } catch (DateTimeParseException absent) {
            return false;
        }
    }

    private static String annotation(HasMetadata object, String name) {
        return object.getMetadata().getAnnotations().getOrDefault(name, "");
    }
}
