package dev.kvorum.server.http;

import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.value.CollectionKind;
import dev.kvorum.server.value.CollectionText;
import dev.kvorum.server.value.ContentTypes;
import dev.kvorum.server.value.ValueText;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/** The body of an answer with siblings, the newest first. */
@SuppressWarnings("ArrayRecordComponent") // equals() would compare the array by identity, but is never called
record SiblingsBody(String contentType, byte[] bytes) {

    /** A JSON array of {@code {"contentType":…,"value":…}}. */
    static SiblingsBody json(List<Sibling> siblings, long nowMs) {
        JsonText json = new JsonText().beginArray();
        for (Sibling sibling : siblings) {
            json.beginObject().field("contentType", ContentTypes.shown(sibling));
            ValueText.field(sibling, nowMs, json);
            json.endObject();
        }
        return new SiblingsBody("application/json", json.endArray().toBytes());
    }

    /** A {@code multipart/mixed} body with one part for each sibling, each with its own content type. */
    static SiblingsBody multipart(List<Sibling> siblings, long nowMs, long digest) {
        List<byte[]> values = siblings.stream()
                .map(value -> CollectionText.shown(value, nowMs))
                .toList();
        String boundary = boundary(values, digest);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int i = 0; i < values.size(); i++) {
            CollectionKind kind = CollectionKind.of(siblings.get(i));
            out.writeBytes(latin("--" + boundary + "\r\nContent-Type: " + ContentTypes.shown(siblings.get(i))
                    + (kind == null ? "" : "\r\nKvorum-Kind: " + kind.word())
                    + "\r\nContent-Length: " + values.get(i).length + "\r\n\r\n"));
            out.writeBytes(values.get(i));
            out.writeBytes(latin("\r\n"));
        }
        out.writeBytes(latin("--" + boundary + "--\r\n"));
        return new SiblingsBody("multipart/mixed; boundary=" + boundary, out.toByteArray());
    }

    /** A boundary between the parts that occurs in none of the values. */
    private static String boundary(List<byte[]> values, long digest) {
        StringBuilder boundary =
                new StringBuilder("kvorum-").append(HexFormat.of().toHexDigits(digest));
        while (values.stream().anyMatch(value -> latin(value).contains(boundary))) {
            boundary.append('x');
        }
        return boundary.toString();
    }

    private static String latin(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** The bytes of a header as it was received: Netty reads each byte as one character. */
    private static byte[] latin(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
