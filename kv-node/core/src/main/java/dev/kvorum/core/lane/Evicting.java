package dev.kvorum.core.lane;

import dev.kvorum.core.request.ClientRequest;

/** What the coordinator needs of eviction. It is called within a step, and only for buckets with {@code maxBytes}. */
public interface Evicting {

    /** What becomes of a request. */
    enum Verdict {
        PROCEED,
        /** Eviction has fallen behind the writes. The request must be offered again later. */
        WAIT,
        /** The same, but the request has no time left to wait. */
        BEHIND,
        /** The bucket is above its size, and its policy allows no key to be evicted. */
        FULL
    }

    /** Notes that a client's request uses its keys, and judges it if this node is their home. */
    Verdict onRequest(int shard, ClientRequest request);
}
