package dev.kvorum.server.admin;

import dev.kvorum.core.access.User;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.web.Answers;
import dev.kvorum.server.web.Guard;
import dev.kvorum.server.web.Refused;
import io.vertx.core.http.HttpServerRequest;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles the admin requests that show this node, and the cluster as it sees it.
 *
 * @param scrape gives the metrics in Prometheus's text format
 */
record StatusRequests(NodeView view, NodeDocuments documents, StatsDocument statsDocument, Supplier<String> scrape) {

    private static final String METRICS_TYPE = "text/plain; version=0.0.4; charset=utf-8";
    private static final int STARTING_RETRY_MS = 200;

    void metrics(HttpServerRequest request) {
        Answers.send(request, 200, METRICS_TYPE, JsonText.utf8(scrape.get()));
    }

    void node(HttpServerRequest request) {
        Answers.json(request, documents.node());
    }

    void members(HttpServerRequest request) {
        Answers.json(request, documents.members());
    }

    void ring(HttpServerRequest request) {
        Answers.json(request, documents.ring(founded(view).ring()));
    }

    void stats(HttpServerRequest request, @Nullable User reader) {
        Answers.json(request, statsDocument.toBytes(reader));
    }

    void sizes(HttpServerRequest request) {
        CurrentRing ring = founded(view);
        Guard guard = new Guard(request);
        view.bucketSizes()
                .all()
                .onSuccess(guard.handler(sizes -> Answers.json(request, SizesDocument.of(ring, sizes, view))))
                .onFailure(guard::fail);
    }

    void isEmpty(HttpServerRequest request, String name) {
        CurrentRing.Bucket bucket = founded(view).bucket(name);
        if (bucket == null) {
            throw new Refused(Problem.of(404, ErrorCode.BUCKET_UNKNOWN.word(), "the cluster has no such bucket"));
        }
        new EmptinessCheck(request, view.clusterKeys()).answer(bucket);
    }

    void settings(HttpServerRequest request) {
        Answers.json(request, documents.settings());
    }

    /** The node's ring. Throws {@link Refused} while it has none. */
    static CurrentRing founded(NodeView view) {
        CurrentRing founded = view.founded();
        if (founded == null) {
            throw new Refused(starting("this node has no ring yet: it is "
                    + view.standing().state().word()));
        }
        return founded;
    }

    static Problem starting(String detail) {
        return new Problem(503, ErrorCode.STARTING.word(), detail, Outcome.NOT_APPLIED, STARTING_RETRY_MS);
    }
}
