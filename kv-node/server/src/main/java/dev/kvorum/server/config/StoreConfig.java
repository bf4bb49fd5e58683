package dev.kvorum.server.config;

/**
 * The sizes of the store's caches, which lie outside the Java heap. Memory of a node = heap + direct memory +
 * {@code blockCacheBytes} + memtables + about 200 MiB. In the container image, heap and direct memory are a quarter of
 * the memory limit each. Memtables take 32 MiB of 512 MiB, 64 MiB from 1 GiB, and 160 MiB from 5 GiB. The defaults
 * follow the memory limit; above 1 GiB they count at most four times the heap. If one cache is set above its default,
 * the other's default shrinks by as much, down to 192 MiB for objects or 64 MiB for blocks.
 *
 * @param objectCacheBytes the size of the cache for stored values with their versions, divided among the event loops.
 *     A write looks its key up first, and a hit here costs a tenth of a look-up in a file. Counts against the JVM's
 *     {@code MaxDirectMemorySize}. 0 means three quarters of that limit, but above 192 MiB at most 3/16 of the memory.
 * @param blockCacheBytes the size of RocksDB's block cache, which holds indexes, filters and the keys that are not in
 *     the object cache. The operating system also caches the files, but each read from there costs a system call and a
 *     decompression. 0 means an eighth of the memory, or in the smallest containers down to a sixteenth.
 */
public record StoreConfig(
        @Setting(byDefault = "0", unit = "bytes", most = 1L << 40)
        long objectCacheBytes,

        @Setting(byDefault = "0", unit = "bytes", most = 1L << 40)
        long blockCacheBytes) {

    static final long LEAST_BYTES = 8 << 20;

    public StoreConfig {
        requireFormulaOrEnough("objectCacheBytes", objectCacheBytes);
        requireFormulaOrEnough("blockCacheBytes", blockCacheBytes);
    }

    private static void requireFormulaOrEnough(String key, long bytes) {
        if (bytes > 0 && bytes < LEAST_BYTES) {
            throw new InvalidConfiguration(
                    key + " is " + bytes + "; use " + LEAST_BYTES + " bytes or more, or 0 for the default");
        }
    }
}
