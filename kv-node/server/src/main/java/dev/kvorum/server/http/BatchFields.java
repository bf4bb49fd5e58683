package dev.kvorum.server.http;

import dev.kvorum.server.json.JsonDocument;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.web.Refused;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The fields of an object in a batch. The caller takes those that it knows, and {@link #end} refuses the rest. */
final class BatchFields {

    private final Map<String, byte[]> left;

    BatchFields(byte[] object) {
        this.left = JsonDocument.slices(object);
    }

    /** The value as it was sent. */
    byte @Nullable [] json(String name) {
        return left.remove(name);
    }

    /** An optional string. A JSON null counts as left out. */
    @Nullable
    String text(String name) {
        byte[] json = json(name);
        if (json == null || json[0] == 'n') {
            return null;
        }
        if (json[0] != '"') {
            throw Refused.badRequest("field " + name + " must be a string");
        }
        return JsonDocument.text(json);
    }

    byte @Nullable [] utf8(String name) {
        String text = text(name);
        return text != null ? JsonText.utf8(text) : null;
    }

    boolean flag(String name) {
        byte[] json = json(name);
        if (json != null && "tfn".indexOf(json[0]) < 0) {
            throw Refused.badRequest("field " + name + " must be true or false");
        }
        return json != null && json[0] == 't';
    }

    /** The bytes that the field has given, or else those of its twin, whose name ends in {@code Base64}. */
    byte[] orBase64(String name, byte @Nullable [] plain) {
        String encoded = text(name + "Base64");
        if (plain != null && encoded == null) {
            return plain;
        }
        if (plain != null || encoded == null) {
            throw Refused.badRequest("give either field " + name + " or " + name + "Base64");
        }
        try {
            return Base64.getDecoder().decode(encoded);
        } catch (IllegalArgumentException invalid) {
            throw Refused.badRequest("field " + name + "Base64 is not Base64");
        }
    }

    void end(String of) {
        if (!left.isEmpty()) {
            throw Refused.badRequest("field " + left.keySet().iterator().next() + " is unknown in " + of);
        }
    }
}
