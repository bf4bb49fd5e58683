package dev.kvorum.server.scan;

import dev.kvorum.core.lane.ReplicationInput.Room;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.CommitListener;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.commit.Submitted;
import dev.kvorum.storage.commit.WriteOp;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Waits until everything handed to the store so far can be read from it. A client may already have the answer to a
 * write that is still queued for this node's own disk, because other replicas have stored it. A scan that began now
 * would miss that write.
 */
public final class CommitBarrier implements CommitListener {

    /**
     * A key that never exists. To wait for earlier writes, this class queues a deletion of the key. The store commits
     * operations in order, so when the deletion is done, all earlier writes are too.
     */
    private static final byte[] NOTHING = "server-barrier".getBytes(StandardCharsets.US_ASCII);

    private static final int LOOK_MS = 100;

    private final CountDownLatch done = new CountDownLatch(1);

    private CommitBarrier() {}

    /**
     * Blocks until the store has committed all writes that were queued before this call, even if its queue or the disk
     * is full. Returns at once if the store is closing or broken, or has no room at all: it then lacks the
     * writes that it refuses anyway, and may commit nothing until somebody frees space.
     *
     * @throws IOException when the thread is interrupted
     */
    public static void await(NodeStorage storage) throws IOException {
        CommitBarrier barrier = new CommitBarrier();
        WriteOp nothing = new WriteOp(new Change.Delete(Family.META, NOTHING.clone()), Durability.OS, 0, barrier);
        if (storage.room() == Room.NONE || storage.submitAnyway(nothing) != Submitted.ACCEPTED) {
            return;
        }
        try {
            while (storage.room() != Room.NONE) {
                if (barrier.done.await(LOOK_MS, TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the store caught up", stopped);
        }
    }

    @Override
    public void committed(long[] opIds, int count) {
        done.countDown();
    }

    @Override
    public void failed(long[] opIds, int count, Throwable cause) {
        done.countDown();
    }
}
