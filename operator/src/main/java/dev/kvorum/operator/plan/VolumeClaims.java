package dev.kvorum.operator.plan;

import dev.kvorum.crds.spec.Storage;
import dev.kvorum.operator.desired.ClaimMark;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.ClaimSeen;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.restore.RestoreCheck;
import dev.kvorum.operator.plan.step.Action;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.step.Step;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Annotates each PersistentVolumeClaim with the cluster and the node whose data it holds. Also deletes the claims of
 * nodes that have left the cluster, if {@code storage.whenScaled} says so.
 */
final class VolumeClaims {
    private VolumeClaims() {}

    static Step mark(Observed seen, DesiredState desired) {
        String restore = new RestoreCheck(seen).mark();
        return Step.proceed(
                "mark claims",
                seen.claims().stream()
                        .flatMap(claim -> mark(seen, desired, claim, restore).stream())
                        .<Action>map(Action.MarkClaim::new)
                        .toList());
    }

    private static Optional<PersistentVolumeClaim> mark(
            Observed seen, DesiredState desired, ClaimSeen claim, @Nullable String restore) {
        Optional<NodeReport> report =
                pod(seen, claim).flatMap(pod -> pod.answer().heard()).filter(node -> node.clusterId() != null);
        var mark = new ClaimMark(
                claim.name(),
                claim.uid(),
                report.map(NodeReport::clusterId).orElse(claim.clusterId()),
                report.map(NodeReport::id).orElse(claim.nodeId()),
                report.isPresent() ? ranAs(seen, claim).orElse(claim.ranAs()) : claim.ranAs(),
                report.isPresent() ? restore : claim.restore(),
                isRetired(seen, desired, claim),
                isGivenUp(seen, desired, claim),
                claim.isSecured() || (report.isPresent() && usesPeerKey(seen)));
        return isMarked(seen, claim, mark)
                ? Optional.empty()
                : Optional.of(mark.of(seen.cluster(), seen.spec().storage().whenDeleted()));
    }

    private static boolean usesPeerKey(Observed seen) {
        return seen.keys().usesPeerKey() && seen.reports().allMatch(node -> node.keys() != null);
    }

    private static boolean isMarked(Observed seen, ClaimSeen claim, ClaimMark mark) {
        boolean mayBeOwned = switch (seen.spec().storage().whenDeleted()) {
            case DELETE -> true;
            case RETAIN -> false;
        };
        return Objects.equals(mark.clusterId(), claim.clusterId())
                && Objects.equals(mark.nodeId(), claim.nodeId())
                && Objects.equals(mark.ranAs(), claim.ranAs())
                && Objects.equals(mark.restore(), claim.restore())
                && mark.isSecured() == claim.isSecured()
                && mark.isRetired() == claim.isRetired()
                && (claim.isGivenUp() || !mark.isGivenUp())
                && claim.owners().contains(seen.cluster().uid()) == mayBeOwned;
    }

    /**
     * If a node is given up by deleting its claim, the StatefulSet makes an empty one. The operator annotates that, so
     * that it goes with the node. It keeps the annotation unless the pod is wanted again.
     */
    private static boolean isGivenUp(Observed seen, DesiredState desired, ClaimSeen claim) {
        String pod = seen.cluster().pod(claim.place().zone(), claim.place().ordinal());
        return claim.isGivenUp()
                ? !desired.roster().wanted().has(claim.place())
                : claim.nodeId() == null && desired.roster().leavers().isGivenUp(pod);
    }

    private static Optional<String> ranAs(Observed seen, ClaimSeen claim) {
        String zone = claim.place().zone();
        return seen.pod(seen.cluster().pod(zone, claim.place().ordinal()))
                .flatMap(seen::madeFrom)
                .map(zoneSettings -> zoneSettings.mark(zone));
    }

    /**
     * Deletes the volume claims of nodes that have left the cluster, once their pods are gone. A claim stays unless
     * {@code storage.whenScaled} is Delete, or it was given up. One that never got a volume goes too, because a later
     * pool of that name would inherit its wrong size or class.
     */
    static Step release(Observed seen, DesiredState desired) {
        boolean deletes = seen.spec().storage().whenScaled() == Storage.Policy.DELETE;
        return Step.proceed(
                "release claims",
                seen.claims().stream()
                        .filter(claim -> (deletes || claim.isGivenUp() || claim.isBlank())
                                && seen.leader().isPresent()
                                && claim.isRetired()
                                && !desired.running().has(claim.place())
                                && pod(seen, claim).isEmpty())
                        .map(claim ->
                                new Action.Remove(claim.reference(seen.cluster()), Reason.REMOVED, "its node has left"))
                        .toList());
    }

    private static boolean isRetired(Observed seen, DesiredState desired, ClaimSeen claim) {
        return seen.leader().isPresent() ? !desired.running().has(claim.place()) : claim.isRetired();
    }

    private static Optional<PodSeen> pod(Observed seen, ClaimSeen claim) {
        return seen.pod(seen.cluster().pod(claim.place().zone(), claim.place().ordinal()));
    }
}
