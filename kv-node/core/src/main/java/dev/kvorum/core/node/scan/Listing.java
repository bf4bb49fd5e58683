package dev.kvorum.core.node.scan;

import dev.kvorum.core.node.link.ScanPosition;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.ring.Key;
import java.util.List;

/** The answer to a request for a page of the cluster's keys. */
public sealed interface Listing {

    /**
     * The keys up to the position {@code reached}, in the order of the store.
     *
     * @param disputed those of the keys that only some replicas have listed. They need a {@link Recheck}
     */
    record Found(List<Key> keys, List<Key> disputed, ScanPosition reached) implements Listing {}

    /** No keys could be listed; the client may ask again with the same cursor. */
    record Unavailable(Failed failed) implements Listing {}
}
