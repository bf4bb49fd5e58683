package dev.kvorum.server.door;

import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.node.link.ScanPosition;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.ring.Key;
import io.vertx.core.Future;
import java.util.List;

/** Lists the live keys of the whole cluster. Called on any thread; answers on any thread. */
@FunctionalInterface
public interface ClusterKeys {

    Future<Listing> page(ScanMessage.Wanted wanted);

    /** The result of one step in listing the cluster's keys: the next page of keys, or a failure. */
    sealed interface Listing {}

    /**
     * One page of a scan of the whole cluster: the keys up to the position {@code reached}, in the order of the store.
     *
     * @param disputed those of the keys that only some replicas have listed. The caller must read each to find out
     *     whether it still has a value
     */
    record Found(List<Key> keys, List<Key> disputed, ScanPosition reached) implements Listing {}

    /** No keys could be listed; the client may ask again with the same cursor. */
    record Unavailable(Failed failed) implements Listing {}
}
