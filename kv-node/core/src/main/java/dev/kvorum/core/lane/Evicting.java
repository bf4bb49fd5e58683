package dev.kvorum.core.lane;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Growth;
import dev.kvorum.core.ring.Key;

/** What homes and leaders need of eviction. It is called within a step. */
public interface Evicting {

    ClientReply.Failed NOTHING_TO_EVICT = ClientReply.Failed.notApplied(
            ErrorCode.BUCKET_FULL,
            "the bucket is above its maxBytes, and volatile-lru evicts only keys with an expiry: delete keys, raise"
                    + " maxBytes, or use evictionPolicy allkeys-lru");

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

    /** Whether the writes to this key's bucket must be judged by {@link #admits} when they have run. */
    default boolean isFull(Key inBucket) {
        return false;
    }

    default boolean admits(Key inBucket, Growth growth) {
        return true;
    }
}
