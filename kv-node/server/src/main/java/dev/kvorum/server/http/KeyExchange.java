package dev.kvorum.server.http;

import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.version.ContextToken;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.metrics.RequestMeter;
import dev.kvorum.server.web.Answers;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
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

    private final HttpServerRequest request;
    private final Target target;
    private final Operation operation;
    private final @Nullable String ifNoneMatch;
    private final RequestMeter meter;
    private final long startNs = System.nanoTime();

    /**
     * A key in a bucket.
     *
     * @param key 1 to 1,024 bytes
     * @param isReadable whether the principal may read the key
     */
    @SuppressWarnings("ArrayRecordComponent") // equals() would compare the array by identity, but is never called
    record Target(CurrentRing.Bucket bucket, byte[] key, boolean isReadable) {}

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
        switch (reply) {
            case ClientReply.Value value -> onValue(value);
            case ClientReply.Written written -> onWritten(written);
            case ClientReply.Ran _ -> throw new IllegalStateException("no program was sent");
            case ClientReply.ConditionFailed failed -> onConditionFailed(failed);
            case ClientReply.Failed failed -> Answers.problem(request, Problem.of(failed));
        }
    }

    private void onValue(ClientReply.Value value) {
        KvObject object = value.object();
        List<Sibling> live = values(object, value.nowHlcMs());
        header(CONTEXT, shown(object, value.nowHlcMs()));
        achieved(value.achieved());
        if (live.isEmpty()) {
            Answers.problem(request, Problem.of(404, "not_found", "this key has no value"));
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

    /**
     * The values to show. In a bucket where the last write wins, siblings stay stored until the next write, but clients
     * get only the newest.
     */
    private List<Sibling> values(KvObject object, long nowMs) {
        if (target.bucket().settings().conflict() == BucketSettings.Conflict.SIBLINGS) {
            return object.live(nowMs);
        }
        Sibling newest = object.newest(nowMs);
        return newest == null ? List.of() : List.of(newest);
    }

    private void siblings(List<Sibling> live, long digest) {
        boolean json = Accepts.json(request.getHeader(HttpHeaders.ACCEPT));
        SiblingsBody body = json ? SiblingsBody.json(live) : SiblingsBody.multipart(live, digest);
        Answers.send(request, 300, body.contentType(), body.bytes());
    }

    private void onWritten(ClientReply.Written written) {
        header(CONTEXT, token(new ContextToken(written.context(), written.contextHlc())));
        achieved(written.achieved());
        header(ZONES, Integer.toString(written.achieved().zones()));
        header(DURABILITY, written.achieved().durability() == Durability.FSYNC ? "fsync" : "os");
        header(SLOPPY, String.valueOf(written.achieved().repair() == Achieved.Repair.HINTED));
        boolean puts = operation instanceof Operation.Put;
        // The digest also covers the values of siblings that others have written.
        if (puts && target.isReadable()) {
            header(ETAG, Etag.of(written.digest()));
        }
        boolean isNew = puts && !written.result().existed();
        if (isNew) {
            header(HttpHeaders.CONTENT_LENGTH, "0");
        }
        Answers.empty(request, isNew ? 201 : 204);
    }

    private void onConditionFailed(ClientReply.ConditionFailed failed) {
        KvObject object = failed.object();
        header(CONTEXT, shown(object, failed.nowHlcMs()));
        boolean live = object.newest(failed.nowHlcMs()) != null;
        if (live) {
            header(ETAG, Etag.of(object.digest()));
        }
        String detail =
                live ? "the key has a value with another ETag than the condition asks for" : "the key has no value";
        if (live && ((Operation.Write) operation).condition() instanceof Condition.Absent) {
            detail = "the key has a value already";
        }
        Answers.problem(request, Problem.of(412, "precondition_failed", detail));
    }

    private String shown(KvObject object, long nowMs) {
        return token(new ContextToken(object.contextOf(object.live(nowMs), nowMs), object.highestHlc()));
    }

    private String token(ContextToken token) {
        return token.encode(target.bucket().name(), target.key());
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
