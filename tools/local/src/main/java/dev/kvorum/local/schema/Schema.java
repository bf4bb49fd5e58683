package dev.kvorum.local.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.json.Json;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The schema of one value: an object, a list or a plain value.
 *
 * @param node the schema as JSON; never a reference
 * @param definitions the schemas to which references point; empty for custom resources
 */
public record Schema(ObjectNode node, Map<String, ObjectNode> definitions) {

    /**
     * How a server-side apply merges a list: it replaces the list as a whole, or merges items by value or by their
     * keys.
     */
    public enum ListType {
        ATOMIC,
        SET,
        MAP
    }

    static final String REFERENCE = "#/components/schemas/";

    /** A schema that accepts any value and removes no unknown fields. */
    public static Schema anything() {
        return new Schema(Json.object().put("x-kubernetes-preserve-unknown-fields", true), Map.of());
    }

    static Schema of(JsonNode form, Map<String, ObjectNode> definitions) {
        JsonNode target = form;
        String reference = Json.text(form.has("allOf") && form.size() <= 3 ? form.at("/allOf/0") : form, "$ref");
        if (!reference.isEmpty()) {
            target = definitions.get(reference.substring(REFERENCE.length()));
        }
        return target instanceof ObjectNode object ? new Schema(object, definitions) : anything();
    }

    public String type() {
        return Json.text(node, "type");
    }

    public boolean isIntOrString() {
        return node.path("x-kubernetes-int-or-string").asBoolean();
    }

    public boolean isNullable() {
        return node.path("nullable").asBoolean();
    }

    /** Whether fields that the schema does not name are kept. Otherwise they are removed from each written object. */
    public boolean preservesUnknown() {
        return node.path("x-kubernetes-preserve-unknown-fields").asBoolean()
                || additional() != null
                || (!node.has("properties") && !node.has("type"));
    }

    public boolean isEmbeddedResource() {
        return node.path("x-kubernetes-embedded-resource").asBoolean();
    }

    public NavigableSet<String> propertyNames() {
        NavigableSet<String> names = new TreeSet<>();
        node.path("properties").fieldNames().forEachRemaining(names::add);
        return names;
    }

    /**
     * The schema of the field with this name. If the schema does not name the field, the one for additional fields;
     * null if there is none.
     */
    public @Nullable Schema field(String name) {
        JsonNode own = node.path("properties").path(name);
        return own.isMissingNode() ? additional() : of(own, definitions);
    }

    public @Nullable Schema additional() {
        JsonNode additional = node.path("additionalProperties");
        if (additional.isObject()) {
            return of(additional, definitions);
        }
        return additional.asBoolean(false) ? anything() : null;
    }

    /** The schema of the items of a list. If there is none, a schema that accepts anything. */
    public Schema items() {
        return node.has("items") ? of(node.path("items"), definitions) : anything();
    }

    /** The schema of the field with this name. If there is none, a schema that accepts anything. */
    public Schema fieldOrAnything(String name) {
        Schema field = field(name);
        return field == null ? anything() : field;
    }

    public ListType listType() {
        return switch (Json.text(node, "x-kubernetes-list-type")) {
            case "map" -> ListType.MAP;
            case "set" -> ListType.SET;
            default -> ListType.ATOMIC;
        };
    }

    public boolean isAtomicMap() {
        return Json.text(node, "x-kubernetes-map-type").equals("atomic");
    }

    public List<String> mapKeys() {
        return Json.texts(node, "x-kubernetes-list-map-keys");
    }

    /**
     * The field by which a strategic merge patch matches items of this list; null if the patch replaces the whole list.
     */
    public @Nullable String patchMergeKey() {
        return Json.textOrNull(node, "x-kubernetes-patch-merge-key");
    }

    /** Whether this is a list of scalars to which a strategic merge patch adds its values, instead of replacing it. */
    public boolean mergesValues() {
        return Json.text(node, "x-kubernetes-patch-strategy").startsWith("merge") && patchMergeKey() == null;
    }
}
