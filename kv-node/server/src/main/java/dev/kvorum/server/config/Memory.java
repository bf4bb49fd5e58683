package dev.kvorum.server.config;

import com.sun.management.OperatingSystemMXBean;
import dev.kvorum.server.memory.Budget;
import io.netty.util.internal.PlatformDependent;
import java.lang.management.ManagementFactory;

/**
 * The memory that this process may use, and the one place where it is shared out. In the image, heap and direct memory
 * take a quarter of the container each. The other half must hold the JVM itself, the streams and RocksDB. What these
 * leave, the kernel uses to cache table files.
 *
 * @param allBytes the limit of its container; without one, the memory of the host
 * @param heapBytes the most that the Java heap can hold
 * @param outsideHeapBytes the JVM's limit for direct memory: {@code -XX:MaxDirectMemorySize}, by default the size of
 *     the heap
 */
public record Memory(long allBytes, long heapBytes, long outsideHeapBytes) {

    /** The part of the memory outside the heap that is reserved for network buffers. */
    private static final long BUFFERS_BYTES = 16 << 20;

    private static final long MIB = 1 << 20;

    /** Classes, compiled code, compilers, threads and libraries. */
    private static final long JVM_BYTES = 128 * MIB;

    private static final long STREAMS_BYTES = 16 * MIB;

    /** The buffers of a flush and a compaction. */
    private static final long COMPACTION_BYTES = 8 * MIB;

    /** Up to these sizes, a cache's default does not give way to the other cache. */
    private static final long KEPT_OBJECT_BYTES = 192 * MIB;

    private static final long KEPT_BLOCK_BYTES = 64 * MIB;

    public static Memory ofThisProcess() {
        var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        return new Memory(
                system.getTotalMemorySize(),
                Runtime.getRuntime().maxMemory(),
                PlatformDependent.estimateMaxDirectMemory());
    }

    /** Gives the settings whose defaults follow the heap their values, unless they are configured. */
    void addDefaults(Given given, int loops) {
        long clientBytes = heapBytes / 8 * 3;
        given.addComputed("clientMemoryBytes", clientBytes);
        given.addComputed("halfRequestBytes", Math.max(MIB, given.number("clientMemoryBytes") / 3 * 2));
        given.addComputed("requestQueueBytes", Math.clamp(heapBytes / 8 / loops, MIB, 32 * MIB));
    }

    /**
     * The node's budget, beside a store with these caches.
     *
     * @throws InvalidConfiguration when the clients' part does not fit into the heap
     */
    Budget budget(long clientBytes, StoreConfig store) {
        if (clientBytes > heapBytes / 2) {
            throw new InvalidConfiguration("clientMemoryBytes is " + clientBytes + ", more than half of the heap of "
                    + heapBytes + " bytes: lower it, or give the node more memory");
        }
        return Budget.of(clientBytes, outsideHeapBytes - store.objectCacheBytes());
    }

    /** The most bytes of writes that may wait for RocksDB, which lie on the heap. */
    public long writeQueueBytes() {
        return Math.min(32 * MIB, heapBytes / 7);
    }

    /**
     * The most heap for the hash tables of all object caches. The keys that homes remember may take half as much again.
     * Both live as long as the node, so in a small heap they would make full garbage collections frequent.
     */
    public long cacheIndexBytes() {
        return Math.max(MIB, (heapBytes - 64 * MIB) / 10);
    }

    /** The size of all memtables together. Beyond 160 MiB they would need longer logs, which each start replays. */
    public long memtableBytes() {
        long container = containerBytes();
        return Math.clamp(container / 32, Math.clamp(container / 16, 32 * MIB, 64 * MIB), 160 * MIB);
    }

    /**
     * The size of container that the defaults are made for. It is less than {@link #allBytes} if the heap is not a
     * quarter of that: a small heap means that others share the machine, and a large one leaves less room.
     */
    private long containerBytes() {
        return Math.min(Math.min(allBytes, Math.max(4 * heapBytes, 1_024 * MIB)), (allBytes - heapBytes) / 3 * 4);
    }

    /** The object cache's share, which leaves direct memory for network buffers. */
    private long objectShareBytes() {
        long fitting = Math.min(outsideHeapBytes / 4 * 3, outsideHeapBytes - BUFFERS_BYTES);
        return Math.min(fitting, Math.max(KEPT_OBJECT_BYTES, containerBytes() / 16 * 3));
    }

    /** The block cache's share: what the rest leaves, from a sixteenth to an eighth of the container. */
    private long blockShareBytes() {
        long container = containerBytes();
        long left = container / 2 - besideBlockCacheBytes();
        return Math.clamp(left / (9 * MIB) * (8 * MIB), container / 16, container / 8);
    }

    /**
     * What the process needs beside heap, direct memory and block cache. A memtable takes a whole batch even if it is
     * nearly full, so memtables count one and a half times. The allocator wastes an eighth on top of all that RocksDB
     * holds. A 64th of the container is for the tables of the garbage collector and the readers of table files.
     */
    long besideBlockCacheBytes() {
        long writing = memtableBytes() / 2 * 3 + COMPACTION_BYTES;
        return JVM_BYTES + STREAMS_BYTES + containerBytes() / 64 + writing / 8 * 9;
    }

    /** The size of a cache: as configured, or its share less what the other cache takes beyond its own. */
    private static long cacheBytes(long configured, long share, long kept, long excessOfOther) {
        long yielding = Math.clamp(share - excessOfOther, Math.min(share, kept), share);
        return configured > 0 ? configured : Math.max(StoreConfig.LEAST_BYTES, yielding);
    }

    /**
     * Computes the sizes of the caches that are configured as 0, and checks that the object cache fits into direct
     * memory. Without this check at startup, the node would fail only later, when the cache fills up.
     *
     * @throws InvalidConfiguration when the object cache does not fit
     */
    StoreConfig shareOut(StoreConfig asked) {
        long objects = objectShareBytes();
        long blocks = blockShareBytes();
        StoreConfig store = new StoreConfig(
                cacheBytes(asked.objectCacheBytes(), objects, KEPT_OBJECT_BYTES, asked.blockCacheBytes() - blocks),
                cacheBytes(asked.blockCacheBytes(), blocks, KEPT_BLOCK_BYTES, asked.objectCacheBytes() - objects));
        if (store.objectCacheBytes() > outsideHeapBytes - BUFFERS_BYTES) {
            throw new InvalidConfiguration("objectCacheBytes is " + store.objectCacheBytes() + ", and this JVM allows "
                    + outsideHeapBytes + " bytes outside its heap, of which " + BUFFERS_BYTES
                    + " are for the network: lower it, or raise -XX:MaxDirectMemorySize");
        }
        return store;
    }
}
