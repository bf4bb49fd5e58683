package dev.kvorum.server.door;

import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.Ring;
import io.vertx.core.Future;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What an administrator can make a node do. Called on the admin API's thread; answers on any thread. */
public interface ClusterControl {

    /**
     * Accepts the bootstrap document if the node has none yet. The document is synced before the answer. Sending the
     * same document again changes nothing.
     */
    Future<Founding> found(Bootstrap document);

    /**
     * Lets other nodes become the homes (write coordinators) of this node's shards, and forwards the requests that
     * still arrive to them. Completes when no request is in flight, or after {@code stopGraceMs}. Only a restart undoes
     * it.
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
     * Founds a new Raft group for the authority on the state that this node has applied, because most voters of the
     * present group are lost for good. All nodes that hear of the new group switch to it. The answer comes when the new
     * group is synced to disk; then this process ends, and the next one leads the group.
     *
     * @param generation one above the present one, so that a repeated request does not recover twice
     */
    Future<Recovery> recover(String clusterId, long generation);

    /** The answer to a recovery. */
    sealed interface Recovery {

        /**
         * The recovery begins.
         *
         * @param applied index of the last entry of the authority's log that is kept. Later ones that only lost nodes
         *     held are gone
         */
        record Begun(long generation, long applied) implements Recovery {}

        /** The recovery is refused, and nothing has changed. */
        record Refused(String detail) implements Recovery {}
    }

    /** The answer to a bootstrap document. */
    sealed interface Founding {

        /** The document is accepted now, or equals the one that was accepted before. */
        record Accepted(Ring ring) implements Founding {}

        /** Another document was accepted before; the detail names what differs. */
        record Conflict(String detail) implements Founding {}

        /** The document names this node neither by its id nor by its name and zone. */
        record ForeignNode(String detail) implements Founding {}

        /** The node cannot accept a bootstrap document in its present state. */
        record Refused(String detail) implements Founding {}
    }
}
