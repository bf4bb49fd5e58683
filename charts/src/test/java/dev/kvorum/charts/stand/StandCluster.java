package dev.kvorum.charts.stand;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.objects.Agent;
import dev.kvorum.local.objects.DeleteOptions;
import dev.kvorum.local.objects.Meta;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A handle with which a test creates, changes and inspects one KVCluster on the test's API server. Unlike the
 * operator's requests, its calls are not checked against permissions.
 */
public record StandCluster(Agent user, String namespace, String name) {

    /** The spec of three nodes with small volumes. */
    public static final String THREE = """
            replicas: 3
            shards: 16
            zones: [{name: zone-a}, {name: zone-b}, {name: zone-c}]
            storage: {size: 1Gi}
            """;

    private static final String OPEN = "security: {tls: Optional, anonymous: true}";
    private static final String CLUSTERS = "kvclusters.kvorum.dev";

    /** Creates the KVCluster, or changes its spec. Unless that says otherwise it is open, as nodes without TLS need. */
    public void ask(String spec) {
        ObjectNode wanted = Json.parseDocuments(OPEN)
                .getFirst()
                .setAll(Json.parseDocuments(spec).getFirst());
        Optional<ObjectNode> live = live();
        if (live.isPresent()) {
            user.edit(CLUSTERS, live.get(), now -> now.set("spec", wanted));
            return;
        }
        ObjectNode cluster = Json.object();
        cluster.putObject("metadata").put("namespace", namespace).put("name", name);
        cluster.set("spec", wanted);
        user.create(CLUSTERS, cluster);
    }

    public void annotate(String key, String text) {
        user.edit(CLUSTERS, live().orElseThrow(), now -> {
            now.withObject("/metadata/annotations").put(key, text);
        });
    }

    /** Creates an unrelated pod under a name that the cluster will need for one of its own. */
    public ObjectNode takePodName(String ending) {
        ObjectNode pod = Json.object();
        pod.putObject("metadata").put("namespace", namespace).put("name", name + ending);
        ObjectNode container = pod.putObject("spec").putArray("containers").addObject();
        container.put("name", "other").put("image", "other:broken");
        return user.create("pods", pod);
    }

    /** Deletes the KVCluster; the garbage collector then deletes what it owns. */
    public void delete() {
        live().ifPresent(cluster -> user.delete(CLUSTERS, cluster, DeleteOptions.now(Meta.uid(cluster))));
    }

    /** Also removes the events and PVCs, which the controllers would otherwise look at after every change. */
    public void deleteNamespace() {
        user.delete("namespaces", user.find("namespaces", "", namespace).orElseThrow(), DeleteOptions.plain());
    }

    public Optional<ObjectNode> live() {
        return user.find(CLUSTERS, namespace, name);
    }

    /** Whether a condition is True. */
    public boolean holds(String condition) {
        return live().stream()
                .flatMap(cluster -> cluster.at("/status/conditions").valueStream())
                .anyMatch(live -> live.path("type").asText().equals(condition)
                        && live.path("status").asText().equals("True"));
    }

    /** The messages of the KVCluster's conditions. */
    public List<String> messages() {
        return live().stream()
                .flatMap(cluster -> cluster.at("/status/conditions").valueStream())
                .map(condition -> condition.path("message").asText())
                .toList();
    }

    public List<ObjectNode> pods() {
        return objects("pods");
    }

    /** The objects of this resource type that the operator created for the KVCluster. */
    public List<ObjectNode> objects(String resource) {
        return user.list(resource, namespace).stream()
                .filter(object -> object.at("/metadata/labels/app.kubernetes.io~1managed-by")
                        .asText()
                        .equals("kvorum-operator"))
                .toList();
    }

    /** Simulates a manual edit of each object of this resource type that the operator created for the KVCluster. */
    public void edit(String resource, Consumer<ObjectNode> change) {
        objects(resource).forEach(object -> user.edit(resource, object, change));
    }

    /** Creates a KVBackup or a KVRestore of this cluster, from YAML without {@code spec.cluster}. */
    public void wish(String resource, String yaml) {
        ObjectNode wish = Json.parseDocuments(yaml).getFirst();
        wish.withObject("/metadata").put("namespace", namespace);
        wish.withObject("/spec/cluster").put("name", name);
        user.create(resource, wish);
    }

    /** The reasons of the first condition of all objects of this type in the namespace. */
    public List<String> reasons(String resource) {
        return user.list(resource, namespace).stream()
                .map(object -> object.at("/status/conditions/0/reason").asText())
                .toList();
    }
}
