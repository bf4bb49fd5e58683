package dev.kvorum.local.cel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.common.values.NullValue;
import dev.kvorum.local.schema.Schema;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Converts JSON into the values with which CEL computes. Fields of the schema type integer become {@code int}, those of
 * type number {@code double}.
 */
final class CelValues {

    private static final Set<String> RESERVED = Set.of(
            "true",
            "false",
            "null",
            "in",
            "as",
            "break",
            "const",
            "continue",
            "else",
            "for",
            "function",
            "if",
            "import",
            "let",
            "loop",
            "package",
            "namespace",
            "return",
            "var",
            "void",
            "while");

    private CelValues() {}

    static Object of(Schema schema, JsonNode value) {
        return switch (value.getNodeType()) {
            case OBJECT, POJO -> map(schema, value);
            case ARRAY ->
                value.valueStream().map(item -> of(schema.items(), item)).toList();
            case STRING, BINARY -> value.asText();
            case BOOLEAN -> value.asBoolean();
            case NUMBER -> number(schema, value);
            case NULL, MISSING -> NullValue.NULL_VALUE;
        };
    }

    private static Map<String, Object> map(Schema schema, JsonNode object) {
        Map<String, Object> map = new LinkedHashMap<>();
        Set<String> typed = schema.propertyNames();
        object.properties().forEach(e -> {
            String name = typed.contains(e.getKey()) ? escaped(e.getKey()) : e.getKey();
            map.put(name, of(schema.fieldOrAnything(e.getKey()), e.getValue()));
        });
        return map;
    }

    private static Object number(Schema schema, JsonNode value) {
        if (schema.type().equals("number") || !value.isIntegralNumber()) {
            return value.doubleValue();
        }
        return value.longValue();
    }

    /**
     * Escapes a property name as Kubernetes does for CEL rules, for example {@code a-b} to {@code a__dash__b}. Double
     * underscores are escaped first, because the other replacements add new ones.
     */
    private static String escaped(String name) {
        if (RESERVED.contains(name)) {
            return "__" + name + "__";
        }
        return name.replace("__", "__underscores__")
                .replace(".", "__dot__")
                .replace("-", "__dash__")
                .replace("/", "__slash__");
    }
}
