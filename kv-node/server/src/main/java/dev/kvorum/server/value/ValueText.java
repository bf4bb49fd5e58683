package dev.kvorum.server.value;

import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.json.JsonDocument;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.web.Query;
import dev.kvorum.server.web.Refused;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Puts values into JSON documents: JSON as it was sent, text as a string, other bytes in Base64. */
public final class ValueText {

    /** How values are shown, as the query parameter {@code values} chooses. */
    public enum Form {
        READABLE,
        /** Keeps each byte, also of JSON. */
        BASE64;

        public static Form of(Query query) {
            String text = query.text("values");
            if (text != null && !text.equals("base64")) {
                throw Refused.badRequest("parameter values is \"" + text + "\"; use base64, or leave it out");
            }
            return text == null ? READABLE : BASE64;
        }

        public void field(Sibling sibling, long nowMs, JsonText json) {
            if (this == BASE64) {
                kind(sibling, json);
                json.name("valueBase64").base64(CollectionText.shown(sibling, nowMs));
            } else {
                ValueText.field(sibling, nowMs, json);
            }
        }
    }

    private ValueText() {}

    /** Appends the field {@code key} or {@code keyBase64}. */
    public static void key(byte[] key, JsonText json) {
        String text = text(key);
        if (text == null) {
            json.field("keyBase64", Base64.getEncoder().encodeToString(key));
        } else {
            json.field("key", text);
        }
    }

    /** Appends the field {@code value} or {@code valueBase64}, and for a collection {@code kind}. */
    public static void field(Sibling sibling, long nowMs, JsonText json) {
        kind(sibling, json);
        if (sibling.kind() == Kind.JSON || sibling.kind() == Kind.CHUNKED || CollectionKind.of(sibling) != null) {
            byte[] utf8 = JsonDocument.utf8(CollectionText.shown(sibling, nowMs));
            if (utf8.length > Budget.LARGE_VALUE_BYTES) {
                json.name("value").raw(utf8);
            } else {
                json.name("value").raw(new String(utf8, StandardCharsets.UTF_8));
            }
            return;
        }
        // Escapes could make a large text six times as long.
        String text = sibling.value().length > Budget.LARGE_VALUE_BYTES ? null : text(sibling.value());
        if (text == null) {
            json.name("valueBase64").base64(sibling.value());
        } else {
            json.field("value", text);
        }
    }

    private static void kind(Sibling sibling, JsonText json) {
        CollectionKind kind = CollectionKind.of(sibling);
        if (kind != null || sibling.kind() == Kind.CHUNKED) {
            json.field("kind", kind == null ? CollectionText.STRING : kind.word());
        }
    }

    /** The bytes as text; null if they are not UTF-8. */
    public static @Nullable String text(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException notText) {
            return null;
        }
    }
}
