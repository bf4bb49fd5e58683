package dev.kvorum.operator.observe;

import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.Topology.Place;
import dev.kvorum.operator.observe.host.HostNote;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One PersistentVolumeClaim of a KVCluster. The operator itself has written {@code clusterId}, {@code nodeId} and
 * {@code ranAs} on the claim as annotations; they are null until then.
 *
 * @param clusterId id of the cluster whose data the volume holds
 * @param nodeId id of the node whose data the volume holds
 * @param ranAs hash of the pod settings with which a node last ran on the volume, see {@link
 *     dev.kvorum.operator.desired.ZoneSettings#mark}
 * @param restore its annotation {@link ClusterRef#RESTORE}
 * @param isGivenUp whether the claim has the annotation {@link ClusterRef#REPLACE}
 * @param isSecured whether it has the annotation {@link ClusterRef#SECURED}
 * @param owners uids of the objects that own the claim
 * @param isBlank whether it is pending, names no volume or source of data, and never held a node
 */
public record ClaimSeen(
        String name,
        Place place,
        String uid,
        @Nullable String clusterId,
        @Nullable String nodeId,
        @Nullable String ranAs,
        @Nullable String restore,
        boolean isRetired,
        boolean isGivenUp,
        boolean isSecured,
        List<String> owners,
        ClaimSize size,
        boolean isBlank,
        Optional<HostNote> host) {

    static ClaimSeen of(PersistentVolumeClaim claim, Place place) {
        Map<String, String> annotations =
                Objects.requireNonNullElse(claim.getMetadata().getAnnotations(), Map.of());
        ClaimSize size = ClaimSize.of(claim);
        return new ClaimSeen(
                claim.getMetadata().getName(),
                place,
                claim.getMetadata().getUid(),
                annotations.get(ClusterRef.CLUSTER_ID),
                annotations.get(ClusterRef.NODE_ID),
                annotations.get(ClusterRef.RAN_AS),
                annotations.get(ClusterRef.RESTORE),
                annotations.containsKey(ClusterRef.RETIRED),
                "true".equals(annotations.get(ClusterRef.REPLACE)),
                annotations.containsKey(ClusterRef.SECURED),
                claim.getMetadata().getOwnerReferences().stream()
                        .map(OwnerReference::getUid)
                        .toList(),
                size,
                size.gotBytes() == 0
                        && !annotations.containsKey(ClusterRef.CLUSTER_ID)
                        && namesNoVolume(claim.getSpec()),
                HostNote.of(claim));
    }

    private static boolean namesNoVolume(@Nullable PersistentVolumeClaimSpec spec) {
        return spec != null
                && Objects.requireNonNullElse(spec.getVolumeName(), "").isEmpty()
                && spec.getSelector() == null
                && spec.getDataSource() == null
                && spec.getDataSourceRef() == null;
    }

    /** Names this claim for a deletion. It fits no later claim of the same name. */
    public PersistentVolumeClaim reference(ClusterRef cluster) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(cluster.namespace())
                .withName(name)
                .withUid(uid)
                .endMetadata()
                .build();
    }
}
