package dev.kvorum.operator.observe;

import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.Topology.Place;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One PersistentVolumeClaim of a KVCluster. The operator itself has written {@code clusterId}, {@code nodeId} and
 * {@code ranAs} on the claim as annotations; they are null until then.
 *
 * @param clusterId id of the cluster whose data the volume holds
 * @param nodeId id of the node whose data the volume holds
 * @param ranAs hash of the pod settings with which a node last ran on the volume, see {@link
 *     dev.kvorum.operator.desired.ZoneSettings#mark}
 * @param isGivenUp whether the claim has the annotation {@link ClusterRef#REPLACE}
 * @param isSecured whether it has the annotation {@link ClusterRef#SECURED}
 * @param owners uids of the objects that own the claim
 */
public record ClaimSeen(
        String name,
        Place place,
        String uid,
        @Nullable String clusterId,
        @Nullable String nodeId,
        @Nullable String ranAs,
        boolean isRetired,
        boolean isGivenUp,
        boolean isSecured,
        List<String> owners,
        ClaimSize size) {

    static ClaimSeen of(PersistentVolumeClaim claim, Place place) {
        Map<String, String> annotations =
                Objects.requireNonNullElse(claim.getMetadata().getAnnotations(), Map.of());
        return new ClaimSeen(
                claim.getMetadata().getName(),
                place,
                claim.getMetadata().getUid(),
                annotations.get(ClusterRef.CLUSTER_ID),
                annotations.get(ClusterRef.NODE_ID),
                annotations.get(ClusterRef.RAN_AS),
                annotations.containsKey(ClusterRef.RETIRED),
                "true".equals(annotations.get(ClusterRef.REPLACE)),
                annotations.containsKey(ClusterRef.SECURED),
                claim.getMetadata().getOwnerReferences().stream()
                        .map(OwnerReference::getUid)
                        .toList(),
                ClaimSize.of(claim));
    }
}
