package dev.kvorum.core.node;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node, and the reason if it is not ready.
 *
 * @param reason for people: what the node waits for, or which file is damaged if it is fenced; null if there is nothing
 *     to say
 */
public record NodeStanding(State state, @Nullable String reason) {

    /** The states of a node. */
    public enum State {
        /** The store is not open yet, or the authority (the cluster's Raft group) does not know the volume yet. */
        STARTING,
        /** The store is open. The node belongs to no cluster yet and waits for the bootstrap document. */
        EMPTY,
        /** The node belongs to a cluster and merges data from other replicas. It does not vote in reads yet. */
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
}
