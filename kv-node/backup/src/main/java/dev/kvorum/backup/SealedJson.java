package dev.kvorum.backup;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;

/**
 * A JSON document whose first line holds the SHA-256 of all that follows that line. It is read as a stream, in the
 * order in which it was written, so it never needs more memory than the values that it holds.
 */
final class SealedJson {

    private static final int FORMAT = 1;
    private static final int SEAL_BYTES = seal(new byte[32]).length;
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxStringLength(1 << 16).build())
            .build();

    private final JsonParser parser;

    @FunctionalInterface
    interface Writing {
        void write(JsonGenerator out) throws IOException;
    }

    @FunctionalInterface
    interface Reading<T> {
        T read(SealedJson in) throws IOException;
    }

    private SealedJson(JsonParser parser) {
        this.parser = parser;
    }

    private static byte[] seal(byte[] sha256) {
        return ("{\"sha256\":\"" + HexFormat.of().formatHex(sha256) + "\",\"content\":\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    static byte[] write(Writing fields) {
        var bytes = new ByteArrayOutputStream();
        bytes.writeBytes(new byte[SEAL_BYTES]);
        MessageDigest digest = Carrier.sha256();
        try (JsonGenerator out = JSON.createGenerator(new DigestOutputStream(bytes, digest))) {
            out.writeStartObject();
            out.writeNumberField("format", FORMAT);
            fields.write(out);
            out.writeEndObject();
            out.writeRaw("}\n");
        } catch (IOException e) {
            throw new IllegalStateException("an array can be written", e);
        }
        return ByteBuffer.wrap(bytes.toByteArray()).put(seal(digest.digest())).array();
    }

    /** Closes the stream. */
    static <T> T read(String name, InputStream file, Reading<T> fields) {
        try (file) {
            byte[] seal = file.readNBytes(SEAL_BYTES);
            var content = new DigestInputStream(file, Carrier.sha256());
            Supplier<T> result = parse(name, content, fields);
            content.transferTo(OutputStream.nullOutputStream());
            if (!Arrays.equals(seal, seal(content.getMessageDigest().digest()))) {
                throw BackupFailure.damaged(name, "it does not match its own SHA-256");
            }
            return result.get();
        } catch (IOException | IllegalArgumentException malformed) {
            throw BackupFailure.damaged(name, String.valueOf(malformed.getMessage()));
        }
    }

    /** Only the checksum tells a newer format from a flipped bit, so that failure is put off. */
    private static <T> Supplier<T> parse(String name, InputStream content, Reading<T> fields) throws IOException {
        try (JsonParser parser = JSON.createParser(content)) {
            var in = new SealedJson(parser);
            parser.nextToken();
            in.known("format", FORMAT);
            T value = fields.read(in);
            return () -> value;
        } catch (UnsupportedOperationException newer) {
            return () -> {
                throw new BackupFailure(
                        BackupFailure.Code.NEWER_FORMAT, name + " needs a newer Kvorum: " + newer.getMessage());
            };
        }
    }

    /** A number that tells which builds can read the rest. */
    int known(String field, int most) throws IOException {
        int number = at(field).getIntValue();
        if (number > most) {
            throw new UnsupportedOperationException("its " + field + " is " + number + ", and this node knows " + most);
        }
        return number;
    }

    /** Goes to the value of this field, past any that a newer writer has added. */
    JsonParser at(String field) throws IOException {
        if (!seek(field)) {
            throw new IOException("it lacks the field " + field);
        }
        return parser;
    }

    /** A field after which its object may end; empty if the writer has left it out. */
    String lastText(String field) throws IOException {
        return seek(field) ? parser.getText() : "";
    }

    /** A number that may follow a {@link #lastList}; 0 if the writer has left it out, or both. */
    long lastNumber(String field) throws IOException {
        return parser.currentToken() != JsonToken.END_OBJECT && seek(field) ? parser.getLongValue() : 0;
    }

    private boolean seek(String field) throws IOException {
        for (String next = parser.nextFieldName(); next != null; next = parser.nextFieldName()) {
            parser.nextToken();
            if (next.equals(field)) {
                return true;
            }
            parser.skipChildren();
        }
        return false;
    }

    String text(String field) throws IOException {
        return at(field).getText();
    }

    long number(String field) throws IOException {
        return at(field).getLongValue();
    }

    /** An array of objects. */
    <T> List<T> list(String field, Reading<T> element) throws IOException {
        return elements(at(field), element);
    }

    /** An array after which its object may end; empty if the writer has left it out. */
    <T> List<T> lastList(String field, Reading<T> element) throws IOException {
        return seek(field) ? elements(parser, element) : List.of();
    }

    private <T> List<T> elements(JsonParser array, Reading<T> element) throws IOException {
        List<T> elements = new ArrayList<>();
        while (array.nextToken() == JsonToken.START_OBJECT) {
            elements.add(element.read(this));
            // An element that has looked for an absent field has already passed its own end.
            while (!array.getParsingContext().inArray() && array.nextFieldName() != null) {
                array.nextToken();
                array.skipChildren();
            }
        }
        return elements;
    }
}
