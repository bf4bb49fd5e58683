package dev.kvorum.core.ring;

/**
 * Makes a bucket a cache. It needs {@link Feature#EVICTION}, and can be set, changed and removed at any time.
 *
 * @param maxBytes above this size of all its keys and values, counted once for all replicas, keys are evicted
 */
public record CacheLimit(long maxBytes, EvictionPolicy policy) {

    /** Its product with a number of shards fits a long. */
    public static final long MAX_BYTES = 1L << 48;

    public CacheLimit {
        Checks.require(maxBytes >= 1 && maxBytes <= MAX_BYTES, "maxBytes", maxBytes, "use 1 to " + MAX_BYTES);
    }
}
