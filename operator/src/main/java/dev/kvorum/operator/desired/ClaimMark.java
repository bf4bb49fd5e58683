package dev.kvorum.operator.desired;

import dev.kvorum.crds.spec.Storage;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The annotations and the owner that the operator writes on a node's PersistentVolumeClaim. The annotations say whose
 * data the volume holds. The KVCluster becomes the owner only if the spec wants volumes deleted with it.
 *
 * @param claimUid uid of the observed claim, so that a newer claim of the same name is left alone
 * @param clusterId null while the volume is empty
 * @param nodeId null while the node has not reported its id
 * @param ranAs hash of the pod settings with which a node last ran on the volume; null if unknown
 * @param restore see {@link ClusterRef#RESTORE}
 */
public record ClaimMark(
        String claim,
        String claimUid,
        @Nullable String clusterId,
        @Nullable String nodeId,
        @Nullable String ranAs,
        @Nullable String restore,
        boolean isRetired,
        boolean isGivenUp,
        boolean isSecured) {

    public PersistentVolumeClaim of(ClusterRef cluster, Storage.Policy whenDeleted) {
        var annotations = new TreeMap<String, String>();
        put(annotations, ClusterRef.CLUSTER_ID, clusterId);
        put(annotations, ClusterRef.NODE_ID, nodeId);
        put(annotations, ClusterRef.RAN_AS, ranAs);
        put(annotations, ClusterRef.RESTORE, restore);
        put(annotations, ClusterRef.RETIRED, isRetired ? "true" : null);
        put(annotations, ClusterRef.REPLACE, isGivenUp ? "true" : null);
        put(annotations, ClusterRef.SECURED, isSecured ? "true" : null);
        var mark = new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(cluster.namespace())
                .withName(claim)
                .withUid(claimUid)
                .withAnnotations(annotations)
                .endMetadata()
                .build();
        switch (whenDeleted) {
            case DELETE -> mark.getMetadata().getOwnerReferences().add(cluster.owner());
            case RETAIN -> {
                // Without an owner, the claim stays when the KVCluster is deleted.
            }
        }
        return mark;
    }

    private static void put(TreeMap<String, String> annotations, String key, @Nullable String value) {
        if (value != null) {
            annotations.put(key, value);
        }
    }
}
