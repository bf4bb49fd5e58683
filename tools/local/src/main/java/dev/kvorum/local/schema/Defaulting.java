package dev.kvorum.local.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Sets missing fields of an object to the defaults of its schema. A field gets its default only if the object around it
 * exists.
 */
public final class Defaulting {

    private Defaulting() {}

    /** Adds defaults to this value, which is changed in place. */
    public static void apply(Schema schema, JsonNode value) {
        if (value instanceof ObjectNode object) {
            for (String name : schema.propertyNames()) {
                applyTo(
                        schema.fieldOrAnything(name),
                        schema.node().path("properties").path(name),
                        object,
                        name);
            }
            Schema additional = schema.additional();
            if (additional != null) {
                object.properties().forEach(e -> apply(additional, e.getValue()));
            }
        } else if (value.isArray()) {
            value.forEach(item -> apply(schema.items(), item));
        }
    }

    private static void applyTo(Schema field, JsonNode form, ObjectNode object, String name) {
        JsonNode present = object.get(name);
        JsonNode standard = form.path("default");
        boolean absent = present == null || (present.isNull() && !field.isNullable());
        if (absent && !standard.isMissingNode()) {
            object.set(name, standard.deepCopy());
        } else if (absent) {
            // The client sent null for a field that may not be null. The real API server treats the field as missing.
            object.remove(name);
        }
        JsonNode now = object.get(name);
        if (now != null) {
            apply(field, now);
        }
    }
}
