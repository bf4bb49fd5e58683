package dev.kvorum.local.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.local.json.Json;
import java.util.List;
import java.util.Map;

/**
 * Tells whether the labels of an object satisfy a {@code LabelSelector}. An empty selector accepts all objects, a
 * missing one none.
 */
public final class LabelMatch {

    private LabelMatch() {}

    public static boolean matches(JsonNode selector, JsonNode object) {
        if (!selector.isObject()) {
            return false;
        }
        Map<String, String> labels = Json.strings(object, "metadata", "labels");
        boolean equal = Json.strings(selector, "matchLabels").entrySet().stream()
                .allMatch(e -> e.getValue().equals(labels.get(e.getKey())));
        return equal
                && Json.items(selector, "matchExpressions").stream().allMatch(expression -> holds(expression, labels));
    }

    /** Whether the labels satisfy a single expression of a label selector or of a node affinity. */
    public static boolean holds(JsonNode expression, Map<String, String> labels) {
        String key = Json.text(expression, "key");
        String value = labels.get(key);
        List<String> values = Json.texts(expression, "values");
        return switch (Json.text(expression, "operator")) {
            case "In" -> value != null && values.contains(value);
            case "NotIn" -> value == null || !values.contains(value);
            case "Exists" -> value != null;
            case "DoesNotExist" -> value == null;
            default -> false;
        };
    }
}
