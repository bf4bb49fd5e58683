package dev.kvorum.operator.desired;

import dev.kvorum.crds.spec.PodSettings;
import dev.kvorum.crds.spec.Zone;
import dev.kvorum.operator.desired.store.StoreVolume;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import java.util.List;
import java.util.Map;

/** The pod in which a node runs. It may run in namespaces that enforce the Pod Security profile "restricted". */
final class NodePod {

    /**
     * Annotation that tells the Kubernetes Cluster Autoscaler that the pod's {@code /tmp} volume may be lost. Without
     * it, the Cluster Autoscaler would never remove a host on which one of our pods runs.
     */
    private static final String SCRATCH_IS_NO_DATA = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";

    private static final String DEFAULT_CONTAINER = "kubectl.kubernetes.io/default-container";
    private static final Long USER = 10_001L;
    private static final long GRACE_SECONDS = 60;

    private NodePod() {}

    static PodTemplateSpec template(Blueprint blueprint, Zone zone) {
        ClusterRef cluster = blueprint.cluster();
        ZoneSettings zoneSettings = blueprint.zoneSettings(zone.name());
        PodSettings pod = zoneSettings.pod();
        return new PodTemplateSpecBuilder()
                .withNewMetadata()
                .withLabels(pod.labels())
                .addToLabels(cluster.labels())
                .addToLabels(cluster.selector(zone.name()))
                .withAnnotations(
                        zoneSettings.isFirstRendering() ? Map.of() : Map.of(SCRATCH_IS_NO_DATA, NodeContainer.SCRATCH))
                .addToAnnotations(
                        zoneSettings.namesDefaultContainer()
                                ? Map.of(DEFAULT_CONTAINER, ClusterRef.CONTAINER)
                                : Map.of())
                .addToAnnotations(pod.annotations())
                .addToAnnotations(identity(pod))
                .endMetadata()
                .withSpec(spec(blueprint, zone))
                .build();
    }

    /** A cloud gives a pod its identity when the pod is made, so other annotations of the account need new pods. */
    private static Map<String, String> identity(PodSettings pod) {
        return pod.serviceAccountAnnotations().isEmpty()
                ? Map.of()
                : Map.of("kvorum.dev/account-hash", Stamp.hash(pod.serviceAccountAnnotations()));
    }

    private static PodSpec spec(Blueprint blueprint, Zone zone) {
        ClusterRef cluster = blueprint.cluster();
        ZoneSettings zoneSettings = blueprint.zoneSettings(zone.name());
        PodSettings pod = zoneSettings.pod();
        return new PodSpecBuilder()
                .withServiceAccountName(cluster.nodesService())
                .withAutomountServiceAccountToken(false)
                .withTerminationGracePeriodSeconds(GRACE_SECONDS)
                .withNodeSelector(Placement.nodeSelector(zone, zoneSettings.architecture()))
                .withAffinity(Placement.affinity(blueprint, zone))
                .withTolerations(
                        pod.tolerations().stream().map(NodePod::toleration).toList())
                .withPriorityClassName(pod.priorityClassName())
                .withImagePullSecrets(pod.imagePullSecrets().stream()
                        .map(LocalObjectReference::new)
                        .toList())
                .withSecurityContext(restricted(zoneSettings))
                .withContainers(NodeContainer.of(blueprint, zone))
                .withVolumes(volumes(cluster, NodeConfigMap.settingsOf(zoneSettings)))
                .addAllToVolumes(zoneSettings.ofStores(StoreVolume::volume))
                .addAllToVolumes(keys(cluster, zoneSettings))
                .build();
    }

    /**
     * The user and group ids of a pod. The image runs under any user id with group 0. With {@code OnRootMismatch}
     * Kubernetes changes the group of the volume's files only if it is wrong, and not at each start, which would take
     * long for a large volume.
     */
    private static PodSecurityContext restricted(ZoneSettings zoneSettings) {
        boolean isOurs = zoneSettings.users() != Users.ASSIGNED;
        return new PodSecurityContextBuilder()
                .withRunAsNonRoot(true)
                .withRunAsUser(isOurs ? USER : null)
                .withRunAsGroup(isOurs ? Long.valueOf(0) : null)
                .withFsGroup(isOurs ? USER : null)
                .withFsGroupChangePolicy("OnRootMismatch")
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .build();
    }

    private static List<Volume> volumes(ClusterRef cluster, String settingsKey) {
        return List.of(
                new VolumeBuilder()
                        .withName(NodeContainer.CONFIG)
                        .withNewConfigMap()
                        .withName(cluster.configMap())
                        .addNewItem()
                        .withKey(settingsKey)
                        .withPath(NodeConfigMap.SETTINGS)
                        .endItem()
                        .endConfigMap()
                        .build(),
                secret(NodeContainer.ADMIN, cluster.adminSecret()),
                new VolumeBuilder()
                        .withName(NodeContainer.SCRATCH)
                        .withNewEmptyDir()
                        .endEmptyDir()
                        .build());
    }

    private static List<Volume> keys(ClusterRef cluster, ZoneSettings zoneSettings) {
        return zoneSettings.mountsKeys() ? List.of(secret(NodeContainer.KEYS, cluster.keysSecret())) : List.of();
    }

    private static Volume secret(String volume, String secret) {
        return new VolumeBuilder()
                .withName(volume)
                .withNewSecret()
                .withSecretName(secret)
                .endSecret()
                .build();
    }

    private static Toleration toleration(PodSettings.Toleration toleration) {
        return new TolerationBuilder()
                .withKey(toleration.key())
                .withOperator(toleration.operator())
                .withValue(toleration.value())
                .withEffect(toleration.effect())
                .withTolerationSeconds(toleration.tolerationSeconds())
                .build();
    }
}
