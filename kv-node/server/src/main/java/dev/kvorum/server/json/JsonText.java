package dev.kvorum.server.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds one JSON document in memory with Jackson's generator, without its checked exceptions. Fields appear in the
 * order of the calls.
 */
public final class JsonText {

    private static final JsonFactory FACTORY = new JsonFactory();

    // Collects the document as characters. If Jackson wrote bytes, it would turn an emoji into two escape sequences,
    // and not leave it readable.
    private final StringWriter text = new StringWriter();
    private final JsonGenerator out;

    /** The document before {@link #text}, in UTF-8. */
    private final List<byte[]> parts = new ArrayList<>(0);

    private interface Writing {
        void run() throws IOException;
    }

    public JsonText() {
        try {
            out = FACTORY.createGenerator(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public JsonText beginObject() {
        return write(out::writeStartObject);
    }

    public JsonText endObject() {
        return write(out::writeEndObject);
    }

    public JsonText beginArray() {
        return write(out::writeStartArray);
    }

    public JsonText endArray() {
        return write(out::writeEndArray);
    }

    /** Starts a field; its value follows. */
    public JsonText name(String name) {
        return write(() -> out.writeFieldName(name));
    }

    public JsonText value(@Nullable String string) {
        return write(() -> out.writeString(string));
    }

    public JsonText value(long number) {
        return write(() -> out.writeNumber(number));
    }

    JsonText value(boolean bool) {
        return write(() -> out.writeBoolean(bool));
    }

    /** Appends a value that is JSON already. */
    public JsonText raw(String json) {
        return write(() -> out.writeRawValue(json));
    }

    /** The same for UTF-8, which is not copied before {@link #toBytes}. */
    public JsonText raw(byte[] json) {
        return raw("").splice(json);
    }

    /** Writes a string with these bytes in Base64. */
    public JsonText base64(byte[] bytes) {
        return raw("\"").splice(Base64.getEncoder().encode(bytes)).write(() -> out.writeRaw('"'));
    }

    private JsonText splice(byte[] bytes) {
        write(out::flush);
        parts.add(utf8(text.toString()));
        parts.add(bytes);
        text.getBuffer().setLength(0);
        return this;
    }

    public JsonText field(String name, @Nullable String string) {
        return name(name).value(string);
    }

    public JsonText field(String name, long number) {
        return name(name).value(number);
    }

    /** Ends the document; nothing can be added afterwards. */
    public byte[] toBytes() {
        write(out::close);
        byte[] last = utf8(text.toString());
        if (parts.isEmpty()) {
            return last;
        }
        ByteBuffer all =
                ByteBuffer.allocate(parts.stream().mapToInt(part -> part.length).sum() + last.length);
        parts.forEach(all::put);
        return all.put(last).array();
    }

    /** The UTF-8 bytes of a complete document. */
    public static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private JsonText write(Writing writing) {
        try {
            writing.run();
            return this;
        } catch (IOException misplaced) {
            throw new UncheckedIOException(misplaced);
        }
    }
}
