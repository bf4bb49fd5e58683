package dev.kvorum.crds.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The status that the operator reports for one cluster.
 *
 * @param observedGeneration the generation of the spec for which this status was computed
 * @param clusterId the uid of the KVCluster that created the cluster; the data keeps it even if the KVCluster is
 *     deleted and applied again
 * @param replicas the number of pods that the StatefulSets ask for
 * @param nodes the number of ready nodes and of all nodes, such as {@code 2/3}
 * @param selector labels of the pods, for the scale subresource
 * @param journal the last 20 actions of the operator and changes of conditions, oldest first, each as {@code <time>
 *     <reason>: <text>}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record KVClusterStatus(
        @JsonPropertyDescription("The generation of the spec that this status describes.") @Nullable
        Long observedGeneration,

        @JsonPropertyDescription("A one-word summary. Programs should read conditions instead.")
        @Size(max = 32)
        @Nullable
        String phase,

        @JsonPropertyDescription("The permanent ID of the cluster's data.") @Size(max = 64) @Nullable
        String clusterId,

        @JsonPropertyDescription("Desired number of nodes in all StatefulSets.") @StatusReplicas @Nullable
        Integer replicas,

        @JsonPropertyDescription("Number of ready nodes.") @Nullable
        Integer readyReplicas,

        @JsonPropertyDescription("Ready nodes out of all nodes.") @Size(max = 16) @Nullable
        String nodes,

        @JsonPropertyDescription("Number of zones that have nodes.") @Nullable
        Integer zones,

        @JsonPropertyDescription("Version that the nodes report; a range while they differ.") @Size(max = 64) @Nullable
        String version,

        @JsonPropertyDescription("Labels of the pods, for the scale subresource.")
        @LabelSelector
        @Size(max = 512)
        @Nullable
        String selector,

        @JsonPropertyDescription("The ring, which assigns shards to nodes.") @Nullable
        RingStatus ring,

        @JsonPropertyDescription("Nodes that are copying their shards from other replicas.")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @Size(max = RebuildStatus.MAX_LISTED)
        List<RebuildStatus> rebuilds,

        @JsonPropertyDescription("The autoscaler's last decision.") @Nullable
        AutoscalerStatus autoscaler,

        @JsonPropertyDescription("Where clients connect inside the Kubernetes cluster.") @Nullable
        Endpoints endpoints,

        @JsonPropertyDescription("The state of the cluster, as standard Kubernetes conditions.") @Size(max = 16)
        List<Condition> conditions,

        @JsonPropertyDescription("The last 20 actions and condition changes, oldest first.") @Size(max = 20)
        List<@Size(max = 256) String> journal,

        @JsonPropertyDescription("Backups and rehearsals, if spec.backup is set.") @Nullable
        BackupStatus backup,

        @JsonPropertyDescription("The existing buckets, including those removed from the spec. Those of"
                + " KVUsers come last, and are left out beyond 128.")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @Size(max = BucketStatus.MAX_LISTED)
        List<BucketStatus> buckets) {

    public KVClusterStatus {
        buckets = List.copyOf(Objects.requireNonNullElse(buckets, List.of()));
        rebuilds = List.copyOf(Objects.requireNonNullElse(rebuilds, List.of()));
        conditions = List.copyOf(Objects.requireNonNullElse(conditions, List.of()));
        journal = List.copyOf(Objects.requireNonNullElse(journal, List.of()));
    }
}
