package dev.kvorum.storage.commit;

import dev.kvorum.core.ring.Durability;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** A fake database for tests of the committer. Each batch waits for a permit from the test, and can be made to fail. */
final class MemorySink implements CommitSink {

    /** What one commit wrote. */
    record Batch(long number, List<Change> changes, Durability durability) {}

    final List<Batch> batches = new ArrayList<>();
    final List<Long> reached = new ArrayList<>();
    final Semaphore permits = new Semaphore(0);
    final Semaphore writing = new Semaphore(0);
    volatile boolean failing;
    volatile @Nullable Error error;
    private final List<Change> changes = new ArrayList<>();

    @Override
    public void add(Change change) {
        changes.add(change);
    }

    @Override
    public void commit(long number, Durability durability) throws IOException {
        writing.release();
        permits.acquireUninterruptibly();
        if (failing) {
            throw new IOException("the disk is gone");
        }
        synchronized (this) {
            batches.add(new Batch(number, List.copyOf(changes), durability));
        }
        changes.clear();
    }

    @Override
    public boolean isEmpty(Change.FreeSlots slots) {
        return false;
    }

    @Override
    public void deleteTables(Change.FreeSlots slots) {
        throw new AssertionError(slots + " are not empty");
    }

    @Override
    public long tableBytes() {
        return 0;
    }

    @Override
    public void hasRoom(long freeBytes) {}

    @Override
    public void reached(long number, Durability durability) {
        Error thrown = error;
        if (thrown != null) {
            throw thrown;
        }
        reached.add(number);
    }

    synchronized List<Batch> batches() {
        return List.copyOf(batches);
    }
}
