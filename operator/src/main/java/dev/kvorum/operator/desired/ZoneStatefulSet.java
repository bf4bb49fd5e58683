package dev.kvorum.operator.desired;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpecBuilder;
import java.util.Map;

/**
 * The StatefulSet of one zone. It starts all its pods at once, does not restart them when the template changes, and
 * keeps their volumes. The operator decides when a pod is replaced and what becomes of a volume.
 */
final class ZoneStatefulSet {

    private ZoneStatefulSet() {}

    static StatefulSet of(Blueprint blueprint, String zone) {
        ClusterRef cluster = blueprint.cluster();
        return Stamp.on(new StatefulSetBuilder()
                .withMetadata(cluster.metadata(cluster.statefulSet(zone))
                        .addToLabels(ClusterRef.ZONE, zone)
                        .addToAnnotations(blueprint.zoneSettings(zone).entries(ZoneSettings.KEY))
                        .build())
                .withSpec(spec(blueprint, zone))
                .build());
    }

    private static StatefulSetSpec spec(Blueprint blueprint, String zone) {
        ClusterRef cluster = blueprint.cluster();
        return new StatefulSetSpecBuilder()
                .withServiceName(cluster.nodesService())
                .withReplicas(blueprint.topology().nodes(zone))
                .withPodManagementPolicy("Parallel")
                .withNewUpdateStrategy()
                .withType("OnDelete")
                .endUpdateStrategy()
                .withNewPersistentVolumeClaimRetentionPolicy()
                .withWhenDeleted("Retain")
                .withWhenScaled("Retain")
                .endPersistentVolumeClaimRetentionPolicy()
                .withNewSelector()
                .withMatchLabels(cluster.selector(zone))
                .endSelector()
                .withTemplate(NodePod.template(blueprint, blueprint.zone(zone)))
                .withVolumeClaimTemplates(claim(blueprint, zone))
                .build();
    }

    private static PersistentVolumeClaim claim(Blueprint blueprint, String zone) {
        ClusterRef cluster = blueprint.cluster();
        ZoneSettings zoneSettings = blueprint.zoneSettings(zone);
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName(NodeContainer.DATA)
                .withLabels(zoneSettings.claimsNameTheirInstance() ? cluster.labels() : cluster.labelsOfClaims())
                .addToLabels(ClusterRef.ZONE, zone)
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withVolumeMode("Filesystem")
                .withStorageClassName(zoneSettings.storageClassName())
                .withNewResources()
                .withRequests(Map.of("storage", new Quantity(zoneSettings.volumeSize())))
                .endResources()
                .endSpec()
                .build();
    }
}
