package dev.kvorum.server.node;

import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import org.jspecify.annotations.Nullable;

/** The failure with which a node answers every request while it cannot serve any. */
final class Refusals {

    private Refusals() {}

    /**
     * The failure for all requests to a node in this state; null if the replication machines decide about each request.
     */
    static @Nullable Failed of(NodeStanding standing) {
        return switch (standing.state()) {
            // A draining or retired node still forwards the requests of connected clients to other nodes.
            case READY, RECOVERING, DRAINING, RETIRED -> null;
            case FENCED -> Failed.notApplied(ErrorCode.FENCED, "this node is fenced: " + standing.reason());
            case STARTING, EMPTY ->
                Failed.notApplied(ErrorCode.STARTING, "this node is not ready: " + standing.reason());
        };
    }
}
