package dev.kvorum.operator.reconcile;

import dev.kvorum.crds.KVCluster;
import dev.kvorum.crds.status.KVClusterStatus;
import dev.kvorum.operator.act.Actor;
import dev.kvorum.operator.act.Announcer;
import dev.kvorum.operator.act.Outcome;
import dev.kvorum.operator.act.ServerWords;
import dev.kvorum.operator.admission.AdmissionCheck;
import dev.kvorum.operator.observe.Advice;
import dev.kvorum.operator.observe.ClusterView;
import dev.kvorum.operator.observe.Machines;
import dev.kvorum.operator.observe.NodeAnswer;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.Observer;
import dev.kvorum.operator.plan.Draft;
import dev.kvorum.operator.plan.Planner;
import dev.kvorum.operator.plan.spec.DatabaseMoves;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Plan;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.status.AutoscalerReport;
import dev.kvorum.operator.status.BackupReport;
import dev.kvorum.operator.status.GracePeriods;
import dev.kvorum.operator.status.Journal;
import dev.kvorum.operator.status.StatusReport;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Runs one pass over one KVCluster. Two passes over the same KVCluster never run at the same time. */
public final class ClusterLoop {

    /** Secrets are not watched, so writing one triggers no pass. */
    private static final Duration AFTER_SECRETS = Duration.ofSeconds(1);

    private final Observer observer;
    private final Planner planner;
    private final Actor actor;
    private final Announcer announcer;
    private final InstantSource clock;
    private final GracePeriods grace = new GracePeriods();
    private volatile Consumer<Observed> listener = _ -> {};
    private volatile BiFunction<Observed, Instant, BackupReport> backups = (_, _) -> BackupReport.NONE;
    private volatile Function<Observed, Optional<Advice.Users>> users = _ -> Optional.empty();
    private volatile Function<Observed, Optional<Set<String>>> restoreTargets = _ -> Optional.empty();

    public ClusterLoop(Observer observer, Planner planner, Actor actor, Announcer announcer, InstantSource clock) {
        this.observer = observer;
        this.planner = planner;
        this.actor = actor;
        this.announcer = announcer;
        this.clock = clock;
    }

    /** Sets the listener that gets what each pass has observed, once the pass has acted. It must not block. */
    public void onObserved(Consumer<Observed> told) {
        this.listener = told;
    }

    /** Sets what tells of a cluster's KVUsers, if they are known. It must not block. */
    public void learnUsersFrom(Function<Observed, Optional<Advice.Users>> source) {
        this.users = source;
    }

    /** Sets what names the buckets that a cluster's KVRestores write, if they are known. It must not block. */
    public void learnRestoreTargetsFrom(Function<Observed, Optional<Set<String>>> source) {
        this.restoreTargets = source;
    }

    /** Sets what tends the backups of a cluster, once a pass has done all else but write the status. */
    public void tendBackupsBy(BiFunction<Observed, Instant, BackupReport> tending) {
        this.backups = tending;
    }

    /**
     * Reconciles the KVCluster once: observes it, plans, carries out the plan, and writes status and events.
     *
     * @return time until the next pass, unless an event triggers one earlier
     * @throws PassFailedException if an action failed; the status says so, and the pass must be repeated
     */
    public Optional<Duration> pass(KVCluster resource, ClusterView view) {
        if (resource.getMetadata().getDeletionTimestamp() != null) {
            return Optional.empty();
        }
        Observed seen = observe(resource, view);
        if (seen.pods().stream().anyMatch(pod -> pod.answer() instanceof NodeAnswer.NotAsked)) {
            // Some node has not been polled yet, so nothing can be decided. Its first answer usually triggers the next
            // pass before this delay is over.
            return Optional.of(Duration.ofSeconds(1));
        }
        Draft draft = planner.draft(seen);
        try {
            seen = observer.complete(seen, draft.objects(), view);
        } catch (KubernetesClientException e) {
            throw unread(resource, seen, draft, e);
        }
        Set<String> inQuestion = draft.valid().map(DatabaseMoves::inQuestion).orElse(Set.of());
        return carryOut(resource, seen, plan(draft.after(observer.findEmpty(estimated(seen), inQuestion)), view));
    }

    private Optional<Duration> carryOut(KVCluster resource, Observed seen, Plan plan) {
        Outcome outcome = perform(plan, seen);
        BackupReport tended = backups.apply(seen, clock.instant());
        tell(resource, seen, plan, outcome, tended);
        observer.sample(seen, planner.situation(seen, plan, clock.instant()));
        outcome.failure().ifPresent(failure -> {
            throw new PassFailedException(failure.message());
        });
        return plan.writesSecrets()
                ? Optional.of(AFTER_SECRETS)
                : Stream.concat(plan.lookAgain().stream(), tended.lookAgain().stream())
                        .min(Comparator.naturalOrder());
    }

    /** Without token and keys no node can be asked, so there is nothing true to write into the status. */
    private Observed observe(KVCluster resource, ClusterView view) {
        try {
            Observed seen = observer.observe(resource, view, clock.instant());
            return seen.advised(
                    seen.advice().withUsers(users.apply(seen)).withRestoreTargets(restoreTargets.apply(seen)));
        } catch (KubernetesClientException e) {
            throw new PassFailedException("the operator cannot read the cluster's Secrets: " + ServerWords.of(e));
        }
    }

    private Plan plan(Draft draft, ClusterView view) {
        Instant now = clock.instant();
        Plan plan = planner.plan(
                draft, draft.valid().map(seen -> Machines.read(seen, view, now)).orElse(Machines.NONE), now);
        return draft.valid()
                .map(seen -> grace.amend(seen, new AdmissionCheck(seen, view).amend(plan, now), now))
                .orElse(plan);
    }

    private Outcome perform(Plan plan, Observed seen) {
        if (plan.writesSecrets()) {
            observer.forgetSecrets(seen.cluster());
        }
        return actor.perform(plan.actions(), seen);
    }

    /**
     * Reports in the status that a read from the API server failed, and returns the exception that fails the pass. The
     * read was to check whether objects that the cache lacks really do not exist. Without that answer, nothing is
     * created.
     */
    private PassFailedException unread(KVCluster resource, Observed seen, Draft draft, KubernetesClientException e) {
        String why = "cannot check whether objects exist: " + ServerWords.of(e);
        var failure = new Finding(ConditionType.DEGRADED, Reason.API_REFUSED, why);
        tell(
                resource,
                seen,
                planner.plan(draft, Machines.NONE, clock.instant()),
                new Outcome(List.of(), Optional.of(failure)),
                backups.apply(seen, clock.instant()));
        return new PassFailedException(why);
    }

    private Observed estimated(Observed seen) {
        return planner.dueChange(seen)
                .map(change -> observer.estimate(seen, change))
                .orElse(seen);
    }

    private void tell(KVCluster resource, Observed seen, Plan plan, Outcome performed, BackupReport tended) {
        listener.accept(seen);
        Outcome outcome = AutoscalerReport.addTo(performed, seen);
        KVClusterStatus status = StatusReport.of(seen, plan, outcome, tended, clock.instant());
        announcer.measure(resource, status);
        boolean isOther = !status.equals(seen.status());
        if (isOther) {
            announcer.status(resource, status);
        }
        // A home moves while the cluster is at rest, so the status does not show it yet.
        if (isOther || outcome.deeds().stream().anyMatch(deed -> deed.reason() == Reason.HOME_MOVED)) {
            Journal.news(seen.status(), status.conditions(), outcome.deeds())
                    .forEach(news -> announcer.event(resource, news));
        }
    }
}
