package dev.kvorum.server.watch;

import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.value.ContentTypes;
import dev.kvorum.server.value.Etag;
import dev.kvorum.server.value.ValueText;
import io.vertx.core.buffer.Buffer;
import org.jspecify.annotations.Nullable;

/** Collects server-sent events for one write to the client. */
final class Events {
    static final String CONTENT_TYPE = "text/event-stream";

    private final Buffer text = Buffer.buffer();

    Buffer text() {
        return text;
    }

    /** The revision is a string, because JavaScript's numbers have too few digits for it. */
    void change(StoredObject stored, ValueText.Form values, long clusterMs) {
        JsonText json = new JsonText().beginObject();
        ValueText.key(stored.key().bytes(), json);
        json.field("revision", Long.toString(stored.object().highestHlc()));
        Sibling value = stored.object().newest(0);
        if (value != null) {
            json.field("etag", Etag.of(stored.object().digest())).field("contentType", ContentTypes.shown(value));
            values.field(value, Math.min(Hlc.millis(value.hlc()), clusterMs), json);
            if (value.expiresAtMs() != 0) {
                json.field("expiresAtMs", value.expiresAtMs());
            }
        }
        add(value == null ? "delete" : "put", null, json.endObject().toBytes());
    }

    void progress(String cursor) {
        add(
                "progress",
                cursor,
                new JsonText().beginObject().field("cursor", cursor).endObject().toBytes());
    }

    /** The empty id makes a browser forget its cursor. */
    void reset() {
        add("reset", "", JsonText.utf8("{}"));
    }

    void retry(int afterMs) {
        text.appendString("retry: " + afterMs + "\n");
    }

    void error(Problem problem) {
        add("error", null, problem.toBytes());
    }

    void heartbeat() {
        text.appendString(":\n\n");
    }

    /** A stored JSON value may have line breaks between its tokens, which would end the field. */
    private void add(String name, @Nullable String id, byte[] json) {
        int length = 0;
        for (byte each : json) {
            if (each != '\n' && each != '\r') {
                json[length++] = each;
            }
        }
        text.appendString("event: " + name + (id == null ? "" : "\nid: " + id) + "\ndata: ");
        text.appendBytes(json, 0, length).appendString("\n\n");
    }
}
