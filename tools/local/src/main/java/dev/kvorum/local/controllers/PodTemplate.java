package dev.kvorum.local.controllers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.objects.Meta;
import java.util.ArrayList;
import java.util.List;

/** Names and builds the pods and volume claims that a StatefulSet describes. */
final class PodTemplate {

    static final String REVISION_LABEL = "controller-revision-hash";

    private PodTemplate() {}

    static String podName(JsonNode set, int ordinal) {
        return Meta.name(set) + "-" + ordinal;
    }

    /** The ordinal of the pod; -1 if its name does not belong to the StatefulSet. */
    static int ordinal(JsonNode set, JsonNode pod) {
        String prefix = Meta.name(set) + "-";
        String name = Meta.name(pod);
        String rest = name.startsWith(prefix) ? name.substring(prefix.length()) : "";
        return rest.matches("0|[1-9]\\d{0,6}") ? Integer.parseInt(rest) : -1;
    }

    /**
     * The name of the revision of a StatefulSet's pod template. It contains a hash, so equal templates have the same
     * name.
     */
    static String revision(JsonNode set) {
        return Meta.name(set) + "-"
                + Integer.toHexString(set.at("/spec/template").hashCode());
    }

    static ObjectNode pod(ObjectNode set, int ordinal) {
        JsonNode template = set.at("/spec/template");
        ObjectNode pod = Json.object();
        ObjectNode metadata =
                pod.putObject("metadata").put("name", podName(set, ordinal)).put("namespace", Meta.namespace(set));
        ObjectNode labels = metadata.putObject("labels");
        Json.strings(template, "metadata", "labels").forEach(labels::put);
        labels.put(REVISION_LABEL, revision(set))
                .put("statefulset.kubernetes.io/pod-name", podName(set, ordinal))
                .put("apps.kubernetes.io/pod-index", Integer.toString(ordinal));
        Json.strings(template, "metadata", "annotations")
                .forEach((key, value) -> Json.child(metadata, "annotations").put(key, value));
        metadata.putArray("ownerReferences").add(Meta.controllerReference(set));
        ObjectNode spec = template.path("spec").deepCopy();
        spec.put("hostname", podName(set, ordinal)).put("subdomain", Json.text(set, "spec", "serviceName"));
        spec.set("volumes", volumes(set, ordinal));
        pod.set("spec", spec);
        return pod;
    }

    static List<ObjectNode> claims(ObjectNode set, int ordinal) {
        List<ObjectNode> claims = new ArrayList<>();
        for (JsonNode template : set.at("/spec/volumeClaimTemplates")) {
            ObjectNode claim = Json.object();
            ObjectNode metadata = claim.putObject("metadata")
                    .put("name", claimName(set, template, ordinal))
                    .put("namespace", Meta.namespace(set));
            ObjectNode labels = metadata.putObject("labels");
            Json.strings(template, "metadata", "labels").forEach(labels::put);
            Json.strings(set, "spec", "selector", "matchLabels").forEach(labels::put);
            if (template.at("/metadata/annotations") instanceof ObjectNode annotations) {
                metadata.set("annotations", annotations.deepCopy());
            }
            claim.set("spec", template.path("spec").deepCopy());
            claims.add(claim);
        }
        return claims;
    }

    private static ArrayNode volumes(ObjectNode set, int ordinal) {
        ArrayNode volumes = Json.array();
        List<String> claimed = new ArrayList<>();
        for (JsonNode template : set.at("/spec/volumeClaimTemplates")) {
            claimed.add(Meta.name(template));
            volumes.addObject()
                    .put("name", Meta.name(template))
                    .putObject("persistentVolumeClaim")
                    .put("claimName", claimName(set, template, ordinal));
        }
        for (JsonNode volume : set.at("/spec/template/spec/volumes")) {
            if (!claimed.contains(Json.text(volume, "name"))) {
                volumes.add(volume.deepCopy());
            }
        }
        return volumes;
    }

    private static String claimName(JsonNode set, JsonNode template, int ordinal) {
        return Meta.name(template) + "-" + podName(set, ordinal);
    }
}
