package dev.kvorum.server.config;

import com.sun.management.OperatingSystemMXBean;
import io.netty.util.internal.PlatformDependent;
import java.lang.management.ManagementFactory;

/**
 * The memory that this process may use.
 *
 * @param allBytes the limit of its container; without one, the memory of the host
 * @param outsideHeapBytes the JVM's limit for direct memory: {@code -XX:MaxDirectMemorySize}, by default the size of
 *     the heap
 */
public record Memory(long allBytes, long outsideHeapBytes) {

    /** The part of the memory outside the heap that is reserved for network buffers. */
    private static final long BUFFERS_BYTES = 16 << 20;

    public static Memory ofThisProcess() {
        var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        return new Memory(system.getTotalMemorySize(), PlatformDependent.estimateMaxDirectMemory());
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
