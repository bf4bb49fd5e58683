package dev.kvorum.storage.rocks;

import java.util.ArrayDeque;
import java.util.Deque;

/** Owns native objects of RocksDB, and closes them in the reverse order of their creation, as RocksDB demands. */
public final class NativeHandles implements AutoCloseable {

    private final Deque<AutoCloseable> owned = new ArrayDeque<>();

    public <T extends AutoCloseable> T own(T handle) {
        owned.push(handle);
        return handle;
    }

    @Override
    public void close() {
        while (!owned.isEmpty()) {
            closeOne(owned.pop());
        }
    }

    private static void closeOne(AutoCloseable handle) {
        try {
            handle.close();
        } catch (RuntimeException bug) {
            throw bug;
        } catch (Exception checked) {
            throw new IllegalStateException("a native handle did not close", checked);
        }
    }
}
