package dev.kvorum.server.door;

import dev.kvorum.core.node.ScanMessage;
import dev.kvorum.core.node.ScanPosition;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.ring.Key;
import io.vertx.core.Future;
import java.util.List;

/** Lists the live keys of the whole cluster. Called on any thread; answers on any thread. */
@FunctionalInterface
public interface ClusterKeys {

    Future<Listing> page(ScanMessage.Wanted wanted);

    /** The result of asking for a page. */
    sealed interface Listing {}

    /**
     * The keys up to a position, in the order of the store.
     *
     * @param disputed those of the keys that only some replicas have listed; a read must tell whether they are live
     */
    record Found(List<Key> keys, List<Key> disputed, ScanPosition reached) implements Listing {}

    /** No keys could be listed; the client may ask again with the same cursor. */
    record Unavailable(Failed failed) implements Listing {}
}
