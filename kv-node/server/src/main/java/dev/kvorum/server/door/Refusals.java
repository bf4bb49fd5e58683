package dev.kvorum.server.door;

import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import org.jspecify.annotations.Nullable;

/** The failure with which a node answers every request while it cannot serve any. */
public final class Refusals {

    private Refusals() {}

    /**
     * The error with which a node in this state answers every client request, for example while it starts. Null if the
     * node carries requests out.
     */
    public static @Nullable Failed of(NodeStanding standing) {
        return switch (standing.state()) {
            // A node that is stopping or was removed still forwards its clients' requests to other nodes.
            case READY, RECOVERING, DRAINING, RETIRED -> null;
            case FENCED -> Failed.notApplied(ErrorCode.FENCED, "this node is fenced: " + standing.reason());
            case STARTING, EMPTY ->
                Failed.notApplied(ErrorCode.STARTING, "this node is not ready: " + standing.reason());
        };
    }
}
