package dev.kvorum.server.door;

import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.Ring;
import io.vertx.core.Future;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What an administrator can make a node do. Called on the admin door's thread; answers on any thread. */
public interface ClusterControl {

    /**
     * Makes this node a founder of the cluster that the bootstrap document describes, unless it has accepted a document
     * before. The document is synced to disk before the answer. Sending the same document again changes nothing.
     */
    Future<Founding> found(Bootstrap document);

    /**
     * Drains this node: other replicas become the homes of its shards, and it forwards further requests to them.
     * Completes when no request is in flight, or after {@code stopGraceMs}. Only a restart undoes it.
     */
    Future<Void> drain();

    RepairControl repair();

    /**
     * Gives these settings new values without a restart, until the process ends. A setting without a value gets its
     * default.
     *
     * @throws dev.kvorum.server.config.InvalidConfiguration when a value is wrong, and nothing has changed
     */
    void change(Map<String, @Nullable String> settings);

    /**
     * Recovers a cluster whose authority has lost most of its voters for good, by founding a new generation on the
     * state that this node has applied. All nodes that hear of the new generation switch to it. The answer comes when
     * it is synced to disk; then this process exits, and the restarted node leads the authority.
     *
     * @param generation the number of the new generation. It must be one above the present one, so that a repeated
     *     request does not recover twice
     */
    Future<Recovery> recover(String clusterId, long generation);

    /** The answer to a request for a recovery by force. */
    sealed interface Recovery {

        /**
         * The recovery by force has begun: this node has stored a new generation of the authority.
         *
         * @param applied index of the last log entry that survives. Later entries, which only the lost nodes held, are
         *     gone
         */
        record Begun(long generation, long applied) implements Recovery {}

        /** The recovery is refused, and nothing has changed. */
        record Refused(String detail) implements Recovery {}
    }

    /** A node's answer to the bootstrap document. */
    sealed interface Founding {

        /**
         * The node has accepted the bootstrap document, now or earlier, and belongs to the cluster that it describes.
         */
        record Accepted(Ring ring) implements Founding {}

        /**
         * The node refuses this bootstrap document, because it has already accepted a different one and so belongs to
         * that cluster. The detail names what differs.
         */
        record Conflict(String detail) implements Founding {}

        /**
         * The node refuses to found a cluster from this bootstrap document, which lists it neither by its id nor by its
         * name and zone.
         */
        record ForeignNode(String detail) implements Founding {}

        /** The node cannot accept a bootstrap document in its present state. */
        record Refused(String detail) implements Founding {}
    }
}
