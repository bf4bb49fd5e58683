package dev.kvorum.server.admin;

import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.node.link.ScanPosition;
import dev.kvorum.core.node.scan.Listing;
import dev.kvorum.server.door.ClusterKeys;
import dev.kvorum.server.door.CurrentRing.Bucket;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.server.web.Answers;
import dev.kvorum.server.web.Guard;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Objects;

/** Answers one {@code GET /admin/v1/buckets/{name}/empty}: lists the whole cluster's keys up to the first. */
record EmptinessCheck(HttpServerRequest request, ClusterKeys cluster) {

    void answer(Bucket bucket) {
        search(bucket.databasesToScan(), ScanPosition.before(0));
    }

    private void search(List<Bucket> left, ScanPosition after) {
        var wanted = new ScanMessage.Wanted(left.getFirst().keyNumber(), new byte[0], after, 1);
        var guard = new Guard(request);
        Workers.resultOf(cluster.page(wanted).toCompletionStage(), Objects.requireNonNull(Vertx.currentContext()))
                .onSuccess(guard.handler(listing -> {
                    switch (listing) {
                        case Listing.Found found -> onFound(left, found);
                        case Listing.Unavailable(var failed) -> Answers.problem(request, Problem.of(failed));
                    }
                }))
                .onFailure(guard::fail);
    }

    private void onFound(List<Bucket> left, Listing.Found found) {
        boolean isEnd = found.reached().isEnd();
        if (!found.keys().isEmpty() || (isEnd && left.size() == 1)) {
            JsonText json = new JsonText().beginObject();
            json.name("empty").raw(Boolean.toString(found.keys().isEmpty()));
            Answers.json(request, json.endObject().toBytes());
        } else if (!request.response().closed()) {
            search(isEnd ? left.subList(1, left.size()) : left, isEnd ? ScanPosition.before(0) : found.reached());
        }
    }
}
