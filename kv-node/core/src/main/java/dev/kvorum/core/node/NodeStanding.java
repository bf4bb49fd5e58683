package dev.kvorum.core.node;

import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node, and the reason if it is not ready.
 *
 * @param reason a text for people, such as what the node waits for or which file is damaged; null if there is nothing
 *     to say
 */
public record NodeStanding(State state, @Nullable String reason) {

    /** The states of a node. */
    public enum State {
        /** The store is not open yet, or the authority has not registered this node's volume yet. */
        STARTING,
        /**
         * The store is open, but the node belongs to no cluster yet. It waits for a bootstrap document, or for an
         * invitation to an existing cluster.
         */
        EMPTY,
        /**
         * The node belongs to a cluster, and copies data that it may have lost from other replicas. Until a shard is
         * recovered, this node does not vote in its reads.
         */
        RECOVERING,
        /** The node serves requests. */
        READY,
        /**
         * The node takes no part in the cluster, because its data cannot be trusted or another process uses its
         * identity.
         */
        FENCED,
        /** The node finishes the requests in progress before it stops. */
        DRAINING,
        /** The node has left its cluster for good. It finishes the requests in progress, and takes no new clients. */
        RETIRED;

        /** The state as the API shows it, in lower case. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static NodeStanding of(State state) {
        return new NodeStanding(state, null);
    }

    public static NodeStanding because(State state, String reason) {
        return new NodeStanding(state, reason);
    }

    /** The failure with which a node in this state answers every client request. Null if it carries requests out. */
    public @Nullable Failed refusal() {
        return switch (state) {
            // A node that is stopping or was removed still forwards its clients' requests to other nodes.
            case READY, RECOVERING, DRAINING, RETIRED -> null;
            case FENCED -> Failed.notApplied(ErrorCode.FENCED, "this node is fenced: " + reason);
            case STARTING, EMPTY -> Failed.notApplied(ErrorCode.STARTING, "this node is not ready: " + reason);
        };
    }
}
