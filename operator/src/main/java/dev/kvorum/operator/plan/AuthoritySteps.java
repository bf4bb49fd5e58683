package dev.kvorum.operator.plan;

import dev.kvorum.crds.status.KVClusterStatus;
import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.NodeReport.State;
import dev.kvorum.operator.node.RingOrder;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.node.Session;
import dev.kvorum.operator.observe.NodeAnswer;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.spec.Buckets;
import dev.kvorum.operator.plan.step.Action;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.step.Step;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps of a pass that involve the authority. The operator opens a session, and creates or changes buckets under
 * it. It stops when another operator has opened a later session.
 */
final class AuthoritySteps {

    private AuthoritySteps() {}

    /**
     * Blocks all steps of the pass if another operator has opened a later session with the cluster. Otherwise the two
     * operators would work against each other.
     */
    static Step check(Observed seen, DesiredState desired) {
        return switch (seen.session()) {
            case Session.None _, Session.Open _ -> Step.done("check the session");
            case Session.Superseded(String why) ->
                Step.blocked(
                        "check the session",
                        Reason.SESSION_SUPERSEDED,
                        "another operator has taken over these nodes, so this one"
                                + " has stopped changing them; remove one of the operators,"
                                + " and restart this one if you keep it. The nodes answered: " + why);
        };
    }

    /**
     * Opens a session with the authority, unless this process has done so before. From then on the authority refuses
     * requests that an earlier operator process still has under way.
     */
    static Step open(Observed seen, DesiredState desired) {
        return switch (seen.session()) {
            case Session.None _ ->
                Step.proceed("open a session", opening(seen).stream().toList());
            case Session.Open _, Session.Superseded _ -> Step.done("open a session");
        };
    }

    private static Optional<Action> opening(Observed seen) {
        return door(seen).map(node -> new Action.OpenSession(node.name(), address(node), clusterId(node)));
    }

    /** Changes the settings of existing buckets, which may free a database number, and then creates new buckets. */
    static Step declareBuckets(Observed seen, DesiredState desired) {
        List<Bucket> fresh = Buckets.fresh(seen);
        List<Bucket> altered = Buckets.altered(seen);
        if ((fresh.isEmpty() && altered.isEmpty()) || seen.ring().isEmpty()) {
            return Step.done("declare buckets");
        }
        List<Action> declarations = door(seen).stream()
                .flatMap(node -> Stream.concat(
                        altered.stream().<Action>map(bucket -> declaration(node, bucket, true)),
                        fresh.stream().<Action>map(bucket -> declaration(node, bucket, false))))
                .toList();
        return declarations.isEmpty()
                ? Step.waiting(
                        "declare buckets",
                        Reason.AUTHORITY_SILENT,
                        "there is no metadata leader (authority), so these buckets cannot be created or changed yet: "
                                + Stream.concat(fresh.stream(), altered.stream())
                                        .map(Bucket::name)
                                        .collect(Collectors.joining(", ")))
                : Step.proceed("declare buckets", declarations);
    }

    static Step deleteBuckets(Observed seen, DesiredState desired) {
        boolean mayOrder = seen.ring().isPresent() && seen.leader().isPresent();
        List<String> ids = mayOrder ? Buckets.toDelete(seen) : List.of();
        return Step.proceed(
                "delete buckets",
                ids.stream()
                        .map(id -> new Action.Order(new RingOrder.DeleteBucket(id), "bucket " + id))
                        .toList());
    }

    /** Gives a busy shard another home, unless the ring has changed since its load was measured. */
    static Step moveHome(Observed seen, DesiredState desired) {
        long epoch = seen.ring().map(RingReport::epoch).orElse(0L);
        boolean mayMove = seen.leader().isPresent() && seen.session() instanceof Session.Open;
        return Step.proceed(
                "move a home",
                seen.advice().home().stream()
                        .filter(move -> mayMove && move.order().epoch() == epoch)
                        .map(move -> new Action.Order(move.order(), move.why()))
                        .toList());
    }

    private static Action declaration(PodSeen node, Bucket bucket, boolean isKnown) {
        return new Action.DeclareBucket(address(node), clusterId(node), bucket, isKnown);
    }

    /**
     * Whether the authority has lost its leader: some nodes serve, but none of them knows a leader. False before the
     * first election, when it is normal that there is none.
     */
    static boolean lostLeader(Observed seen) {
        KVClusterStatus status = seen.status();
        return status != null
                && status.ring() != null
                && status.ring().leader() != null
                && serving(seen).findAny().isPresent()
                && door(seen).isEmpty();
    }

    /**
     * A node that serves and knows the authority's leader. The operator sends its requests there, and the node forwards
     * them to the leader.
     */
    static Optional<PodSeen> door(Observed seen) {
        return serving(seen)
                .filter(pod -> pod.answer() instanceof NodeAnswer.Answered answered
                        && answered.members().stream().anyMatch(MemberReport::leads))
                .findFirst();
    }

    private static Stream<PodSeen> serving(Observed seen) {
        return seen.pods().stream().filter(pod -> pod.address() != null && Roster.is(pod, State.READY));
    }

    private static String address(PodSeen node) {
        return Objects.requireNonNull(node.address());
    }

    private static String clusterId(PodSeen node) {
        return node.answer().heard().map(NodeReport::clusterId).orElseThrow();
    }
}
