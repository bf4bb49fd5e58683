package dev.kvorum.operator.reconcile;

import dev.kvorum.operator.observe.LoadPoller;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

/**
 * Serves {@code GET /history/UID} to the console, beside the metrics. It names the KVCluster by its uid, which a caller
 * can only learn from Kubernetes. An operator that does not lead has no samples, and answers 404.
 */
@Singleton
public class HistoryRoute {

    private final LoadPoller load;

    @Inject
    public HistoryRoute(LoadPoller load) {
        this.load = load;
    }

    void register(@Observes Router router) {
        router.get("/history/:uid").blockingHandler(this::answer);
    }

    private void answer(RoutingContext call) {
        var response = call.response().putHeader("Content-Type", "application/json");
        load.histories()
                .document(String.valueOf(call.pathParam("uid")))
                .ifPresentOrElse(
                        document -> response.end(document.toString()),
                        () -> response.setStatusCode(404).end("{}"));
    }
}
