package dev.kvorum.cli.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A collection as the JSON that the HTTP API has for it. */
final class Elements {

    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?");

    private final Kind kind;
    private final JsonParser json;
    private final List<byte[]> parts = new ArrayList<>();

    private Elements(Kind kind, JsonParser json) {
        this.kind = kind;
        this.json = json;
    }

    static String json(Pair pair) {
        List<byte[]> all = pair.parts();
        int width = pair.kind().partsPerElement();
        int count = all.size() / width;
        boolean isObject = pair.kind() == Kind.HASH
                && IntStream.range(0, count)
                        .allMatch(i -> Texts.of(all.get(2 * i)).isPresent());
        IntFunction<String> element = at -> switch (pair.kind()) {
            case STRING, LIST, SET -> text(all.get(at));
            case HASH ->
                isObject
                        ? text(all.get(at)) + ":" + text(all.get(at + 1))
                        : "[" + text(all.get(at)) + "," + text(all.get(at + 1)) + "]";
            case ZSET -> "{\"member\":" + text(all.get(at + 1)) + ",\"score\":" + score(all.get(at)) + "}";
        };
        String joined =
                IntStream.range(0, count).map(i -> i * width).mapToObj(element).collect(Collectors.joining(","));
        return isObject ? "{" + joined + "}" : "[" + joined + "]";
    }

    private static String text(byte[] part) {
        return Texts.of(part).map(Texts::json).orElseGet(() -> "{\"base64\":\"" + Texts.base64(part) + "\"}");
    }

    private static String score(byte[] part) {
        String text = new String(part, UTF_8);
        return NUMBER.matcher(text).matches() ? text : Texts.json(text);
    }

    static List<byte[]> read(Kind kind, byte[] value) {
        try (JsonParser json = JsonLines.FACTORY.createParser(value)) {
            return new Elements(kind, json).all();
        } catch (IOException _) {
            throw malformed(kind);
        }
    }

    private List<byte[]> all() throws IOException {
        if (json.nextToken() == JsonToken.START_OBJECT && kind == Kind.HASH) {
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                parts.add(Texts.bytes(json.currentName()));
                parts.add(part(json.nextToken()));
            }
        } else {
            require(json.hasToken(JsonToken.START_ARRAY));
            while (json.nextToken() != JsonToken.END_ARRAY) {
                parts.addAll(
                        switch (kind) {
                            case STRING, LIST, SET -> List.of(part(json.currentToken()));
                            case HASH -> nameAndValue();
                            case ZSET -> scoreAndMember();
                        });
            }
        }
        require(!parts.isEmpty() && json.nextToken() == null);
        return parts;
    }

    private List<byte[]> nameAndValue() throws IOException {
        require(json.hasToken(JsonToken.START_ARRAY));
        List<byte[]> both = List.of(part(json.nextToken()), part(json.nextToken()));
        require(json.nextToken() == JsonToken.END_ARRAY);
        return both;
    }

    private List<byte[]> scoreAndMember() throws IOException {
        require(json.hasToken(JsonToken.START_OBJECT));
        Map<String, byte[]> fields = new TreeMap<>();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            require(fields.put(json.currentName(), part(json.nextToken())) == null);
        }
        require(fields.keySet().equals(Set.of("member", "score")));
        return List.copyOf(fields.values()).reversed();
    }

    private byte[] part(JsonToken token) throws IOException {
        if (token == JsonToken.VALUE_STRING || token.isNumeric()) {
            return Texts.bytes(json.getText());
        }
        require(token == JsonToken.START_OBJECT
                && "base64".equals(json.nextFieldName())
                && json.nextToken() == JsonToken.VALUE_STRING);
        byte[] bytes = Texts.fromBase64(json.getText(), "an element");
        require(json.nextToken() == JsonToken.END_OBJECT);
        return bytes;
    }

    private void require(boolean holds) {
        if (!holds) {
            throw malformed(kind);
        }
    }

    private static FormatException malformed(Kind kind) {
        String example = switch (kind) {
            case STRING, LIST, SET -> "[\"a\",\"b\"]";
            case HASH -> "{\"name\":\"ada\"}";
            case ZSET -> "[{\"member\":\"a\",\"score\":1.5}]";
        };
        return new FormatException("a " + kind.word() + " has at least one element, and looks like " + example);
    }
}
