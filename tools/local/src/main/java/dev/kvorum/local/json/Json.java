package dev.kvorum.local.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads, writes and navigates JSON trees. All methods accept paths that do not exist, and treat their value as missing.
 */
public final class Json {

    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final ObjectWriter ASCII = MAPPER.writer().with(JsonWriteFeature.ESCAPE_NON_ASCII);
    private static final YAMLMapper YAML = new YAMLMapper();

    private Json() {}

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    public static ArrayNode array() {
        return JsonNodeFactory.instance.arrayNode();
    }

    /** Parses JSON, or YAML if the text does not start like JSON. */
    public static JsonNode parse(byte[] text) throws JsonProcessingException {
        try {
            JsonNode parsed = looksLikeJson(text) ? MAPPER.readTree(text) : YAML.readTree(text);
            return parsed == null ? JsonNodeFactory.instance.missingNode() : parsed;
        } catch (JsonProcessingException e) {
            throw e;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Parses JSON text that is known to be an object, such as the content of a file that this program wrote. */
    public static ObjectNode parseObject(String text) {
        try {
            if (parse(text.getBytes(StandardCharsets.UTF_8)) instanceof ObjectNode object) {
                return object;
            }
            throw new IllegalArgumentException("not a JSON object: " + text);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("not JSON: " + e.getOriginalMessage(), e);
        }
    }

    /** Each non-empty document of a YAML stream. */
    public static List<ObjectNode> parseDocuments(String yaml) {
        List<ObjectNode> documents = new ArrayList<>();
        try (var parser = YAML.createParser(yaml)) {
            MAPPER.readValues(parser, JsonNode.class).forEachRemaining(node -> {
                if (node instanceof ObjectNode object) {
                    documents.add(object);
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return documents;
    }

    /**
     * Serializes a value as one line of a stream, such as a watch. Non-ASCII characters are escaped, because some
     * clients confuse byte and character counts and would read stray NULs after multi-byte characters.
     */
    public static byte[] line(JsonNode node) {
        try {
            return (ASCII.writeValueAsString(node) + "\n").getBytes(StandardCharsets.US_ASCII);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static byte[] bytes(JsonNode node) {
        try {
            return MAPPER.writeValueAsBytes(node);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * A copy of the tree, made by writing it as text and parsing it again, so that trees can be compared. Jackson
     * treats the same number as unequal if one tree holds it as an int and the other as a long.
     */
    public static ObjectNode normalised(ObjectNode node) {
        return parseObject(new String(bytes(node), StandardCharsets.UTF_8));
    }

    /** Whether two values are equal, where a whole number is the same as an {@code int} and as a {@code long}. */
    public static boolean isSame(JsonNode one, JsonNode other) {
        return one.equals((left, right) -> isSameScalar(left, right) ? 0 : 1, other);
    }

    private static boolean isSameScalar(JsonNode one, JsonNode other) {
        return (one.isIntegralNumber() && other.isIntegralNumber())
                ? one.bigIntegerValue().equals(other.bigIntegerValue())
                : one.equals(other);
    }

    public static JsonNode at(JsonNode node, String... path) {
        JsonNode here = node;
        for (String name : path) {
            here = here.path(name);
        }
        return here;
    }

    /** The text at a path, or "" if there is none. */
    public static String text(JsonNode node, String... path) {
        return at(node, path).asText("");
    }

    public static @Nullable String textOrNull(JsonNode node, String... path) {
        JsonNode found = at(node, path);
        return found.isMissingNode() || found.isNull() ? null : found.asText();
    }

    /** The object at a path. If it is missing, an empty one is created there. */
    public static ObjectNode child(ObjectNode node, String... path) {
        ObjectNode here = node;
        for (String name : path) {
            here = here.get(name) instanceof ObjectNode there ? there : here.putObject(name);
        }
        return here;
    }

    /** Sets a field unless the object has it already. */
    public static void putDefault(ObjectNode object, String field, String value) {
        if (!object.has(field)) {
            object.put(field, value);
        }
    }

    /** The elements of the array at a path; empty if there is none. */
    public static List<JsonNode> items(JsonNode node, String... path) {
        List<JsonNode> items = new ArrayList<>();
        at(node, path).forEach(items::add);
        return items;
    }

    public static List<String> texts(JsonNode node, String... path) {
        return at(node, path).valueStream().map(JsonNode::asText).toList();
    }

    /** The object at a path as a sorted map of texts. Used for labels, for example. */
    public static SortedMap<String, String> strings(JsonNode node, String... path) {
        SortedMap<String, String> strings = new TreeMap<>();
        at(node, path).forEachEntry((key, value) -> strings.put(key, value.asText()));
        return strings;
    }

    private static boolean looksLikeJson(byte[] text) {
        for (byte b : text) {
            if (!Character.isWhitespace(b)) {
                return b == '{' || b == '[' || b == '"';
            }
        }
        return true;
    }
}
