package dev.kvorum.server.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON that clients and administrators send. Whatever is wrong with it is reported as an {@link InvalidJson} that
 * says where.
 */
public final class JsonDocument {

    private static final int MAX_NESTING = 64;
    private static final int MAX_FIELDS = 64;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_NESTING)
                    // Long numbers are only skipped, never converted, so they cost no more than strings.
                    .maxNumberLength(Integer.MAX_VALUE)
                    .build())
            .build();

    /** The names of a longer document could take ten times its size in the heap, so its duplicates go unnoticed. */
    private static final int MAX_STRICT_BYTES = 256 << 10;

    private static final JsonFactory FORGETFUL = FACTORY.rebuild()
            .disable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    /** The parts of Jackson's messages that name its options and classes, which mean nothing to a client. */
    private static final Pattern PARSER_NAMES =
            Pattern.compile("(?s): enable `.*|, from `[^`]*`| in (?:[A-Z_]{5,}|null)$"
                    + "| \\((?:consider enabling|not recognized as one|start marker at|for \\w+ starting at) .*");

    private JsonDocument() {}

    /**
     * The document in UTF-8 without a byte order mark, so that it can be put into another JSON document. UTF-16 and
     * UTF-32 are accepted, too. They are recognised by their zero bytes, because a JSON document begins with an ASCII
     * character.
     */
    public static byte[] utf8(byte[] json) {
        if (json.length < 2 || (json[0] > 0 && json[1] != 0)) {
            return json;
        }
        return withoutMark(new String(json, encoding(json)));
    }

    /**
     * Like {@link #utf8}, but refuses bytes that are no text, such as half a surrogate pair. Java and Jackson would
     * read them as other characters, so that different keys could become one.
     */
    public static byte[] strictUtf8(byte[] json) {
        if (isAscii(json)) {
            return json;
        }
        Charset encoding = encoding(json);
        try {
            String text = encoding.newDecoder().decode(ByteBuffer.wrap(json)).toString();
            // Jackson would take a zero byte for a sign of yet another encoding.
            if (text.indexOf(0) >= 0) {
                throw new InvalidJson("the body is not valid JSON: it holds the character U+0000; write it as \\u0000");
            }
            return withoutMark(whole(text));
        } catch (CharacterCodingException broken) {
            throw new InvalidJson("the body is not valid JSON: it is not valid " + encoding);
        }
    }

    /** Such bytes need no decoding, which would copy them three times. */
    private static boolean isAscii(byte[] json) {
        for (byte each : json) {
            if (each <= 0) {
                return false;
            }
        }
        return true;
    }

    private static byte[] withoutMark(String text) {
        return (text.startsWith("\uFEFF") ? text.substring(1) : text).getBytes(StandardCharsets.UTF_8);
    }

    /** Refuses half a surrogate pair, for which UTF-8 has no bytes. JavaScript sends one if it has cut an emoji. */
    private static String whole(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (Character.isSurrogate(text.charAt(at)) && Character.isBmpCodePoint(text.codePointAt(at++))) {
                throw new InvalidJson("a string holds half a surrogate pair; cut text only between whole characters");
            }
        }
        return text;
    }

    private static Charset encoding(byte[] json) {
        if (json.length < 2) {
            return StandardCharsets.UTF_8;
        }
        boolean four = json.length >= 4;
        if (json[0] == 0 && json[1] == 0) {
            return StandardCharsets.UTF_32BE;
        }
        if (json[0] == 0 || json[0] == (byte) 0xFE) {
            return StandardCharsets.UTF_16BE;
        }
        if (json[1] == 0 || json[0] == (byte) 0xFF) {
            return four && json[2] == 0 && json[3] == 0 ? StandardCharsets.UTF_32LE : StandardCharsets.UTF_16LE;
        }
        return StandardCharsets.UTF_8;
    }

    /** Checks that the bytes are one JSON value and nothing else. */
    public static void check(byte[] json) {
        try (JsonParser parser = (json.length > MAX_STRICT_BYTES ? FORGETFUL : FACTORY).createParser(json)) {
            parser.nextToken();
            parser.skipChildren();
            end(parser);
        } catch (IOException e) {
            throw refused(e);
        }
    }

    /**
     * Splits a JSON object into its fields, without parsing their values. Each value keeps exactly the characters that
     * were sent, so that numbers of any length survive.
     */
    public static Map<String, byte[]> slices(byte[] document) {
        byte[] json = strictUtf8(document);
        Map<String, byte[]> fields = new LinkedHashMap<>();
        try (JsonParser parser = FACTORY.createParser(json)) {
            JsonToken first = parser.nextToken();
            if (first != JsonToken.START_OBJECT) {
                throw new InvalidJson(first == null ? "the body is empty" : "the body is not a JSON object");
            }
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                String name = parser.currentName();
                parser.nextToken();
                fields.put(name, slice(parser, json));
                if (fields.size() > MAX_FIELDS) {
                    throw new InvalidJson("an object has more than " + MAX_FIELDS + " fields");
                }
            }
            end(parser);
        } catch (IOException e) {
            throw refused(e);
        }
        return fields;
    }

    /** Splits one of the {@link #slices}, which must be a list of at most so many elements, in the same way. */
    public static List<byte[]> elements(byte[] json, String name, int most) {
        List<byte[]> elements = new ArrayList<>();
        try (JsonParser parser = FACTORY.createParser(json)) {
            if (parser.nextToken() != JsonToken.START_ARRAY) {
                throw new InvalidJson("field " + name + " must be a list");
            }
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                if (elements.size() == most) {
                    throw new InvalidJson("field " + name + " has more than " + most + " elements");
                }
                elements.add(slice(parser, json));
            }
        } catch (IOException e) {
            throw refused(e);
        }
        return elements;
    }

    private static byte[] slice(JsonParser parser, byte[] json) throws IOException {
        int start = (int) parser.currentTokenLocation().getByteOffset();
        parser.skipChildren();
        parser.finishToken();
        return Arrays.copyOfRange(json, start, (int) parser.currentLocation().getByteOffset());
    }

    /** The text if the value, one of the {@link #slices}, is a JSON string, else null. */
    public static @Nullable String text(byte[] json) {
        try (JsonParser parser = FACTORY.createParser(json)) {
            return parser.nextToken() == JsonToken.VALUE_STRING ? whole(parser.getText()) : null;
        } catch (IOException e) {
            throw refused(e);
        }
    }

    /**
     * The whole document as maps, lists, strings, numbers ({@link Long}, or {@link Double} with a fraction), booleans
     * and nulls.
     */
    public static @Nullable Object tree(byte[] json) {
        try (JsonParser parser = FACTORY.createParser(strictUtf8(json))) {
            parser.nextToken();
            Object tree = value(parser);
            end(parser);
            return tree;
        } catch (IOException e) {
            throw refused(e);
        }
    }

    private static @Nullable Object value(JsonParser parser) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.START_OBJECT) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                String name = whole(parser.currentName());
                parser.nextToken();
                fields.put(name, value(parser));
            }
            return fields;
        }
        if (token == JsonToken.START_ARRAY) {
            List<@Nullable Object> elements = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                elements.add(value(parser));
            }
            return elements;
        }
        return scalar(parser, token);
    }

    private static @Nullable Object scalar(JsonParser parser, @Nullable JsonToken token) throws IOException {
        return switch (token) {
            case VALUE_STRING -> whole(parser.getText());
            case VALUE_NUMBER_INT -> parser.getLongValue();
            case VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> null;
            case null, default -> throw new InvalidJson("the body is empty");
        };
    }

    private static void end(JsonParser parser) throws IOException {
        if (parser.currentToken() == null) {
            throw new InvalidJson("the body is empty");
        }
        if (parser.nextToken() != null) {
            throw new InvalidJson("the body goes on after the end of its JSON value");
        }
    }

    private static InvalidJson refused(IOException e) {
        if (e instanceof StreamConstraintsException limit
                && limit.getOriginalMessage().contains("nesting depth")) {
            return new InvalidJson("the body nests lists and objects more than " + MAX_NESTING + " deep");
        }
        if (e instanceof JsonProcessingException json) {
            JsonLocation at = json.getLocation();
            String where = at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
            String what = PARSER_NAMES.matcher(json.getOriginalMessage()).replaceAll("");
            return new InvalidJson("the body is not valid JSON" + where + ": " + what);
        }
        return new InvalidJson("the body is not valid JSON: " + e.getMessage());
    }
}
