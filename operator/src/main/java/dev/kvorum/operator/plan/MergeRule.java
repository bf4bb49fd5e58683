package dev.kvorum.operator.plan;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How the API server merges an applied value with the live one. Drift detection uses this to tell whether somebody
 * changed a value of ours, or only added something beside it.
 *
 * <p>Source: {@code x-kubernetes-map-type}, {@code x-kubernetes-list-type} and {@code x-kubernetes-list-map-keys} in
 * the OpenAPI document of Kubernetes 1.30 and later, for the fields that our objects set.
 */
enum MergeRule {
    /** The server merges an object field by field: fields that others add stay. */
    FIELDS,
    /** The server merges a list item by item and matches items by their keys: items that others add stay. */
    ITEMS,
    /** The server treats a map or list as one value: an apply replaces all of it, no matter who set its parts. */
    WHOLE;

    private static final Set<String> ATOMIC_MAPS = Set.of("selector", "podSelector", "nodeSelector", "fieldRef");

    private static final Map<String, List<String>> ITEM_KEYS = Map.of(
            "containers", List.of("/name"),
            "env", List.of("/name"),
            "imagePullSecrets", List.of("/name"),
            "ownerReferences", List.of("/uid"),
            // The fields that identify a port of a container or a Service. A NetworkPolicy's ports need none, because
            // the API server replaces the policy's list of rules as a whole.
            "ports", List.of("/containerPort", "/port", "/protocol"),
            // The API server replaces this list as a whole, but adds defaults to its items. We compare item by item, so
            // that the defaults do not count as drift. Nobody can edit the list of an existing StatefulSet.
            "volumeClaimTemplates", List.of("/metadata/name"),
            "volumeMounts", List.of("/mountPath"),
            "volumes", List.of("/name"));

    /** How the Kubernetes API server merges this field's value into the live object in a server-side apply. */
    static MergeRule of(String name, JsonNode value) {
        if (value.isArray()) {
            return ITEM_KEYS.containsKey(name) ? ITEMS : WHOLE;
        }
        return value.isObject() && !ATOMIC_MAPS.contains(name) ? FIELDS : WHOLE;
    }

    /** Identifies an item of the list {@code name} by the fields with which the API server matches items. */
    static String key(String name, JsonNode item) {
        return ITEM_KEYS.getOrDefault(name, List.of()).stream()
                .map(pointer -> item.at(pointer).asText(pointer.equals("/protocol") ? "TCP" : ""))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("/"));
    }
}
