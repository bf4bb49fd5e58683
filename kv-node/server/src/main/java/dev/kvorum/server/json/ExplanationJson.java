package dev.kvorum.server.json;

import dev.kvorum.core.request.Explanation;
import java.util.List;
import java.util.Map;

/** The explanation of a request as JSON. */
public final class ExplanationJson {

    private ExplanationJson() {}

    /** Appends the explanation as an object. */
    public static void write(Explanation explanation, JsonText json) {
        value(explanation.fields(), json);
    }

    private static void value(Object value, JsonText json) {
        switch (value) {
            case Map<?, ?> fields -> {
                json.beginObject();
                fields.forEach((name, field) -> value(field, json.name(name.toString())));
                json.endObject();
            }
            case List<?> elements -> {
                json.beginArray();
                elements.forEach(element -> value(element, json));
                json.endArray();
            }
            case Long number -> json.value(number);
            default -> json.value(value.toString());
        }
    }
}
