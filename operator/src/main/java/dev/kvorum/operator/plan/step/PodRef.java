package dev.kvorum.operator.plan.step;

import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.observe.PodSeen;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;

/** Builds a reference to a pod by name and uid, for actions that evict or delete the pod. */
public final class PodRef {

    private PodRef() {}

    public static Pod of(ClusterRef cluster, PodSeen pod) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace(cluster.namespace())
                .withName(pod.name())
                .withUid(pod.uid())
                .endMetadata()
                .build();
    }

    /** A reference whose deletion does not wait for the kubelet, which never answers if its host is gone. */
    public static Pod withoutGrace(ClusterRef cluster, PodSeen pod) {
        Pod reference = of(cluster, pod);
        reference.getMetadata().setDeletionGracePeriodSeconds(0L);
        return reference;
    }
}
