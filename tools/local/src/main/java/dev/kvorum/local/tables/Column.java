package dev.kvorum.local.tables;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.kvorum.local.json.Json;
import java.time.Instant;
import java.util.function.Function;

/**
 * One column of the table that {@code kubectl get} prints.
 *
 * @param name the heading, printed in capitals
 * @param type string, integer, …
 * @param format "name" for the column with the name of the object
 * @param priority above 0 if the column is shown only with {@code -o wide}
 * @param cell computes the content of the column for an object
 */
record Column(String name, String type, String format, int priority, Cell cell) {

    /** Computes the content of a column for one object. The time is needed for ages. */
    @FunctionalInterface
    interface Cell {
        JsonNode of(JsonNode object, Instant now);
    }

    static final Column NAME = new Column(
            "Name",
            "string",
            "name",
            0,
            (object, now) -> object.path("metadata").path("name"));

    static final Column AGE = age("Age", object -> Json.text(object, "metadata", "creationTimestamp"));

    static Column age(String name, Function<JsonNode, String> time) {
        return new Column(name, "string", "", 0, (object, now) -> TextNode.valueOf(Age.since(time.apply(object), now)));
    }

    static Column text(String name, Function<JsonNode, String> value) {
        return new Column(name, "string", "", 0, (object, now) -> TextNode.valueOf(value.apply(object)));
    }

    static Column count(String name, Function<JsonNode, Integer> value) {
        return new Column(name, "integer", "", 0, (object, now) -> IntNode.valueOf(value.apply(object)));
    }

    /** A column with the text at a path of the object, or {@code <none>} if there is no text. */
    static Column at(String name, String... path) {
        return text(name, object -> orNone(Json.text(object, path)));
    }

    Column wide() {
        return new Column(name, type, format, 1, cell);
    }

    static String orNone(String text) {
        return text.isEmpty() ? "<none>" : text;
    }
}
