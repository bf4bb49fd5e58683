package dev.kvorum.operator.desired;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;

/**
 * All desired Kubernetes objects of a KVCluster, in the order in which they must be created: the ConfigMap, for
 * example, comes before the pods that mount it.
 */
public final class ClusterObjects {

    private ClusterObjects() {}

    public static List<HasMetadata> of(Blueprint blueprint) {
        var objects = new ArrayList<HasMetadata>();
        objects.add(NodeServiceAccount.of(blueprint));
        ClusterSecrets.names(blueprint.cluster())
                .forEach(name -> objects.add(ClusterSecrets.desired(
                        blueprint.cluster(), name, blueprint.spec().storage().whenDeleted())));
        objects.add(NodeConfigMap.of(blueprint));
        objects.add(NodesService.of(blueprint));
        objects.add(ClientService.of(blueprint));
        objects.add(NodeNetworkPolicy.of(blueprint));
        if (blueprint.topology().size() > 1) {
            objects.add(DisruptionBudget.of(blueprint));
        }
        blueprint.topology().zones().forEach(zone -> objects.add(ZoneStatefulSet.of(blueprint, zone.zone())));
        return objects;
    }
}
