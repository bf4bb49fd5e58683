package dev.kvorum.core.eviction;

/**
 * The figures of one cache in one lane, for the shards whose home this node is.
 *
 * @param shareBytes the part of the bucket's {@code maxBytes} that belongs to those shards
 * @param refusedWrites because nothing could be evicted, or not fast enough
 * @param clusterBytes the same as {@code bytes}, with what the lane of each live node has last told
 * @param clusterEvictedKeys the same for {@code evictedKeys}
 */
public record CacheUsage(
        int bucket,
        long bytes,
        long shareBytes,
        long evictedKeys,
        long evictedBytes,
        long refusedWrites,
        long clusterBytes,
        long clusterEvictedKeys) {

    public static CacheUsage none(int bucket) {
        return new CacheUsage(bucket, 0, 0, 0, 0, 0, 0, 0);
    }

    /** Adds the figures of another lane. */
    public CacheUsage plus(CacheUsage other) {
        return new CacheUsage(
                bucket,
                bytes + other.bytes,
                shareBytes + other.shareBytes,
                evictedKeys + other.evictedKeys,
                evictedBytes + other.evictedBytes,
                refusedWrites + other.refusedWrites,
                clusterBytes + other.clusterBytes,
                clusterEvictedKeys + other.clusterEvictedKeys);
    }
}
