package dev.kvorum.operator.plan.replace;

import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.node.BootstrapDocument.Node;
import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.observe.DeadNote;
import dev.kvorum.operator.observe.Machines;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** A member with its pod and claim, as far as a replacement needs to know them. */
record Candidate(Observed seen, Machines machines, Node node) {

    static Stream<Candidate> all(Observed seen, Machines machines) {
        return seen.ring().stream()
                .flatMap(ring -> ring.nodes().stream())
                .map(node -> new Candidate(seen, machines, node));
    }

    Stream<Candidate> others() {
        return all(seen, machines).filter(other -> !other.node.equals(node));
    }

    String name() {
        return node.name();
    }

    Optional<PodSeen> pod() {
        return seen.pod(name());
    }

    Optional<MemberReport> member() {
        return seen.member(node.id());
    }

    /** The claim, also while it is being deleted. */
    Optional<PersistentVolumeClaim> anyClaim() {
        return Optional.ofNullable(machines.claims().get(ClusterRef.claimOf(name())));
    }

    Optional<PersistentVolumeClaim> claim() {
        return anyClaim().filter(claim -> !claim.isMarkedForDeletion());
    }

    /** Whether the member has run on its present claim. That of a replacement is new at first. */
    boolean hasRunOnClaim() {
        return claim().filter(claim ->
                        node.id().equals(claim.getMetadata().getAnnotations().get(ClusterRef.NODE_ID)))
                .isPresent();
    }

    boolean isAsked() {
        return claim().filter(Machines::isAsked).isPresent();
    }

    /** Whether neither the operator nor the authority's leader hears the node. False while there is no leader. */
    boolean isDead() {
        return seen.leader().isPresent()
                && report().isEmpty()
                && member().filter(MemberReport::isHeard).isEmpty();
    }

    boolean isDeadFor(Duration time, Instant now) {
        return isDead()
                && claim().filter(claim -> DeadNote.of(claim, now).hasLasted(time, now))
                        .isPresent();
    }

    /** Whether the node has been dead for {@code replaceAfter}. */
    boolean isOverdue(Instant now) {
        return DeadNote.patience(seen.spec())
                .filter(time -> isDeadFor(time, now))
                .isPresent();
    }

    String statefulSet() {
        return name().replaceFirst("-[0-9]+$", "");
    }

    boolean isOfWantedPool() {
        return seen.spec().zones().stream()
                .anyMatch(pool -> seen.cluster().statefulSet(pool.name()).equals(statefulSet()));
    }

    Optional<NodeReport> report() {
        return pod().flatMap(pod -> pod.answer().heard());
    }

    boolean is(NodeReport.State state) {
        return report().filter(report -> report.state() == state).isPresent();
    }

    boolean serves() {
        return is(NodeReport.State.READY)
                && member().filter(MemberReport::isAlive).isPresent();
    }

    /** Whether the volume was declared lost. Of a member that gossip has forgotten, only the ring tells. */
    boolean isLost() {
        return member().map(MemberReport::isLost).orElseGet(() -> isDead() && isIncomplete());
    }

    boolean isIncomplete() {
        return readRows().anyMatch(row -> row.incomplete().contains(node.id()));
    }

    /** The shards whose reads go to this node. The further replica of a move stands last in its row. */
    Stream<RingReport.Row> readRows() {
        RingReport ring = seen.ring().orElseThrow();
        return ring.table().stream()
                .filter(row -> row.replicas().stream().limit(ring.factor()).anyMatch(node.id()::equals));
    }

    /** The other replicas of this node's shards. */
    Stream<Candidate> partners() {
        return others().filter(
                        other -> other.readRows().anyMatch(row -> row.replicas().contains(node.id())));
    }
}
