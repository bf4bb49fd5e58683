package dev.kvorum.cli.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The KVCluster of this name, and the objects in its namespace. Each call asks Kubernetes anew. */
public record Resources(KubeApi api, String namespace, String name) {

    /** Of the end that Kubernetes adds to a {@code generateName}. */
    private static final int GENERATED_LENGTH = 5;

    /** The KVClusters of a namespace, or of all if that is empty, by name. */
    public static List<Resources> clusters(KubeApi api, String namespace) {
        String list = api.get(Kind.KVCLUSTERS.path(namespace))
                .orElseThrow(() -> new FailedException(
                        "the KVCluster CRD is not installed in this Kubernetes cluster: install the operator"));
        return Json.items(Json.parse(list), "items").stream()
                .map(each -> new Resources(api, Json.text(each, "metadata", "namespace"), nameOf(each)))
                .sorted(Comparator.comparing(Resources::name))
                .toList();
    }

    public static String nameOf(JsonNode object) {
        return Json.text(object, "metadata", "name");
    }

    /** The condition of this type, or a missing node. */
    public static JsonNode condition(JsonNode object, String type) {
        return Json.items(object, "status", "conditions").stream()
                .filter(each -> Json.text(each, "type").equals(type))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** Whether {@code Ready} is true, and was not judged for an earlier spec. */
    public static boolean isReady(JsonNode object) {
        JsonNode ready = condition(object, "Ready");
        return Json.text(ready, "status").equals("True")
                && ready.path("observedGeneration").asLong(Long.MAX_VALUE)
                        >= object.at("/metadata/generation").asLong();
    }

    /** Whether Kubernetes has refused for lack of a permission. */
    public static boolean isForbidden(FailedException failure) {
        return FailedException.describe(failure).contains("(Forbidden)");
    }

    public JsonNode cluster() {
        return require(Kind.KVCLUSTERS, name);
    }

    /** For after a request to the operator: fails if it will not act on it. */
    public void requireUnpaused() {
        if (cluster().at("/spec/paused").asBoolean()) {
            throw new FailedException("the request is stored, but nothing happens until spec.paused is false");
        }
    }

    public Optional<JsonNode> get(Kind kind, String object) {
        return api.get(kind.path(namespace, object)).map(Json::parse);
    }

    public JsonNode require(Kind kind, String object) {
        return get(kind, object)
                .orElseThrow(() -> new FailedException(
                        kind.plural() + "/" + object + " does not exist in the namespace " + namespace));
    }

    /** The objects that belong to the cluster; of events, all in its namespace. */
    public List<JsonNode> list(Kind kind) {
        return switch (kind) {
            case KVCLUSTERS -> List.of(cluster());
            case EVENTS -> items(kind.path(namespace));
            case KVUSERS, KVBACKUPS, KVRESTORES ->
                items(kind.path(namespace)).stream().filter(this::isNamedBy).toList();
            case STATEFULSETS, PODS, SERVICES, PERSISTENTVOLUMECLAIMS, SECRETS ->
                items(kind.path(namespace) + "?labelSelector=kvorum.dev%2Fcluster%3D" + Kind.checked(name));
        };
    }

    /** The Events about the KVCluster, and about earlier ones of its name. */
    public List<JsonNode> events() {
        return items(Kind.EVENTS.path(namespace)
                + "?fieldSelector=involvedObject.kind%3DKVCluster,involvedObject.name%3D" + Kind.checked(name));
    }

    /** Whether {@code spec.cluster} of the object is this cluster. */
    public boolean isNamedBy(JsonNode object) {
        JsonNode cluster = object.at("/spec/cluster");
        return cluster.path("name").asText(cluster.asText()).equals(name)
                && cluster.path("namespace").asText(namespace).equals(namespace);
    }

    private List<JsonNode> items(String path) {
        return Json.items(Json.parse(api.get(path).orElse("")), "items");
    }

    /** The operator's pods in a namespace; fails if there are none. */
    public List<JsonNode> operators(String where) {
        List<JsonNode> pods =
                items(Kind.PODS.path(where) + "?labelSelector=app.kubernetes.io%2Fcomponent%3Doperator").stream()
                        .filter(pod -> nameOf(pod).contains("kvorum"))
                        .toList();
        if (pods.isEmpty()) {
            throw new FailedException("the namespace " + where + " has no pod of the operator");
        }
        return pods;
    }

    public String log(JsonNode pod, String query) {
        return api.get(Kind.PODS.path(Json.text(pod, "metadata", "namespace"), nameOf(pod)) + "/log?" + query)
                .orElseThrow(() -> new FailedException("the pod is gone"));
    }

    /** The entries of a Secret as texts; none if it does not exist. */
    public Map<String, String> secret(String secret) {
        Map<String, String> entries = new TreeMap<>();
        get(Kind.SECRETS, secret)
                .ifPresent(found -> found.path("data")
                        .forEachEntry((key, value) ->
                                entries.put(key, new String(Base64.getDecoder().decode(value.asText("")), UTF_8))));
        return entries;
    }

    /** Creates an object of Kvorum's group; {@code kind} is spelled as in a manifest. */
    public JsonNode create(String kind, String object, JsonNode spec) {
        return Json.parse(api.create(pathOf(kind), manifest(kind, object, spec)));
    }

    /** The same for a name with a random end, which tells the operator that no manifest in Git has it. */
    public JsonNode createGenerated(String kind, String object, JsonNode spec) {
        ObjectNode manifest = manifest(kind, object, spec);
        manifest.withObject("/metadata").put("generateName", object.substring(0, object.length() - GENERATED_LENGTH));
        return Json.parse(api.create(pathOf(kind), manifest));
    }

    /** What {@link #create} would store. */
    public JsonNode dryRun(String kind, String object, JsonNode spec) {
        return Json.parse(api.dryRun(pathOf(kind), manifest(kind, object, spec)));
    }

    private String pathOf(String kind) {
        return Kind.valueOf(kind.toUpperCase(Locale.ROOT) + "S").path(namespace);
    }

    public ObjectNode manifest(String kind, String object, JsonNode spec) {
        ObjectNode manifest =
                Json.object().put("apiVersion", "kvorum.dev/v1alpha1").put("kind", kind);
        manifest.putObject("metadata").put("name", object).put("namespace", namespace);
        return manifest.set("spec", spec);
    }

    public void patch(Kind kind, String object, JsonNode patch) {
        api.patch(kind, namespace, object, patch);
    }

    /** Sets the annotation {@code kvorum.dev/WORD}, and returns a document that says so. */
    public JsonNode annotate(Kind kind, String object, String word, String text) {
        ObjectNode patch = Json.object();
        patch.withObject("/metadata/annotations").put("kvorum.dev/" + word, text);
        patch(kind, object, patch);
        return Json.object()
                .put("object", kind.plural() + "/" + object)
                .put("annotation", "kvorum.dev/" + word)
                .put("value", text);
    }

    public void delete(Kind kind, String object) {
        api.delete(kind.path(namespace, object));
    }
}
