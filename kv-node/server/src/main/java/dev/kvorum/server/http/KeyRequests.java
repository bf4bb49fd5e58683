package dev.kvorum.server.http;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.command.OlderNodes;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Presence;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.version.Kind;
import dev.kvorum.server.config.DoorSettings;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.metrics.RequestMeter;
import dev.kvorum.server.value.CollectionBody;
import dev.kvorum.server.value.ContentTypes;
import dev.kvorum.server.value.Download;
import dev.kvorum.server.value.Options;
import dev.kvorum.server.value.Target;
import dev.kvorum.server.web.Answers;
import dev.kvorum.server.web.BodyReader;
import dev.kvorum.server.web.Guard;
import dev.kvorum.server.web.Percent;
import dev.kvorum.server.web.Query;
import dev.kvorum.server.web.Refused;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** {@code /v1/buckets/{bucket}/keys/{key}}: reads, writes and deletes one value. */
final class KeyRequests {

    private static final Operation READ = new Operation.Read();

    final Requests requests;
    final RequestMeter meter;
    private final DoorSettings config;
    private final NodeView node;

    KeyRequests(Requests requests, NodeView node, RequestMeter meter, DoorSettings config) {
        this.node = node;
        this.requests = requests;
        this.meter = meter;
        this.config = config;
    }

    Download download(Answer.Streamed chunks) {
        return new Download(chunks, requests, node, config);
    }

    /** Answers a request whose path names a key. */
    void handle(HttpServerRequest request, Permit permit, String keySegment, Query query) {
        Target target = permit.target(key(keySegment));
        KeyHeaders headers = KeyHeaders.of(request, target);
        Options asked = KeyQuery.of(query, permit.founded(), target.bucket())
                .withContext(headers.context())
                .withIdOf(permit.principal(), KeyHeaders.id(request));
        if (asked.id() != null && headers.tags().size() > 1) {
            throw Refused.badRequest("with an Idempotency-Key, If-Match may list only one ETag");
        }
        if (!(headers.condition() instanceof Condition.None)) {
            permit.require(Access.READ, target.key());
        }
        if (headers.kind() != null) {
            checkCollection(request.method(), permit);
        }
        if (request.method().equals(HttpMethod.PUT)) {
            put(request, target, asked, headers);
        } else if (request.method().equals(HttpMethod.DELETE)) {
            submit(request, target, asked, headers, new Operation.Delete(headers.condition()));
        } else if (headers.condition() instanceof Condition.None) {
            submit(request, target, asked, headers, READ);
        } else {
            throw Refused.badRequest("If-Match belongs to PUT and DELETE; a read knows If-None-Match");
        }
    }

    private static void checkCollection(HttpMethod method, Permit permit) {
        if (!method.equals(HttpMethod.PUT)) {
            throw Refused.badRequest("header Kvorum-Kind belongs to PUT, not to " + method);
        }
        if (!permit.founded().has(Feature.REDIS)) {
            throw new Refused(Problem.of(OlderNodes.NO_CALLS));
        }
    }

    private void put(HttpServerRequest request, Target target, Options asked, KeyHeaders headers) {
        String contentType = KeyHeaders.contentType(request);
        int roomBytes = target.bucket().maxPairBytes() - target.key().length;
        Consumer<byte[]> whole = body -> {
            try {
                checkWhole(request.getHeader("Content-Range"), body.length);
                submit(request, target, asked, headers, operation(target, contentType, body, headers));
            } catch (Refused refused) {
                refuse(request, refused);
            }
        };
        if (headers.kind() != null) {
            // JSON may write each byte of an element as an escape of six characters. A collection is parsed
            // into a tree of objects, for which a body of megabytes would be too much.
            BodyReader.read(
                    request,
                    6 * Math.min(roomBytes, BucketTraits.MAX_PAIR_BYTES),
                    whole,
                    refused -> refuse(request, refused));
            return;
        }
        BodyReader.Overflow overflow = new BodyReader.Overflow(node.scratch(), config.budget(), (file, value) -> {
            try {
                checkWhole(request.getHeader("Content-Range"), value.length());
                var put = new Operation.Put(
                        Kind.CHUNKED, contentType, value.toBytes(), headers.expiry(), headers.condition());
                // An HTTP/2 client that gives up resets only its stream.
                request.response().closeHandler(_ -> file.release()).exceptionHandler(_ -> file.release());
                submit(request, target, asked, headers, put, file::release);
            } catch (Refused refused) {
                file.release();
                refuse(request, refused);
            }
        });
        BodyReader.read(
                request,
                roomBytes,
                whole,
                roomBytes > BucketTraits.MAX_PIECE_BYTES ? overflow : null,
                refused -> refuse(request, refused));
    }

    /** Refuses a part of a value, which would replace all of it (RFC 9110, section 14.5). */
    private static void checkWhole(@Nullable String range, int sizeBytes) {
        if (range != null && !range.equalsIgnoreCase("bytes 0-" + (sizeBytes - 1) + "/" + sizeBytes)) {
            throw Refused.badRequest("Content-Range is \"" + range + "\"; a PUT replaces the whole value");
        }
    }

    private static Operation operation(Target target, String contentType, byte[] body, KeyHeaders headers) {
        String kind = headers.kind();
        if (kind != null) {
            Operation.Put put = CollectionBody.put(kind, body, headers.expiry(), headers.condition());
            checkSize(target, put.value());
            return put;
        }
        return new Operation.Put(
                ContentTypes.kindOf(contentType, body), contentType, body, headers.expiry(), headers.condition());
    }

    private void submit(
            HttpServerRequest request, Target target, Options asked, KeyHeaders headers, Operation operation) {
        submit(request, target, asked, headers, operation, () -> {});
    }

    private void submit(
            HttpServerRequest request,
            Target target,
            Options asked,
            KeyHeaders headers,
            Operation operation,
            Runnable onAnswered) {
        ClientRequest first = asked(target, asked, operation);
        ReplySink exchange = new KeyExchange(request, target, first, headers.ifNoneMatch(), this);
        ReplySink answer = reply -> {
            onAnswered.run();
            exchange.reply(reply);
        };
        Guard guard = new Guard(request);
        Presence client = operation.onlyReads() ? null : guard.presence();
        if (headers.tags().size() > 1) {
            answer = new AnyTag(
                    headers.tags(),
                    operation,
                    (again, sink) -> requests.submit(asked(target, asked, again).of(client), guard.sink(sink)),
                    answer);
        }
        requests.submit(first.of(client), guard.sink(answer).charging(config.budget(), operation));
    }

    private ClientRequest asked(Target target, Options options, Operation operation) {
        return options.request(
                target.bucket(), target.named(), operation, config.now().requestTimeoutMs());
    }

    private void refuse(HttpServerRequest request, Refused refused) {
        meter.refused(refused.problem().code() + " " + refused.problem().detail());
        Answers.problem(request, refused.problem());
    }

    /** A path that ends with a slash comes more often from an unset variable than from the wish for the empty key. */
    private static byte[] key(String segment) {
        if (segment.isEmpty()) {
            throw Refused.badRequest("the key is empty; only a batch can name the empty key");
        }
        return Percent.segment(segment, "the key");
    }

    /** Refuses a value that does not fit beside its key. */
    static void checkSize(Target target, byte[] value) {
        int together = target.key().length + value.length;
        int most = target.bucket().maxPairBytes();
        if (together > most) {
            throw Refused.tooLarge(
                    ErrorCode.VALUE_TOO_LARGE,
                    "key and value have " + together + " bytes; together they have at most " + most);
        }
    }
}
