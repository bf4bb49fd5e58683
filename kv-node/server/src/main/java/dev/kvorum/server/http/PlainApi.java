package dev.kvorum.server.http;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.config.DoorSettings;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.json.InvalidJson;
import dev.kvorum.server.json.JsonDocument;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.metrics.RequestMeter;
import dev.kvorum.server.value.Options;
import dev.kvorum.server.value.Target;
import dev.kvorum.server.value.ValueText;
import dev.kvorum.server.web.Answers;
import dev.kvorum.server.web.BodyReader;
import dev.kvorum.server.web.Guard;
import dev.kvorum.server.web.Query;
import dev.kvorum.server.web.Refused;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The simple JSON API under {@code /api/v1}, for clients that do not track versions. It uses the principal's
 * default bucket. A write replaces all values of the key that the home knows. If a key has siblings, a read returns
 * the newest.
 */
record PlainApi(Requests requests, RequestMeter meter, DoorSettings config) {

    private static final Operation READ = new Operation.Read();

    /** {@code GET /api/v1/getValue?key=K}. */
    void get(HttpServerRequest request, Permit permit, Query query) {
        byte[] key = query.bytes("key");
        if (key == null) {
            throw Refused.badRequest("parameter key is missing; ask for /api/v1/getValue?key=…");
        }
        Options options = KeyQuery.explained(query);
        query.end("use key");
        submit(request, permit.target(key), options, READ, reply -> shown(request, key, reply));
    }

    /** {@code POST /api/v1/put} with {@code {"key":…,"value":…}}. */
    void put(HttpServerRequest request, Permit permit, Query query) {
        // Below this feature level the header was always ignored here, and clients that send it must go on working.
        byte[] id = permit.founded().has(Feature.LEADERS) ? KeyHeaders.id(request) : null;
        Options options = KeyQuery.explained(query).withIdOf(permit.principal(), id);
        query.end();
        // The key is in the body, which is not read for a user who may write none.
        int pairBytes = permit.part(new byte[0]).bucket().maxPairBytes();
        // JSON may write each byte of key and value as an escape of six characters.
        BodyReader.read(
                request,
                Math.min(6 * pairBytes + 1_024, Batches.MAX_BODY_BYTES),
                body -> {
                    try {
                        write(request, permit, options, body);
                    } catch (InvalidJson invalid) {
                        refuse(request, Refused.badRequest(invalid.detail()));
                    } catch (Refused refused) {
                        refuse(request, refused);
                    }
                },
                refused -> refuse(request, refused));
    }

    private void write(HttpServerRequest request, Permit permit, Options options, byte[] body) {
        Map<String, byte[]> fields = JsonDocument.slices(body);
        byte[] key = key(fields.remove("key"));
        byte[] value = fields.remove("value");
        if (value == null) {
            throw Refused.badRequest("field value is missing");
        }
        if (!fields.isEmpty()) {
            throw Refused.badRequest("field " + fields.keySet().iterator().next() + " is unknown; use key and value");
        }
        Target target = permit.target(key);
        checkValue(target, value);
        Operation put = new Operation.Put(Kind.JSON, "application/json", value, Expiry.NEVER, Condition.NONE);
        submit(request, target, options, put, reply -> written(request, key));
    }

    private static byte[] key(byte @Nullable [] json) {
        String text = json == null ? null : JsonDocument.text(json);
        if (text == null) {
            throw Refused.badRequest(json == null ? "field key is missing" : "field key must be a string");
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static void checkValue(Target target, byte[] value) {
        byte first = value[0];
        if (first == 't' || first == 'f' || first == 'n') {
            throw Refused.badRequest("field value must be a string, a number, a list or an object");
        }
        KeyRequests.checkSize(target, value);
    }

    private void submit(
            HttpServerRequest request,
            Target target,
            Options options,
            Operation operation,
            Consumer<ClientReply> answer) {
        long startNs = System.nanoTime();
        ClientRequest asked = options.request(
                target.bucket(), target.named(), operation, config.now().requestTimeoutMs());
        Guard guard = new Guard(request);
        requests.submit(asked.of(guard.presence()), guard.sink(reply -> {
            meter.finished(operation, reply, startNs, System.nanoTime());
            KeyExchange.describe(request, target, reply);
            ClientReply.Failed failure = reply.failure();
            if (failure == null) {
                answer.accept(reply);
            } else {
                Answers.problem(request, Problem.of(failure));
            }
        }));
    }

    private static void shown(HttpServerRequest request, byte[] key, ClientReply reply) {
        ClientReply.Value value = reply instanceof ClientReply.Value read ? read : null;
        Sibling newest = value == null ? null : value.object().newest(value.nowHlcMs());
        if (value == null || newest == null) {
            Answers.problem(request, Target.NOT_FOUND);
            return;
        }
        JsonText json = new JsonText().beginObject();
        ValueText.key(key, json);
        ValueText.field(newest, value.nowHlcMs(), json);
        Answers.json(request, json.endObject().toBytes());
    }

    private static void written(HttpServerRequest request, byte[] key) {
        JsonText json = new JsonText().beginObject();
        ValueText.key(key, json);
        Answers.json(request, json.field("status", "ok").endObject().toBytes());
    }

    private void refuse(HttpServerRequest request, Refused refused) {
        meter.refused();
        Answers.problem(request, refused.problem());
    }
}
