package dev.kvorum.server.memory;

/**
 * Estimates how large the next stored object is that a request loads, from the largest recent ones. May be used from
 * any thread; an update that is lost in a race does no harm.
 */
public final class ObjectSize {

    /** Objects up to this size count as 0, because the gate charges each request that much anyway. */
    private static final int SMALL_BYTES = 1_024;

    private volatile int expectedBytes;

    public int expectedBytes() {
        return expectedBytes;
    }

    /** Notes the size of an object that was loaded or has arrived in an answer. */
    public void note(int bytes) {
        int before = expectedBytes;
        int largest = Math.max(bytes, before - before / 16);
        int next = largest <= SMALL_BYTES ? 0 : largest;
        // Most objects are small. Not writing then keeps the field in the caches of all cores.
        if (next != before) {
            expectedBytes = next;
        }
    }
}
