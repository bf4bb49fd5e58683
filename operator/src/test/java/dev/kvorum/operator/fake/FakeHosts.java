package dev.kvorum.operator.fake;

import dev.kvorum.operator.desired.ClusterRef;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;

/** Gives each pod a Kubernetes Node with a local volume, and each zone a spare Node. They bear their names. */
public record FakeHosts(Ground ground) {

    static final String IN_USE = "kubernetes.io/pvc-protection";

    /** A running cluster at feature level 10, which replaces a node after a minute. */
    public static FakeHosts ofThree() {
        var hosts = new FakeHosts(Ground.ofThree());
        hosts.ground.change("replaceAfter: 1m");
        hosts.ground.nodes.keys.raiseFeatureLevel(10);
        hosts.ground.runUntilIdle().api.all(Pod.class).forEach(pod -> {
            String name = pod.getMetadata().getName();
            String zone = String.valueOf(pod.getMetadata().getLabels().get(ClusterRef.ZONE));
            hosts.add(name, zone, Instant.EPOCH);
            hosts.add(zone, zone, Instant.EPOCH);
            hosts.tie(name, "kubernetes.io/hostname", name);
        });
        return hosts;
    }

    public void add(String name, String zone, Instant readySince) {
        ground.api.put(Serialization.unmarshal("""
                metadata: {name: %s, labels: {kubernetes.io/hostname: %s, topology.kubernetes.io/zone: %s}}
                spec: {}
                status: {conditions: [{type: Ready, status: "True", lastTransitionTime: "%s"}]}
                """.formatted(name, name, zone, readySince), Node.class));
    }

    /** Lets only the hosts with this label reach the pod's volume. */
    public void tie(String pod, String label, String value) {
        ground.api.put(Serialization.unmarshal("""
                metadata: {name: %s}
                spec:
                  nodeAffinity:
                    required: {nodeSelectorTerms: [{matchExpressions: [{key: %s, operator: In, values: [%s]}]}]}
                """.formatted(pod, label, value), PersistentVolume.class));
        ground.editClaim(pod, claim -> {
            claim.getSpec().setVolumeName(pod);
            claim.getMetadata().setFinalizers(List.of(IN_USE));
        });
    }

    /** The pod's host falls silent, and the operator sees that. The Node stays. */
    public void switchOff(String pod) {
        ground.loseHost(pod);
        ground.api.edit(Node.class, pod, node -> node.setStatus(null));
        ground.passOnce();
    }

    /** The pod's host goes with its Node. */
    public void vanish(String pod) {
        switchOff(pod);
        ground.api.delete(Node.class, pod);
    }

    public void cordon(String host) {
        ground.api.edit(Node.class, host, node -> node.getSpec().setUnschedulable(true));
    }

    public void taint(String host, String key) {
        ground.api.edit(
                Node.class, host, node -> node.getSpec().getTaints().add(new Taint("NoExecute", key, null, null)));
    }
}
