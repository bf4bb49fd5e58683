package dev.kvorum.server.config;

/**
 * The sizes of the store's caches, which lie outside the Java heap. Memory of a node = heap + {@code objectCacheBytes}
 * + {@code blockCacheBytes} + memtables (2 × 64 MiB) + network buffers + about 100 MiB. The defaults follow the
 * container's memory limit. In the container image the heap is a quarter of that limit, and the JVM allows as much
 * direct memory. With 1 GiB, each of the two is 256 MiB, the object cache 192 MiB and the block cache 64 MiB.
 *
 * @param objectCacheBytes the size of the cache for stored values with their versions, divided among the event loops.
 *     Every replica looks a key up before writing it, and a hit here costs a tenth of a look-up in a file. Counts
 *     against the JVM's {@code MaxDirectMemorySize}. 0 means three quarters of that limit, at most 192 MiB and at least
 *     8 MiB.
 * @param blockCacheBytes the size of RocksDB's block cache, which serves scans and the keys that are not in the object
 *     cache. The operating system also caches the files, but each read from there costs a system call and a
 *     decompression. 0 means a sixteenth of the container's memory, at most 64 MiB and at least 8 MiB.
 */
public record StoreConfig(
        @Setting(byDefault = "0", unit = "bytes", most = 1L << 40)
        long objectCacheBytes,

        @Setting(byDefault = "0", unit = "bytes", most = 1L << 40)
        long blockCacheBytes) {

    private static final long MIB = 1 << 20;
    private static final long LEAST_BYTES = 8 * MIB;
    private static final long MOST_OBJECT_BYTES = 192 * MIB;
    private static final long MOST_BLOCK_BYTES = 64 * MIB;

    public StoreConfig {
        requireFormulaOrEnough("objectCacheBytes", objectCacheBytes);
        requireFormulaOrEnough("blockCacheBytes", blockCacheBytes);
    }

    private static void requireFormulaOrEnough(String key, long bytes) {
        if (bytes > 0 && bytes < LEAST_BYTES) {
            throw new InvalidConfiguration(
                    key + " is " + bytes + "; use " + LEAST_BYTES + " bytes or more, or 0 for the formula");
        }
    }

    /** A copy in which each cache size of 0 is replaced by a default that is computed from the available memory. */
    StoreConfig in(Memory memory) {
        return new StoreConfig(
                objectCacheBytes > 0
                        ? objectCacheBytes
                        : Math.clamp(memory.cacheBytes(), LEAST_BYTES, MOST_OBJECT_BYTES),
                blockCacheBytes > 0
                        ? blockCacheBytes
                        : Math.clamp(memory.allBytes() / 16, LEAST_BYTES, MOST_BLOCK_BYTES));
    }
}
