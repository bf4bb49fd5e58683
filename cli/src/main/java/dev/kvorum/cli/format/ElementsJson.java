package dev.kvorum.cli.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.kvorum.cli.value.Element;
import dev.kvorum.cli.value.Kind;
import dev.kvorum.cli.value.Pair;
import dev.kvorum.cli.value.StreamPart;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** A collection as the JSON that the HTTP API has for it, with the expiries of fields and the groups of streams. */
final class ElementsJson {

    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?");

    private final Kind kind;
    private final JsonParser json;

    private ElementsJson(Kind kind, JsonParser json) {
        this.kind = kind;
        this.json = json;
    }

    static String write(Kind kind, List<Element> elements) {
        boolean isObject = kind == Kind.HASH
                && elements.stream()
                        .allMatch(field -> field.expiresAtMs() == Pair.NEVER
                                && Texts.of(field.name()).isPresent());
        StringJoiner all = isObject ? new StringJoiner(",", "{", "}") : new StringJoiner(",", "[", "]");
        for (Element element : elements) {
            all.add(
                    switch (kind) {
                        case STRING, LIBRARY, LIST, SET -> text(element.name());
                        case HASH -> isObject ? text(element.name()) + ":" + text(element.value()) : field(element);
                        case ZSET -> "{\"member\":" + text(element.name()) + ",\"score\":" + score(element) + "}";
                        case STREAM -> StreamJson.write(StreamPart.of(element));
                    });
        }
        return all.toString();
    }

    private static String field(Element field) {
        long atMs = field.expiresAtMs();
        return "[" + text(field.name()) + "," + text(field.value())
                + (atMs == Pair.NEVER ? "" : ",\"" + Instant.ofEpochMilli(atMs) + '"') + "]";
    }

    static String text(byte[] part) {
        return Texts.of(part).map(Texts::json).orElseGet(() -> "{\"base64\":\"" + Texts.base64(part) + "\"}");
    }

    private static String score(Element member) {
        String text = new String(member.value(), UTF_8);
        return NUMBER.matcher(text).matches() ? text : Texts.json(text);
    }

    static List<Element> read(Kind kind, byte[] value) {
        try (JsonParser json = JsonLines.FACTORY.createParser(value)) {
            return new ElementsJson(kind, json).all();
        } catch (IOException | NumberFormatException _) {
            throw malformed(kind);
        }
    }

    private List<Element> all() throws IOException {
        List<Element> elements = new ArrayList<>();
        if (json.nextToken() == JsonToken.START_OBJECT && kind == Kind.HASH) {
            elements.addAll(fields());
        } else {
            require(json.hasToken(JsonToken.START_ARRAY));
            while (json.nextToken() != JsonToken.END_ARRAY) {
                elements.add(
                        switch (kind) {
                            case STRING, LIBRARY, LIST, SET -> new Element(part(json.currentToken()));
                            case HASH -> field();
                            case ZSET -> member();
                            case STREAM -> streamPart();
                        });
            }
        }
        require(!elements.isEmpty() && json.nextToken() == null);
        return elements;
    }

    /** The fields of a hash or entry, in an object or as an array of pairs. */
    private List<Element> fields() throws IOException {
        List<Element> fields = new ArrayList<>();
        if (json.hasToken(JsonToken.START_OBJECT)) {
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                fields.add(new Element(Texts.bytes(json.currentName()), part(json.nextToken())));
            }
        } else {
            require(json.hasToken(JsonToken.START_ARRAY));
            while (json.nextToken() != JsonToken.END_ARRAY) {
                fields.add(field());
            }
        }
        return fields;
    }

    private Element field() throws IOException {
        require(json.hasToken(JsonToken.START_ARRAY));
        byte[] name = part(json.nextToken());
        byte[] value = part(json.nextToken());
        long expiresAtMs = Pair.NEVER;
        if (json.nextToken() == JsonToken.VALUE_STRING && kind == Kind.HASH) {
            expiresAtMs = Row.time("a field's expiry", json.getText());
            json.nextToken();
        }
        require(json.hasToken(JsonToken.END_ARRAY));
        return Element.field(name, value, expiresAtMs);
    }

    private Element member() throws IOException {
        require(json.hasToken(JsonToken.START_OBJECT));
        Map<String, byte[]> fields = new TreeMap<>();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            require(fields.put(json.currentName(), part(json.nextToken())) == null);
        }
        require(fields.keySet().equals(Set.of("member", "score")));
        return new Element(fields.values().toArray(byte[][]::new));
    }

    private Element streamPart() throws IOException {
        require(json.hasToken(JsonToken.START_OBJECT));
        Map<String, byte[]> facts = new TreeMap<>();
        List<byte[]> fields = new ArrayList<>();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String name = json.currentName();
            JsonToken token = json.nextToken();
            if (name.equals("fields")) {
                fields().forEach(field -> fields.addAll(List.of(field.words())));
            } else {
                require(facts.put(name, part(token)) == null);
            }
        }
        return StreamJson.read(facts, fields).orElseThrow(() -> malformed(kind)).element();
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
            case STRING, LIBRARY, LIST, SET -> "[\"a\",\"b\"]";
            case HASH -> "{\"name\":\"ada\"}";
            case ZSET -> "[{\"member\":\"a\",\"score\":1.5}]";
            case STREAM -> "[{\"id\":\"1-0\",\"fields\":{\"name\":\"ada\"}}]";
        };
        return new FormatException("a " + kind.word() + " has at least one element, and looks like " + example);
    }
}
