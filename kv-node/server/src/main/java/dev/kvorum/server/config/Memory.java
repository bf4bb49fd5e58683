package dev.kvorum.server.config;

import com.sun.management.OperatingSystemMXBean;
import dev.kvorum.server.memory.Budget;
import io.netty.util.internal.PlatformDependent;
import java.lang.management.ManagementFactory;

/**
 * The memory that this process may use.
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

    /** The size of the object cache unless one is configured; leaves room for network buffers. */
    long cacheBytes() {
        return Math.min(outsideHeapBytes / 4 * 3, outsideHeapBytes - BUFFERS_BYTES);
    }

    /**
     * Computes the sizes of the caches that are configured as 0, and checks that the object cache fits into direct
     * memory. Without this check at startup, the node would fail only later, when the cache fills up.
     *
     * @throws InvalidConfiguration when the object cache does not fit
     */
    StoreConfig shareOut(StoreConfig asked) {
        StoreConfig store = asked.in(this);
        if (store.objectCacheBytes() > outsideHeapBytes - BUFFERS_BYTES) {
            throw new InvalidConfiguration("objectCacheBytes is " + store.objectCacheBytes() + ", and this JVM allows "
                    + outsideHeapBytes + " bytes outside its heap, of which " + BUFFERS_BYTES
                    + " are for the network: lower it, or raise -XX:MaxDirectMemorySize");
        }
        return store;
    }
}
