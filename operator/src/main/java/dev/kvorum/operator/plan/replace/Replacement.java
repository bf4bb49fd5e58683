package dev.kvorum.operator.plan.replace;

import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.RingOrder;
import dev.kvorum.operator.observe.DeadNote;
import dev.kvorum.operator.observe.Machines;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.observe.host.HostNote;
import dev.kvorum.operator.plan.health.Copies;
import dev.kvorum.operator.plan.step.Action;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.PodRef;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.step.Step;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans the replacement of a node whose machine is gone, or whose claim a person has annotated: at most one in a pass,
 * and only if {@link SafetyRules} allow it. The StatefulSet then makes a new claim and pod, which rebuilds.
 */
public final class Replacement {

    /** The feature level from which the authority knows {@code onlyIfSafe}. */
    private static final int CHECKING_LEVEL = 10;

    /** Until a node has been dead this long, or for {@code replaceAfter}, the status only calls it down. */
    private static final Duration GONE_AFTER = Duration.ofMinutes(3);

    private final Observed seen;
    private final Machines machines;
    private final Predicate<String> isLeaving;
    private final Instant now;
    private final List<Action> notes = new ArrayList<>();
    private final List<Action> deletions = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();
    private final List<Duration> waits = new ArrayList<>();

    private Replacement(Observed seen, Machines machines, Predicate<String> isLeaving, Instant now) {
        this.seen = seen;
        this.machines = machines;
        this.isLeaving = isLeaving;
        this.now = now;
    }

    /** {@code isLeaving} says of a pod whether a ring change takes all shards from its node. */
    public static Replacement of(Observed seen, Machines machines, Predicate<String> isLeaving, Instant now) {
        var replacement = new Replacement(seen, machines, isLeaving, now);
        if (!seen.spec().asleep() && !machines.claims().isEmpty()) {
            replacement.note();
            machines.hostNotes().forEach(replacement::noteHost);
            Candidate.all(seen, machines).forEach(replacement::freePod);
            Candidate.all(seen, machines).forEach(replacement::judge);
        }
        return replacement;
    }

    /** Whether the authority can check that a replacement is safe. */
    public static boolean isSupported(Observed seen) {
        return seen.reports().anyMatch(node -> node.featureLevel() >= CHECKING_LEVEL);
    }

    /** The command by which a person gives up the volume of this pod, in backticks. */
    public static String command(ClusterRef cluster, String pod) {
        return "`kubectl -n " + cluster.namespace() + " annotate pvc " + ClusterRef.claimOf(pod) + " "
                + ClusterRef.REPLACE + "=true`";
    }

    public Step step() {
        return Step.proceed(
                "replace a node",
                Stream.concat(notes.stream(), deletions.stream()).toList());
    }

    /** Holds restarts back, to which a running node that is being replaced still looks healthy. */
    public Step beforeRestarts() {
        return deletions.isEmpty()
                ? Step.done("await the replacement")
                : Step.waiting("await the replacement", Reason.NODES_STARTING, "a node is being replaced");
    }

    public List<Finding> findings() {
        return List.copyOf(findings);
    }

    /** Time until {@code replaceAfter} ends for the next node. */
    public Optional<Duration> lookAgain() {
        return waits.stream().filter(Duration::isPositive).min(Comparator.naturalOrder());
    }

    /** Without a leader nobody is known to be dead, so the notes of silent nodes are left to lapse. */
    private void note() {
        var unneeded = new TreeMap<>(machines.claims());
        Candidate.all(seen, machines).forEach(it -> {
            it.claim().filter(_ -> it.isDead()).ifPresent(this::noteDead);
            if (it.isDead()
                    || it.isAsked()
                    || (seen.leader().isEmpty() && it.report().isEmpty())) {
                unneeded.remove(ClusterRef.claimOf(it.name()));
            }
        });
        unneeded.values().stream()
                .filter(claim -> Machines.isNoted(claim) && !claim.isMarkedForDeletion())
                .forEach(claim ->
                        notes.add(new Action.NoteClaim(patch(claim, null, ClusterRef.DEAD, ClusterRef.REPLACING))));
    }

    private void noteHost(String name, HostNote note) {
        Optional.ofNullable(machines.claims().get(name))
                .ifPresent(claim -> notes.add(new Action.NoteClaim(patch(claim, note.text(), HostNote.ANNOTATION))));
    }

    private void noteDead(PersistentVolumeClaim claim) {
        DeadNote note = DeadNote.of(claim, now);
        if (!note.text().equals(claim.getMetadata().getAnnotations().get(ClusterRef.DEAD))) {
            notes.add(new Action.NoteClaim(patch(claim, note.text(), ClusterRef.DEAD)));
        }
        DeadNote.patience(seen.spec())
                .ifPresent(time -> waits.add(Duration.between(now, note.from().plus(time))));
    }

    /**
     * Deletes a pod that keeps a replaced claim from going, or waits for one that is gone. The StatefulSet may have
     * made it while it still saw the old claim, and before Kubernetes 1.27 it makes a claim only together with a pod.
     */
    private void freePod(Candidate it) {
        boolean isReplaced = it.anyClaim()
                .map(claim -> claim.isMarkedForDeletion() && Machines.isBegun(claim))
                .orElseGet(it::isLost);
        if (isReplaced) {
            pod(it).ifPresent(pod -> deletions.add(new Action.Remove(pod, Reason.REMOVED, "its PVC was replaced")));
        }
    }

    private void judge(Candidate it) {
        boolean leaves = isLeaving.test(it.name());
        if (leaves && (it.isAsked() || !it.hasRunOnClaim())) {
            // It is given up already.
            return;
        }
        if (leaves && isAbandoned(it)) {
            notes.add(new Action.NoteClaim(patch(it.claim().orElseThrow(), "true", ClusterRef.REPLACE)));
        } else if (it.isAsked() || isGone(it)) {
            var rules = new SafetyRules(seen, machines, it, now);
            (leaves ? rules.againstGivingUp() : rules.againstReplacing())
                    .or(() -> deletions.stream().findAny().map(_ -> "another replacement or rebuild is running"))
                    .ifPresentOrElse(rule -> sayHeld(it, rule), () -> begin(it));
        } else if (it.isDead() && it.isLost() && !it.hasRunOnClaim()) {
            sayReplaced(it);
        }
    }

    private boolean isGone(Candidate it) {
        return it.isDeadFor(GONE_AFTER, now)
                || (it.isDead() && it.claim().filter(Machines::isBegun).isPresent())
                || it.isOverdue(now);
    }

    /** The gone nodes of a pool that has left the spec are given up together, because moves wait for each. */
    private boolean isAbandoned(Candidate it) {
        return it.isOverdue(now)
                && !it.isOfWantedPool()
                && new SafetyRules(seen, machines, it, now).notGone().isEmpty()
                && new Copies(seen, seen.ring().orElseThrow())
                        .risk(it.node().id())
                        .isEmpty();
    }

    /** The request goes to another node, because a running one ends as soon as its volume is lost. */
    private void begin(Candidate it) {
        List<String> witnesses = Stream.concat(
                        it.partners(), it.others().filter(Candidate::serves).limit(1))
                .flatMap(other -> other.pod().map(PodSeen::address).stream())
                .distinct()
                .toList();
        if (witnesses.isEmpty() || !hasSession()) {
            return;
        }
        PersistentVolumeClaim claim = it.claim().orElseThrow();
        var order = new RingOrder.LoseIfSafe(
                it.node().id(), it.member().map(MemberReport::volumeId).orElse(null));
        deletions.add(new Action.Replace(
                it.name(),
                patch(claim, "true", ClusterRef.REPLACING),
                order,
                witnesses,
                it.isAsked(),
                then(it, claim)));
        sayReplaced(it);
    }

    /** The step before opens a session, if need be, through a node that serves and knows the leader. */
    private boolean hasSession() {
        return seen.answers()
                .anyMatch(answer -> answer.report().state() == NodeReport.State.READY
                        && answer.members().stream().anyMatch(MemberReport::leads));
    }

    /** A leaving node keeps its claim until it is retired, as if a person had given it up. */
    private List<Action> then(Candidate it, PersistentVolumeClaim claim) {
        if (isLeaving.test(it.name())) {
            return List.of(new Action.NoteClaim(patch(claim, "true", ClusterRef.REPLACE)));
        }
        return Stream.<HasMetadata>concat(Stream.of(patch(claim, null)), pod(it).stream())
                .<Action>map(object -> new Action.Remove(object, Reason.REMOVED, "its node is replaced"))
                .toList();
    }

    private Optional<Pod> pod(Candidate it) {
        return it.pod().map(pod -> PodRef.withoutGrace(seen.cluster(), pod));
    }

    private void sayHeld(Candidate it, String rule) {
        if (!it.isAsked() && it.isLost() && !it.hasRunOnClaim()) {
            say(it.name() + " is being replaced, and its new pod has not started. The new PVC is kept: " + rule);
            return;
        }
        String command = command(seen.cluster(), it.name());
        say(it.name() + " is not replaced: " + rule
                + (it.isAsked()
                        ? ". To withdraw the request: " + command.replace("=true", "-")
                        : ". To replace it without the delay and the host check: " + command));
    }

    private void sayReplaced(Candidate it) {
        boolean lingers = it.anyClaim().isPresent() && it.claim().isEmpty();
        say(it.name() + " is being replaced" + (lingers ? "; its deleted PVC is waiting for its finalizers" : ""));
    }

    private void say(String message) {
        findings.add(new Finding(ConditionType.DEGRADED, Reason.NODE_GONE, message));
    }

    /** A merge patch that gives these annotations one value, or removes them. It fits no later claim of this name. */
    private PersistentVolumeClaim patch(PersistentVolumeClaim claim, @Nullable String value, String... keys) {
        PersistentVolumeClaim patch = new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(seen.cluster().namespace())
                .withName(claim.getMetadata().getName())
                .withUid(claim.getMetadata().getUid())
                .endMetadata()
                .build();
        patch.getMetadata().setAnnotations(new TreeMap<>());
        Stream.of(keys).forEach(key -> patch.getMetadata().getAnnotations().put(key, value));
        return patch;
    }
}
