package dev.kvorum.client;

import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.Optional;

/**
 * A key of a leader bucket at one moment. A change by a transaction across slots gets its version only after the
 * commit, so there it has an empty ETag and the revision 0.
 *
 * @param value empty if the key is absent; a large string is {@linkplain Value#isOmitted omitted}
 * @param etag for {@link WriteOptions#ifMatch}; empty if the key is absent
 * @param revision of the key's last change; may be 0 if the key is absent
 */
public record KeyState(Key key, Optional<Value> value, String etag, long revision) {

    /** Reads an event of a watch, or a result of a batch. */
    static KeyState of(JsonObject json) {
        Base64.Decoder base64 = Base64.getDecoder();
        return new KeyState(
                json.containsKey("key")
                        ? Key.of(json.getString("key"))
                        : Key.of(base64.decode(json.getString("keyBase64"))),
                value(json),
                json.getString("etag", ""),
                Long.parseLong(json.getString("revision", "0")));
    }

    /** A node names the kind of a string only when it sends a summary instead of the bytes. */
    private static Optional<Value> value(JsonObject json) {
        String contentType = json.getString("contentType");
        return "string".equals(json.getString("kind"))
                ? Optional.of(new Value(contentType, null))
                : Optional.ofNullable(json.getString("valueBase64"))
                        .map(text -> new Value(contentType, Base64.getDecoder().decode(text)));
    }
}
