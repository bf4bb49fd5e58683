package dev.kvorum.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;

/** Reads and builds JSON trees. A missing field reads as empty, because older nodes lack some. */
public final class Json {

    private static final ObjectMapper MAPPER = new ObjectMapper();

    private Json() {}

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /** The tree, or a missing node if the text is not JSON. */
    public static JsonNode parse(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (IOException malformed) {
            return MissingNode.getInstance();
        }
    }

    /** The text at a path, or "" if there is none. */
    public static String text(JsonNode node, String... path) {
        return at(node, path).asText("");
    }

    public static List<JsonNode> items(JsonNode node, String... path) {
        return at(node, path).valueStream().toList();
    }

    private static JsonNode at(JsonNode node, String... path) {
        JsonNode here = node;
        for (String name : path) {
            here = here.path(name);
        }
        return here;
    }
}
