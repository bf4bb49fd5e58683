package dev.kvorum.server.admin;

import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.web.Answers;
import io.vertx.core.http.HttpServerRequest;
import org.jspecify.annotations.Nullable;

/**
 * The three health checks for Kubernetes. A node that waits or is fenced still counts as alive, because a restart would
 * not help it.
 */
final class Health {

    private Health() {}

    /**
     * Succeeds when the store is open, or when the node can say what it waits for. Kubernetes restarts a pod for which
     * this does not succeed in time, and a restart would bring back neither a disk nor a majority of the authority. The
     * authority is the Raft group that decides nodes, shards and buckets.
     */
    static void started(HttpServerRequest request, NodeStanding standing) {
        boolean opens = standing.state() == NodeStanding.State.STARTING && standing.reason() == null;
        answer(request, opens ? reason(standing) : null);
    }

    /** Succeeds while all event loops run. If one hangs, a new process is better than a node that works in parts. */
    static void live(HttpServerRequest request, long stillForMs, long mostMs) {
        answer(request, stillForMs < mostMs ? null : "an event loop has stood still for " + stillForMs + " ms");
    }

    /** Succeeds when the node has joined its cluster and has nothing left to catch up with. */
    static void ready(HttpServerRequest request, NodeStanding standing) {
        answer(request, standing.state() == NodeStanding.State.READY ? null : reason(standing));
    }

    private static void answer(HttpServerRequest request, @Nullable String reason) {
        JsonText json = new JsonText().beginObject();
        json.field("status", reason == null ? "ok" : "unready");
        if (reason != null) {
            json.field("reason", reason);
        }
        Answers.send(
                request,
                reason == null ? 200 : 503,
                "application/json",
                json.endObject().toBytes());
    }

    private static String reason(NodeStanding standing) {
        String reason = standing.reason();
        if (reason != null) {
            return reason;
        }
        return switch (standing.state()) {
            case STARTING -> "opens its store";
            case EMPTY -> "waits for the bootstrap document";
            case RECOVERING -> "catches up with the other replicas";
            case FENCED -> "is fenced: its data may not be trusted";
            case DRAINING -> "drains";
            case RETIRED -> "is retired";
            case READY -> "";
        };
    }
}
