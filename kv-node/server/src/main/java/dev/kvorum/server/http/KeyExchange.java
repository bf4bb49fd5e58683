package dev.kvorum.server.http;

import dev.kvorum.core.redis.strings.StoredString;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Explanation;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.json.ExplanationJson;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.value.CollectionKind;
import dev.kvorum.server.value.CollectionText;
import dev.kvorum.server.value.ContentTypes;
import dev.kvorum.server.value.Etag;
import dev.kvorum.server.value.Target;
import dev.kvorum.server.web.Answers;
import dev.kvorum.server.web.Guard;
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

    /** The event loop does nothing else while it writes a collection as JSON. */
    private static final int MAX_COLLECTION_BYTES = 1 << 20;

    private final HttpServerRequest request;
    private final Target target;
    private final ClientRequest asked;
    private final @Nullable String ifNoneMatch;
    private final KeyRequests door;
    private final long startNs = System.nanoTime();

    KeyExchange(
            HttpServerRequest request,
            Target target,
            ClientRequest asked,
            @Nullable String ifNoneMatch,
            KeyRequests door) {
        this.request = request;
        this.target = target;
        this.asked = asked;
        this.ifNoneMatch = ifNoneMatch;
        this.door = door;
    }

    @Override
    public void reply(ClientReply reply) {
        door.meter.finished(asked.operation(), reply, startNs, System.nanoTime());
        describe(request, target, reply);
        switch (reply) {
            case ClientReply.Value value -> onValue(value, null);
            case ClientReply.Written written -> onWritten(written);
            case ClientReply.Ran _, ClientReply.Answered _, ClientReply.Participated _ ->
                throw new IllegalStateException("no program was sent");
            case ClientReply.ConditionFailed failed -> onConditionFailed(failed);
            case ClientReply.Failed failed -> Answers.problem(request, Problem.of(failed));
        }
    }

    /** {@code listed} has the elements of a paged collection, once they were asked for. */
    private void onValue(ClientReply.Value value, @Nullable Answer listed) {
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
        long nowMs = value.nowHlcMs();
        // Unless a leader has answered, the expiry of a field has not changed the ETag.
        if (ifNoneMatch != null
                && Etag.isNamedIn(ifNoneMatch, digest)
                && live.stream().noneMatch(each -> each.hasExpiredFields(nowMs))) {
            Answers.empty(request, 304);
        } else if (live.size() == 1) {
            only(live.getFirst(), nowMs, listed);
        } else {
            siblings(live, nowMs, digest);
        }
    }

    private void only(Sibling value, long nowMs, @Nullable Answer listed) {
        if (StoredString.at(asked.key(), StoredString.answer(value)) instanceof Answer.Streamed chunks) {
            new LargeAnswer(request, ContentTypes.ofString(value), chunks.count(), door.download(chunks)).send();
            return;
        }
        CollectionKind kind = CollectionKind.of(value);
        if (kind == null) {
            Answers.send(request, 200, ContentTypes.shown(value), value.value());
            return;
        }
        header("Kvorum-Kind", kind.word());
        if (!PagedTree.isPaged(value.value())) {
            Answers.json(request, CollectionText.shown(value, nowMs));
        } else if (PagedTree.sizeBytesOf(value.value()) > MAX_COLLECTION_BYTES || listed instanceof Answer.Streamed) {
            fail(ErrorCode.VALUE_TOO_LARGE, "the collection has over 1 MiB; read it in parts with Redis commands");
        } else if (listed == null) {
            readPages(kind);
        } else if (listed instanceof Answer.Failure(String line)) {
            fail(ErrorCode.WRONG_KIND, "the collection could not be listed; ask again: " + line);
        } else {
            Answers.json(request, CollectionText.json(kind, listed));
        }
    }

    /** Reads the key again together with its elements, so that the ETag is theirs even if it has changed meanwhile. */
    private void readPages(CollectionKind kind) {
        Key key = asked.key();
        Operation listing = new Operation.Call(kind.listing(target.key()), List.of(key), true, Grant.ALL);
        List<Step> steps = List.of(new Step(key, asked.operation()), new Step(key, listing));
        Operation both = new Operation.Program(steps, List.of(), Operation.Program.OnUnmet.GO_ON);
        int leftMs = (int) Math.max(1, asked.timeoutMs() - (System.nanoTime() - startNs) / 1_000_000);
        request.response().headers().remove(ETAG).remove(REVISION).remove("Kvorum-Kind");
        door.requests.submit(
                new ClientRequest(key, both, target.bucket().levels(), null, 0, leftMs),
                new Guard(request).sink(this::onPages));
    }

    private void onPages(ClientReply reply) {
        describe(request, target, reply);
        if (reply instanceof ClientReply.Ran ran) {
            Answer listed = ((ClientReply.Answered) ran.steps().getLast()).answer();
            onValue((ClientReply.Value) ran.steps().getFirst(), listed);
        } else {
            Answers.problem(request, Problem.of((ClientReply.Failed) reply));
        }
    }

    private void fail(ErrorCode code, String detail) {
        Answers.problem(request, Problem.of(ClientReply.Failed.notApplied(code, detail)));
    }

    private void siblings(List<Sibling> live, long nowMs, long digest) {
        boolean json = Accepts.json(request.getHeader(HttpHeaders.ACCEPT));
        SiblingsBody body = json ? SiblingsBody.json(live, nowMs) : SiblingsBody.multipart(live, nowMs, digest);
        Answers.send(request, 300, body.contentType(), body.bytes());
    }

    private void onWritten(ClientReply.Written written) {
        header(CONTEXT, target.context(written));
        achieved(written.achieved());
        header(ZONES, Integer.toString(written.achieved().zones()));
        header(DURABILITY, written.achieved().durability() == Durability.FSYNC ? "fsync" : "os");
        header(SLOPPY, String.valueOf(written.achieved().repair() == Achieved.Repair.HINTED));
        String etag = target.etag(asked.operation(), written);
        if (etag != null) {
            header(ETAG, etag);
        }
        boolean isNew =
                asked.operation() instanceof Operation.Put && !written.result().existed();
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
        Answers.problem(request, Target.problem(asked.operation(), failed));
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
