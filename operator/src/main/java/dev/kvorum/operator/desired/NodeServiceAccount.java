package dev.kvorum.operator.desired;

import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;

/** The service account of the nodes. It has no permissions, and its token is not mounted. */
final class NodeServiceAccount {

    private NodeServiceAccount() {}

    static ServiceAccount of(Blueprint blueprint) {
        ClusterRef cluster = blueprint.cluster();
        return Stamp.on(new ServiceAccountBuilder()
                .withMetadata(cluster.metadata(cluster.nodesService())
                        .addToAnnotations(blueprint.spec().pod().serviceAccountAnnotations())
                        .build())
                .withAutomountServiceAccountToken(false)
                .build());
    }
}
