package dev.kvorum.server.http;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Explanation;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.json.ExplanationJson;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.value.ContentTypes;
import dev.kvorum.server.value.Etag;
import dev.kvorum.server.value.Options;
import dev.kvorum.server.value.Target;
import dev.kvorum.server.value.ValueText;
import dev.kvorum.server.web.Refused;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One operation of a batch, on which the principal has the rights that it needs. */
record BatchItem(Target target, Operation operation, Options options) {

    /** Parses an operation. {@code ofBatch} has the levels from the query. */
    static BatchItem of(byte[] json, Permit permit, Options ofBatch) {
        if (json[0] != '{') {
            throw Refused.badRequest("an operation must be an object");
        }
        BatchFields fields = new BatchFields(json);
        String op = fields.text("op");
        HttpRoute route = route(op);
        byte[] key = fields.orBase64("key", fields.utf8("key"));

        Target target = permit.as(route).target(key);
        Options options = ofBatch.withContext(target.parseContext(fields.text("context"), "field context"));
        Operation operation = new Operation.Read();
        if (route != HttpRoute.GET_KEY) {
            Condition condition = condition(fields, permit, key);
            operation = route == HttpRoute.PUT_KEY ? put(fields, target, condition) : new Operation.Delete(condition);
            options = options.withIdOf(permit.principal(), fields.utf8("idempotencyKey"));
        }
        fields.end("a " + op);
        return new BatchItem(target, operation, options);
    }

    private static HttpRoute route(@Nullable String op) {
        return switch (op) {
            case "get" -> HttpRoute.GET_KEY;
            case "put" -> HttpRoute.PUT_KEY;
            case "delete" -> HttpRoute.DELETE_KEY;
            case null, default -> throw Refused.badRequest("field op must be get, put or delete");
        };
    }

    private static Condition condition(BatchFields fields, Permit permit, byte[] key) {
        String etag = fields.text("ifMatch");
        boolean ifAbsent = fields.flag("ifAbsent");
        if (etag == null && !ifAbsent) {
            return Condition.NONE;
        }
        if (etag != null && ifAbsent) {
            throw Refused.badRequest("ifMatch and ifAbsent exclude each other");
        }
        permit.require(Access.READ, key);
        return etag == null ? new Condition.Absent() : Etag.condition(etag, "field ifMatch");
    }

    private static Operation put(BatchFields fields, Target target, Condition condition) {
        String given = fields.text("contentType");
        String type = given != null ? ContentTypes.toStore(List.of(given)) : ContentTypes.OCTETS;
        byte[] value =
                fields.orBase64("value", ContentTypes.isJson(type) ? fields.json("value") : fields.utf8("value"));
        KeyRequests.checkSize(target, value);
        String ttl = fields.text("ttl");
        Expiry expiry =
                ttl != null ? new Expiry.After(Duration.parseMs(ttl, "field ttl", Expiry.MAX_MS)) : Expiry.NEVER;
        return new Operation.Put(ContentTypes.kindOf(type, value), type, value, expiry, condition);
    }

    /** The element of {@code results}: what the status, headers and body of a single request would say. */
    byte[] result(ClientReply reply, ValueText.Form form) {
        JsonText json = new JsonText().beginObject();
        ValueText.key(target.key(), json);
        switch (reply) {
            case ClientReply.Value read -> found(read, form, json);
            case ClientReply.Written written -> written(written, json);
            case ClientReply.ConditionFailed unmet -> {
                Target.problem(operation, unmet).addTo(json);
                version(target.context(unmet.object(), unmet.nowHlcMs()), Target.etag(unmet), reply, json);
            }
            case ClientReply.Failed failed -> Problem.of(failed).addTo(json);
            case ClientReply.Ran _, ClientReply.Answered _, ClientReply.Participated _ ->
                throw new IllegalArgumentException("no answer for a key");
        }
        Explanation explanation = reply.explanation();
        if (options.explain() && explanation != null) {
            ExplanationJson.write(explanation, json.name("explain"));
        }
        return json.endObject().toBytes();
    }

    private void found(ClientReply.Value read, ValueText.Form form, JsonText json) {
        List<Sibling> live = target.values(read);
        if (live.isEmpty()) {
            Target.NOT_FOUND.addTo(json);
        } else if (live.size() == 1) {
            value(live.getFirst(), read.nowHlcMs(), form, json.field("status", 200));
        } else {
            json.field("status", 300).name("siblings").beginArray();
            live.forEach(sibling ->
                    value(sibling, read.nowHlcMs(), form, json.beginObject()).endObject());
            json.endArray();
        }
        String etag = live.isEmpty() ? null : Etag.of(read.object().digest());
        version(target.context(read.object(), read.nowHlcMs()), etag, read, json);
    }

    private static JsonText value(Sibling value, long nowMs, ValueText.Form form, JsonText json) {
        form.field(value, nowMs, json);
        if (value.expiresAtMs() != 0) {
            json.field("expiresAtMs", value.expiresAtMs());
        }
        return json.field("contentType", ContentTypes.shown(value));
    }

    private void written(ClientReply.Written written, JsonText json) {
        json.field(
                "status",
                operation instanceof Operation.Put && !written.result().existed() ? 201 : 204);
        version(target.context(written), target.etag(operation, written), written, json);
    }

    private void version(String context, @Nullable String etag, ClientReply reply, JsonText json) {
        if (!target.hasVersion(reply)) {
            return;
        }
        json.field("context", context);
        if (etag != null) {
            json.field("etag", etag);
        }
        // A string, because JavaScript would round a number of this size.
        if (target.revision(reply) != 0) {
            json.field("revision", Long.toString(reply.revision()));
        }
    }
}
