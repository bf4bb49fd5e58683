package dev.kvorum.local.ownership;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.ownership.Writer.Operation;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The field {@code managedFields} of an object, which says which writer has set which fields. It is read from the
 * metadata, changed in memory and then written back.
 */
final class ManagedFields {

    /** The fields that one writer owns, and when they last changed. */
    record Entry(FieldSet fields, String time) {}

    private final Map<Writer, Entry> entries = new LinkedHashMap<>();

    static ManagedFields of(JsonNode object) {
        ManagedFields managed = new ManagedFields();
        for (JsonNode entry : Json.items(object, "metadata", "managedFields")) {
            String operation = Json.text(entry, "operation");
            Writer writer = new Writer(
                    Json.text(entry, "manager"),
                    operation.equals("Apply") ? Operation.APPLY : Operation.UPDATE,
                    Json.text(entry, "apiVersion"),
                    Json.text(entry, "subresource"));
            if (!operation.isEmpty()) {
                managed.entries.put(
                        writer, new Entry(FieldSet.parse(entry.path("fieldsV1")), Json.text(entry, "time")));
            }
        }
        return managed;
    }

    FieldSet of(Writer writer) {
        Entry entry = entries.get(writer);
        return entry == null ? FieldSet.EMPTY : entry.fields();
    }

    Map<Writer, FieldSet> others(Writer writer) {
        Map<Writer, FieldSet> others = new LinkedHashMap<>();
        entries.forEach((other, entry) -> {
            if (!other.equals(writer)) {
                others.put(other, entry.fields());
            }
        });
        return others;
    }

    /** Sets which fields a field manager owns. Its timestamp in {@code managedFields} changes only if that set does. */
    void set(Writer writer, FieldSet fields, String time) {
        Entry before = entries.get(writer);
        if (fields.isEmpty()) {
            entries.remove(writer);
        } else if (before == null || !before.fields().equals(fields)) {
            entries.put(writer, new Entry(fields, time));
        }
    }

    /** Removes these fields from all writers except {@code keeper}, which has just set them. */
    void takeFromOthers(Writer keeper, FieldSet taken) {
        others(keeper).forEach((other, fields) -> {
            String time = java.util.Objects.requireNonNull(entries.get(other)).time();
            set(other, fields.minus(taken), time);
        });
    }

    void writeTo(ObjectNode object) {
        ObjectNode metadata = Json.child(object, "metadata");
        metadata.remove("managedFields");
        if (entries.isEmpty()) {
            return;
        }
        ArrayNode list = metadata.putArray("managedFields");
        entries.forEach((writer, entry) -> {
            ObjectNode node = list.addObject();
            node.put("manager", writer.manager());
            node.put("operation", writer.operation().word());
            node.put("apiVersion", writer.apiVersion());
            node.put("time", entry.time());
            node.put("fieldsType", "FieldsV1");
            node.set("fieldsV1", entry.fields().toJson());
            if (!writer.subresource().isEmpty()) {
                node.put("subresource", writer.subresource());
            }
        });
    }
}
