package dev.kvorum.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Node;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A KVCluster with its StatefulSets, pods and claims at one moment. An absent object is a missing JSON node. */
record ClusterObjects(JsonNode items) {

    static final String LABEL = "kvorum.dev/cluster";

    /** Needs one call of kubectl, for which the KVCluster itself must have the {@link #LABEL}. */
    static ClusterObjects of(Ground ground, String namespace, String cluster) {
        return new ClusterObjects(ground.get("kvc,sts,pods,pvc", "-n", namespace, "-l", LABEL + "=" + cluster)
                .path("items"));
    }

    /** One field of each pod, by the pod's name. */
    Map<String, String> pods(String pointer) {
        return fields("Pod", pointer);
    }

    Map<String, String> claims(String pointer) {
        return fields("PersistentVolumeClaim", pointer);
    }

    Map<String, String> statefulSets(String pointer) {
        return fields("StatefulSet", pointer);
    }

    /** The ids of the containers, which change with each restart. */
    Map<String, String> processes() {
        return pods("/status/containerStatuses/0/containerID");
    }

    String hostOf(String pod) {
        return Objects.requireNonNull(pods("/spec/nodeName").get(pod), pod);
    }

    /** The name of the pod's PersistentVolume; empty while it has none. */
    String volumeOf(String pod) {
        return claims("/spec/volumeName").getOrDefault("data-" + pod, "");
    }

    List<Node> readyNodes() {
        return all("Pod")
                .filter(pod -> !pod.path("metadata").has("deletionTimestamp"))
                .filter(pod -> condition(pod, "Ready").path("status").asText().equals("True"))
                .map(Node::of)
                .toList();
    }

    JsonNode cluster() {
        return all("KVCluster").findFirst().orElseGet(MissingNode::getInstance);
    }

    /** A condition of the KVCluster as "True Reason: message"; empty while it judges an earlier spec. */
    String says(String type) {
        JsonNode found = condition(cluster(), type);
        return found.path("observedGeneration").equals(cluster().at("/metadata/generation"))
                ? found.path("status").asText() + " " + found.path("reason").asText() + ": "
                        + found.path("message").asText()
                : "";
    }

    static JsonNode condition(JsonNode object, String type) {
        return object.at("/status/conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asText().equals(type))
                .findFirst()
                .orElseGet(MissingNode::getInstance);
    }

    private Map<String, String> fields(String kind, String pointer) {
        var fields = new TreeMap<String, String>();
        all(kind)
                .forEach(object -> fields.put(
                        object.at("/metadata/name").asText(), object.at(pointer).asText()));
        return fields;
    }

    private Stream<JsonNode> all(String kind) {
        return items.valueStream().filter(object -> object.path("kind").asText().equals(kind));
    }
}
