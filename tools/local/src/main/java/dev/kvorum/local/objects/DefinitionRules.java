package dev.kvorum.local.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.cel.InvalidRuleException;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.resources.ResourceTypes;
import dev.kvorum.local.schema.FieldError;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Checks CustomResourceDefinitions and fills in their status. A definition is refused if its custom resources could not
 * be served, for example because a validation rule does not compile.
 */
record DefinitionRules(ResourceTypes types) implements KindRules {

    static final String RESOURCE = "customresourcedefinitions.apiextensions.k8s.io";

    @Override
    public void prepare(ObjectNode definition, @Nullable ObjectNode before) {
        ObjectNode names = Json.child(definition, "spec", "names");
        String kind = Json.text(names, "kind");
        Json.putDefault(names, "listKind", kind + "List");
        Json.putDefault(names, "singular", kind.toLowerCase(Locale.ROOT));
        Json.child(definition, "spec", "conversion").put("strategy", "None");
    }

    @Override
    public List<FieldError> check(ObjectNode definition, @Nullable ObjectNode before) {
        try {
            types.tryDefine(definition);
            return List.of();
        } catch (InvalidRuleException | IllegalArgumentException e) {
            String message = String.valueOf(e.getMessage());
            return List.of(FieldError.invalid("spec.validation", definition.path("spec"), message));
        }
    }

    /** Writes to the status of a CustomResourceDefinition that its custom resources are served. */
    static void accept(ObjectNode definition, String now) {
        ObjectNode status = Json.child(definition, "status");
        status.set("acceptedNames", definition.at("/spec/names").deepCopy());
        ArrayNode stored = status.putArray("storedVersions");
        for (JsonNode version : definition.at("/spec/versions")) {
            if (version.path("storage").asBoolean()) {
                stored.add(version.path("name"));
            }
        }
        if (!status.has("conditions")) {
            ArrayNode conditions = status.putArray("conditions");
            conditions.add(condition("NamesAccepted", "NoConflicts", "no conflicts found", now));
            conditions.add(
                    condition("Established", "InitialNamesAccepted", "the initial names have been accepted", now));
        }
    }

    private static ObjectNode condition(String type, String reason, String message, String now) {
        return Json.object()
                .put("type", type)
                .put("status", "True")
                .put("lastTransitionTime", now)
                .put("reason", reason)
                .put("message", message);
    }
}
