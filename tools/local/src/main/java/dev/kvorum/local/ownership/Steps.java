package dev.kvorum.local.ownership;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.ownership.FieldSet.Path;
import dev.kvorum.local.schema.Schema;
import dev.kvorum.local.schema.Validation;

/** Follows the path of a field through an object, to find or remove the value there. */
final class Steps {

    private Steps() {}

    /**
     * Whether server-side apply tracks the ownership of this value as a whole and not by its parts. That holds for
     * scalars, and for lists and maps that are atomic or empty.
     */
    static boolean isLeaf(Schema schema, JsonNode value) {
        if (value.isObject()) {
            return value.isEmpty() || schema.isAtomicMap();
        }
        return !value.isArray() || value.isEmpty() || schema.listType() == Schema.ListType.ATOMIC;
    }

    /**
     * The path step that names a list item in {@code managedFields}: {@code k:} with the item's key fields, or {@code
     * v:} with its value in a list of scalars.
     */
    static String of(Schema list, JsonNode item) {
        return list.listType() == Schema.ListType.MAP ? "k:" + Validation.keyOf(list, item) : "v:" + item;
    }

    static JsonNode find(Schema schema, JsonNode value, Path path) {
        JsonNode here = value;
        Schema shape = schema;
        for (String step : path.steps()) {
            if (step.startsWith("f:")) {
                here = here.path(step.substring(2));
                shape = shape.fieldOrAnything(step.substring(2));
            } else {
                here = here.path(indexOf(shape, here, step));
                shape = shape.items();
            }
        }
        return here;
    }

    static int indexOf(Schema list, JsonNode array, String step) {
        for (int i = 0; i < array.size(); i++) {
            if (of(list, array.path(i)).equals(step)) {
                return i;
            }
        }
        return -1;
    }

    /** Removes the value at a path. If its parent is empty then, the parent is removed, too. */
    static void remove(Schema schema, JsonNode value, Path path) {
        removeAt(schema, value, path, 0);
    }

    private static void removeAt(Schema schema, JsonNode value, Path path, int depth) {
        String step = path.steps().get(depth);
        boolean isLast = depth == path.steps().size() - 1;
        if (step.startsWith("f:") && value instanceof ObjectNode object) {
            String name = step.substring(2);
            JsonNode child = object.get(name);
            if (child != null && !isLast) {
                removeAt(schema.fieldOrAnything(name), child, path, depth + 1);
            }
            if (child != null && (isLast || (child.isContainerNode() && child.isEmpty()))) {
                object.remove(name);
            }
        } else if (value instanceof ArrayNode array) {
            int place = indexOf(schema, array, step);
            if (place >= 0 && isLast) {
                array.remove(place);
            } else if (place >= 0) {
                removeAt(schema.items(), array.path(place), path, depth + 1);
            }
        }
    }
}
