package dev.kvorum.cli.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.kvorum.cli.value.Pair;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** One pair as one line of JSON. */
final class JsonLines {

    /** The names of a hash's fields are data: they may be long, and must not be kept in a table. */
    static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNameLength(SavedText.MAX_RECORD_CHARACTERS)
                    .maxStringLength(SavedText.MAX_RECORD_CHARACTERS)
                    .build())
            .build();

    private JsonLines() {}

    static String line(Pair pair, String piece) {
        // Joining copies a large value only once.
        List<String> texts = new ArrayList<>();
        Row.of(pair, piece, Texts::of).forEach((field, text) -> {
            boolean isJson = field == Field.DATABASE
                    || (field == Field.VALUE && pair.kind().isCollection());
            texts.add((texts.isEmpty() ? "{\"" : ",\"") + field + "\":");
            texts.add(isJson ? text : Texts.json(text));
        });
        texts.add("}\n");
        return String.join("", texts);
    }

    static String mark(String text) {
        return "{\"" + Field.EXPORT + "\":" + Texts.json(text) + "}\n";
    }

    static Map<Field, String> row(String line, long number, Columns columns) {
        if (!line.startsWith("{")) {
            throw new FormatException("it is not a JSON object");
        }
        try (JsonParser json = FACTORY.createParser(line.toCharArray())) {
            json.nextToken();
            Map<Field, String> row = fields(json, line, number, columns);
            if (!PairReader.bare(line.substring((int) json.currentLocation().getCharOffset()))
                    .isEmpty()) {
                throw new FormatException("something follows the object; a line holds one, and no comma after it");
            }
            return row;
        } catch (IOException e) {
            // The parser's own message would quote the value.
            long at = e instanceof JsonProcessingException bad && bad.getLocation() != null
                    ? bad.getLocation().getCharOffset()
                    : -1;
            throw new FormatException(
                    at < 0
                            ? "its JSON is nested too deeply, or has an overlong part"
                            : at >= line.length()
                                    ? "it ends within its JSON; the file may be cut off"
                                    : "it is not JSON near " + place(line, (int) at));
        }
    }

    private static String place(String object, int offset) {
        List<String> before = object.substring(0, offset + 1).lines().toList();
        return "character " + before.getLast().length() + (before.size() > 1 ? " of its line " + before.size() : "");
    }

    private static Map<Field, String> fields(JsonParser json, String line, long number, Columns columns)
            throws IOException {
        Map<Field, String> row = new EnumMap<>(Field.class);
        boolean isJson = false;
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            JsonToken token = json.nextToken();
            Field field = columns.named(json.currentName(), number).orElse(null);
            if (field == null) {
                json.skipChildren();
                continue;
            }
            if (field == Field.VALUE) {
                isJson = token != JsonToken.VALUE_STRING && token != JsonToken.VALUE_NULL;
            } else if (token.isStructStart() || token.isBoolean()) {
                throw new FormatException(field + " must be a string");
            }
            if (token != JsonToken.VALUE_NULL && row.put(field, text(json, line)) != null) {
                throw new FormatException(field + " is given twice");
            }
        }
        if (isJson) {
            row.putIfAbsent(Field.CONTENT_TYPE, "application/json");
        }
        return row;
    }

    /** The text of a string, or any other value as it is written. */
    private static String text(JsonParser json, String line) throws IOException {
        if (!json.currentToken().isStructStart()) {
            return json.getText();
        }
        int start = (int) json.currentTokenLocation().getCharOffset();
        String written = line.substring(
                start, (int) json.skipChildren().currentLocation().getCharOffset());
        return written.indexOf('\n') < 0 && written.indexOf('\r') < 0 ? written : compact(written);
    }

    /** The indentation and line ends of a value that spans lines belong to the file, and are not stored. */
    private static String compact(String json) {
        StringBuilder kept = new StringBuilder();
        boolean isInString = false;
        boolean isEscaped = false;
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            isInString ^= c == '"' && !isEscaped;
            isEscaped = c == '\\' && !isEscaped;
            if (isInString || c > ' ') {
                kept.append(c);
            }
        }
        return kept.toString();
    }
}
