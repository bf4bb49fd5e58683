package dev.kvorum.local.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.objects.Meta;
import dev.kvorum.local.resources.ResourceType;
import dev.kvorum.local.tables.Tables;
import dev.kvorum.local.tables.Tables.Included;
import java.time.Instant;
import java.util.List;

/** The form in which a client wants objects, from its Accept header: plain or as a table. */
record View(boolean isTable, Included included) {

    static View of(Request request) {
        Included included = switch (request.parameter("includeObject")) {
            case "None" -> Included.NONE;
            case "Object" -> Included.OBJECT;
            default -> Included.METADATA;
        };
        return new View(request.header("Accept").contains("as=Table"), included);
    }

    JsonNode item(ResourceType type, ObjectNode object, Instant now) {
        return isTable ? Tables.render(type, List.of(object), Meta.resourceVersion(object), included, now) : object;
    }

    JsonNode list(ResourceType type, List<ObjectNode> objects, long revision, Instant now) {
        if (isTable) {
            return Tables.render(type, objects, Long.toString(revision), included, now);
        }
        ObjectNode list = Json.object().put("kind", type.kind() + "List");
        list.put("apiVersion", type.groupVersion().toString());
        list.putObject("metadata").put("resourceVersion", Long.toString(revision));
        list.putArray("items").addAll(objects);
        return list;
    }
}
