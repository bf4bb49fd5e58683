package dev.kvorum.server.http;

import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Explanation;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.json.ExplanationJson;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.metrics.RequestMeter;
import dev.kvorum.server.value.ContentTypes;
import dev.kvorum.server.value.Etag;
import dev.kvorum.server.value.Target;
import dev.kvorum.server.web.Answers;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP request for a key that waits for its result. Turns the result of the read or write into the HTTP status,
 * headers and body.
 */
final class KeyExchange implements ReplySink {

    private static final CharSequence ETAG = HttpHeaders.createOptimized("ETag");
    private static final CharSequence CONTEXT = HttpHeaders.createOptimized("Kvorum-Context");
    private static final CharSequence REPLICAS = HttpHeaders.createOptimized("Kvorum-Replicas");
    private static final CharSequence ZONES = HttpHeaders.createOptimized("Kvorum-Zones");
    private static final CharSequence DURABILITY = HttpHeaders.createOptimized("Kvorum-Durability");
    private static final CharSequence SLOPPY = HttpHeaders.createOptimized("Kvorum-Sloppy");
    private static final CharSequence EPOCH = HttpHeaders.createOptimized("Kvorum-Epoch");
    private static final CharSequence REPAIR = HttpHeaders.createOptimized("Kvorum-Repair");
    private static final CharSequence REVISION = HttpHeaders.createOptimized("Kvorum-Revision");

    private static final Pattern BEYOND_ASCII = Pattern.compile("[^ -~]");

    private final HttpServerRequest request;
    private final Target target;
    private final Operation operation;
    private final @Nullable String ifNoneMatch;
    private final RequestMeter meter;
    private final long startNs = System.nanoTime();

    KeyExchange(
            HttpServerRequest request,
            Target target,
            Operation operation,
            @Nullable String ifNoneMatch,
            RequestMeter meter) {
        this.request = request;
        this.target = target;
        this.operation = operation;
        this.ifNoneMatch = ifNoneMatch;
        this.meter = meter;
    }

    @Override
    public void reply(ClientReply reply) {
        meter.finished(operation, reply, startNs, System.nanoTime());
        describe(request, target, reply);
        switch (reply) {
            case ClientReply.Value value -> onValue(value);
            case ClientReply.Written written -> onWritten(written);
            case ClientReply.Ran _, ClientReply.Answered _ -> throw new IllegalStateException("no program was sent");
            case ClientReply.ConditionFailed failed -> onConditionFailed(failed);
            case ClientReply.Failed failed -> Answers.problem(request, Problem.of(failed));
        }
    }

    private void onValue(ClientReply.Value value) {
        KvObject object = value.object();
        List<Sibling> live = target.values(value);
        header(CONTEXT, target.context(object, value.nowHlcMs()));
        achieved(value.achieved());
        if (live.isEmpty()) {
            Answers.problem(request, Target.NOT_FOUND);
            return;
        }
        long digest = object.digest();
        header(ETAG, Etag.of(digest));
        if (ifNoneMatch != null && Etag.isNamedIn(ifNoneMatch, digest)) {
            Answers.empty(request, 304);
        } else if (live.size() == 1) {
            Sibling only = live.getFirst();
            Answers.send(request, 200, ContentTypes.shown(only), only.value());
        } else {
            siblings(live, digest);
        }
    }

    private void siblings(List<Sibling> live, long digest) {
        boolean json = Accepts.json(request.getHeader(HttpHeaders.ACCEPT));
        SiblingsBody body = json ? SiblingsBody.json(live) : SiblingsBody.multipart(live, digest);
        Answers.send(request, 300, body.contentType(), body.bytes());
    }

    private void onWritten(ClientReply.Written written) {
        header(CONTEXT, target.context(written));
        achieved(written.achieved());
        header(ZONES, Integer.toString(written.achieved().zones()));
        header(DURABILITY, written.achieved().durability() == Durability.FSYNC ? "fsync" : "os");
        header(SLOPPY, String.valueOf(written.achieved().repair() == Achieved.Repair.HINTED));
        String etag = target.etag(operation, written);
        if (etag != null) {
            header(ETAG, etag);
        }
        boolean isNew = operation instanceof Operation.Put && !written.result().existed();
        if (isNew) {
            header(HttpHeaders.CONTENT_LENGTH, "0");
        }
        Answers.empty(request, isNew ? 201 : 204);
    }

    private void onConditionFailed(ClientReply.ConditionFailed failed) {
        header(CONTEXT, target.context(failed.object(), failed.nowHlcMs()));
        String etag = Target.etag(failed);
        if (etag != null) {
            header(ETAG, etag);
        }
        Answers.problem(request, Target.problem(operation, failed));
    }

    /** Adds the headers that any answer of the store may have. */
    static void describe(HttpServerRequest request, Target target, ClientReply reply) {
        long revision = target.revision(reply);
        if (revision != 0) {
            request.response().putHeader(REVISION, Long.toString(revision));
        }
        Explanation explanation = reply.explanation();
        if (explanation != null) {
            JsonText json = new JsonText();
            ExplanationJson.write(explanation, json);
            String text = new String(json.toBytes(), StandardCharsets.UTF_8);
            request.response()
                    .putHeader("Kvorum-Explain", BEYOND_ASCII.matcher(text).replaceAll("?"));
        }
    }

    private void achieved(Achieved achieved) {
        header(REPLICAS, Integer.toString(achieved.replicas()));
        header(EPOCH, Long.toString(achieved.epoch()));
        if (achieved.repair() == Achieved.Repair.PENDING) {
            header(REPAIR, "pending");
        }
    }

    /** Netty checks and writes a String character by character, and the optimized form in one piece. */
    private void header(CharSequence name, String value) {
        request.response().putHeader(name, HttpHeaders.createOptimized(value));
    }
}
