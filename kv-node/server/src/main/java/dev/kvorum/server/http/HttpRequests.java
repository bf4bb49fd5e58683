package dev.kvorum.server.http;

import dev.kvorum.core.access.User;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.server.access.ConnectionAuth;
import dev.kvorum.server.config.DoorSettings;
import dev.kvorum.server.door.BucketName;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.json.RingJson;
import dev.kvorum.server.metrics.RequestMeter;
import dev.kvorum.server.watch.Watches;
import dev.kvorum.server.web.Answers;
import dev.kvorum.server.web.HttpAuth;
import dev.kvorum.server.web.OpenApi;
import dev.kvorum.server.web.Percent;
import dev.kvorum.server.web.Principal;
import dev.kvorum.server.web.Query;
import dev.kvorum.server.web.Refused;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds the principal and the {@link HttpRoute} of each request, and calls its handler. */
final class HttpRequests {

    private static final String CHALLENGE = "Basic realm=\"kvorum\", charset=\"UTF-8\"";
    private static final int STARTING_RETRY_MS = 200;

    final Watches watches;

    private final NodeView node;
    private final DoorSettings config;
    private final KeyRequests data;
    private final PlainApi plain;
    private final Batches batches;
    private final Requests requests;
    private final RequestMeter meter;

    HttpRequests(Requests requests, NodeView node, RequestMeter meter, DoorSettings config) {
        this.node = node;
        this.config = config;
        this.watches = new Watches(node, config);
        this.requests = requests;
        this.meter = meter;
        this.data = new KeyRequests(requests, node, meter, config);
        this.plain = new PlainApi(requests, meter, config);
        this.batches = new Batches(requests, meter, config);
    }

    /** Answers a request, or throws {@link Refused} before any answer has begun. */
    void handle(HttpServerRequest request, ConnectionAuth visitor) {
        String uri = originForm(request.uri());
        int question = uri.indexOf('?');
        String path = question < 0 ? uri : uri.substring(0, question);
        HttpRoute route = HttpRoute.of(request.method(), path);
        var entrance = new HttpAuth(
                request, visitor, route == null ? HttpAuth.NO_ROUTE : route.action(), CHALLENGE, config.now());
        entrance.requireTls();
        Principal principal = entrance.admitOrPresume(entrance.logIn());
        Query query = Query.of(question < 0 ? null : uri.substring(question + 1));
        if (route == null) {
            String allowed = HttpRoute.allowedAt(path);
            throw allowed.isEmpty() ? unknown(path) : wrongMethod(request, allowed);
        }
        serve(request, principal, route, path, query);
    }

    private void serve(HttpServerRequest request, Principal principal, HttpRoute route, String path, Query query) {
        switch (route) {
            case GET_KEY, PUT_KEY, DELETE_KEY ->
                data.handle(
                        request,
                        inNamedBucket(principal, route, path),
                        path.substring(path.lastIndexOf('/') + 1),
                        query);
            case LIST_KEYS ->
                new KeyListing(request, inNamedBucket(principal, route, path), requests, node.clusterKeys())
                        .answer(query);
            case WATCH ->
                watches.open(request, WatchQuery.of(request, inNamedBucket(principal, route, path), query, node));
            case GET_VALUE, GET_VALYE -> plain.get(request, inDefaultBucket(principal, route), query);
            case PUT_VALUE -> plain.put(request, inDefaultBucket(principal, route), query);
            case BATCH -> batches.handle(request, inNamedBucket(principal, route, path), query);
            case BUCKETS -> document(request, query, founded -> buckets(founded, principal.user()));
            case CAPACITY ->
                new CapacityRequest(request, query, founded().ring())
                        .answer(principal, node, meter.loadOfNode(), config.millicores());
            case OPENAPI -> describe(request, query);
            case RING -> document(request, query, founded -> RingJson.ring(founded.ring()));
        }
    }

    /** Answers a request that this class or the server has refused. */
    static void refuse(HttpServerRequest request, Problem problem) {
        if (problem.status() == 401) {
            request.response().putHeader("WWW-Authenticate", CHALLENGE);
        }
        boolean isWatch =
                HttpRoute.of(request.method(), originForm(request.uri()).split("\\?", 2)[0]) == HttpRoute.WATCH;
        if (isWatch) {
            Watches.refuse(request, problem);
        } else {
            Answers.problem(request, problem);
        }
    }

    private Permit inNamedBucket(Principal principal, HttpRoute route, String path) {
        int start = HttpRoute.BEFORE_BUCKET.length();
        byte[] name = Percent.segment(path.substring(start, path.indexOf('/', start)), "the bucket");
        return new Permit(
                principal, route, founded(), BucketName.parse(shortened(new String(name, StandardCharsets.UTF_8))));
    }

    private Permit inDefaultBucket(Principal principal, HttpRoute route) {
        User user = principal.knownUser();
        String name = user == null ? Bootstrap.DEFAULT_BUCKET : user.rights().defaultBucket();
        return new Permit(principal, route, founded(), BucketName.parse(name));
    }

    private void document(HttpServerRequest request, Query query, Function<CurrentRing, byte[]> document) {
        query.end();
        Answers.json(request, document.apply(founded()));
    }

    private static void describe(HttpServerRequest request, Query query) {
        query.end();
        OpenApi.CLIENTS.send(request);
    }

    private static Refused unknown(String path) {
        return new Refused(Problem.of(
                404,
                "path_unknown",
                "there is nothing at " + shortened(path) + "; a key is at /v1/buckets/{bucket}/keys/{key}, where a "
                        + "slash in the key is written %2F"));
    }

    private static byte[] buckets(CurrentRing founded, @Nullable User user) {
        JsonText json = new JsonText().beginObject().name("buckets");
        RingJson.buckets(founded.bucketsShownTo(user), json);
        String own = user == null
                ? Objects.requireNonNull(founded.database(0)).name()
                : user.rights().defaultBucket();
        return json.field("defaultBucket", own).endObject().toBytes();
    }

    private CurrentRing founded() {
        CurrentRing founded = node.founded();
        if (founded == null) {
            String reason = node.standing().reason();
            throw new Refused(new Problem(
                    503,
                    ErrorCode.STARTING.word(),
                    reason == null ? "this node is not part of a cluster yet" : "this node " + reason,
                    Outcome.NOT_APPLIED,
                    STARTING_RETRY_MS));
        }
        return founded;
    }

    private static Refused wrongMethod(HttpServerRequest request, String allowed) {
        request.response().putHeader("Allow", allowed);
        return new Refused(
                Problem.of(405, "method_not_allowed", request.method() + " is not possible here; use " + allowed));
    }

    /** The path and query of a request. A proxy may send the whole URI, with scheme and host, which do not matter. */
    private static String originForm(String uri) {
        int scheme = uri.startsWith("/") ? -1 : uri.indexOf("://");
        if (scheme < 0) {
            return uri;
        }
        int path = uri.indexOf('/', scheme + 3);
        return path < 0 ? "/" : uri.substring(path);
    }

    private static String shortened(String path) {
        return path.length() <= 200 ? path : path.substring(0, 200) + "…";
    }
}
