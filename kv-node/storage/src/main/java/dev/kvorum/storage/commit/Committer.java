package dev.kvorum.storage.commit;

import dev.kvorum.core.lane.ReplicationInput.Room;
import dev.kvorum.core.ring.Durability;
import java.io.IOException;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jctools.queues.varhandle.MpscUnboundedVarHandleArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * The one thread that writes to the database, by group commit. It takes all operations that the event loops have
 * queued, writes them as one batch with at most one sync, and answers each loop with one array. While the disk is idle
 * it never waits for more. So one outstanding write costs one sync, and a thousand cost one sync too. Only {@link
 * Durability#DEFERRED} operations wait, while nothing else is queued.
 *
 * <p>After a failed write nothing is written any more, because after a failed sync nobody knows what the disk holds.
 * That batch and all operations that are still queued are answered with {@code failed}. An {@link Error} counts as a
 * failed write too. Each batch updates a memory-mapped file, and the JVM throws {@link InternalError} if a mapped page
 * cannot be read or written. Only a batch that found no space is tried again, until there is some.
 */
public final class Committer implements AutoCloseable {

    /**
     * A batch ends at this size even when more is queued, so that a burst of writes does not turn into one long stall.
     */
    private static final int BATCH_BYTES = 4 << 20;

    private static final int QUEUE_CHUNK = 1024;
    private static final long IDLE_LOOK_NANOS = 100_000_000;
    private static final long DEFERRED_NANOS = Durability.DEFERRED_MS * 1_000_000L;

    private final MpscUnboundedVarHandleArrayQueue<WriteOp> queue = new MpscUnboundedVarHandleArrayQueue<>(QUEUE_CHUNK);
    private final AtomicLong queuedBytes = new AtomicLong();

    /** The part of {@link #queuedBytes} that may wait. It rises after them, so a race can only end the wait early. */
    private final AtomicLong deferredBytes = new AtomicLong();

    private final AtomicBoolean isHurried = new AtomicBoolean();
    private final Gate submitting = new Gate();
    private final CommitSink sink;
    private final DiskSpace space;
    private final Reopener reopener;
    private final long queueLimitBytes;
    private final Thread thread;

    private final Answers answers = new Answers();
    private long number;
    private long takenBytes;
    private volatile boolean parked;
    private volatile boolean isDeferring;
    private volatile long busySinceNanos = System.nanoTime();
    private volatile long lastSyncNanos;
    private long syncsAtTest = -1;
    private volatile boolean stopping;
    private volatile CommitStats stats = CommitStats.NONE;
    private volatile Optional<Throwable> broken = Optional.empty();

    /**
     * @param lastNumber the number of the last batch that the log holds
     * @param queueLimitBytes how much may wait before submitters are refused
     */
    public Committer(CommitSink sink, DiskSpace space, Reopener reopener, long lastNumber, long queueLimitBytes) {
        this.sink = sink;
        this.space = space;
        this.reopener = reopener;
        this.number = lastNumber;
        this.queueLimitBytes = queueLimitBytes;
        this.thread = Thread.ofPlatform().name("kvorum-committer").daemon(true).unstarted(this::run);
    }

    public void start() {
        thread.start();
    }

    /** Queues an operation, from any thread, without ever blocking; it is written soon. */
    public Submitted submit(WriteOp op) {
        Submitted submitted = space.full() ? Submitted.DISK_FULL : queue(op);
        wake();
        return submitted;
    }

    /**
     * Queues an operation like {@link #submit}, but does not wake the committer's thread. A caller with several
     * operations calls {@link #wake} after the last one, so that they can share a batch. It may use most of the
     * reserve, because the lanes decide what a full disk still takes.
     */
    public Submitted queue(WriteOp op) {
        if (!submitting.enter()) {
            return Submitted.CLOSED;
        }
        try {
            return space.room() == Room.NONE ? Submitted.DISK_FULL : offer(op, queueLimitBytes);
        } finally {
            submitting.exit();
        }
    }

    /**
     * Queues an operation like {@link #submit}, but accepts it even if the queue is full or the disk nearly so. This is
     * for internal writes such as Raft votes, which a node must be able to store when clients are refused. The caller
     * must limit how much it submits.
     */
    public Submitted submitAnyway(WriteOp op) {
        Submitted submitted = queueAnyway(op);
        wake();
        return submitted;
    }

    /** Submits the change with {@link #submitAnyway}, and blocks until it is synced. */
    public void commitBlocking(Change change, AwaitedCommit awaited) throws IOException {
        awaited.await(submitAnyway(new WriteOp(change, Durability.FSYNC, 0, awaited)));
    }

    /** Like {@link #submitAnyway}, but the caller calls {@link #wake}. */
    public Submitted queueAnyway(WriteOp op) {
        if (!submitting.enter()) {
            return Submitted.CLOSED;
        }
        try {
            return offer(op, Long.MAX_VALUE);
        } finally {
            submitting.exit();
        }
    }

    /**
     * Wakes the committer's thread if it is parked, so that it writes the queued operations. Any thread may call this.
     */
    public void wake() {
        // The thread sets parked before its last look at the queue. With this fence, either it sees the operation that
        // was just queued, or the caller sees that it is parked.
        VarHandle.fullFence();
        if (parked && !(isDeferring && mayDefer())) {
            LockSupport.unpark(thread);
        }
    }

    /** Ends the wait of the deferred operations that are queued by now. The caller calls {@link #wake}. */
    public void hurry() {
        if (deferredBytes.get() > 0) {
            isHurried.set(true);
        }
    }

    private boolean mayDefer() {
        return deferredBytes.get() == queuedBytes.get() && !isHurried.get() && !stopping;
    }

    private Submitted offer(WriteOp op, long limitBytes) {
        if (broken.isPresent()) {
            return Submitted.BROKEN;
        }
        int bytes = op.queuedBytes();
        if (queuedBytes.addAndGet(bytes) > limitBytes) {
            queuedBytes.addAndGet(-bytes);
            return Submitted.QUEUE_FULL;
        }
        if (op.durability() == Durability.DEFERRED) {
            deferredBytes.addAndGet(bytes);
        }
        queue.offer(op);
        return Submitted.ACCEPTED;
    }

    /** The failure after which nothing is written any more; empty while writes succeed. */
    public Optional<Throwable> broken() {
        return broken;
    }

    /** How long the last sync took, or {@link #busyNanos} if that is more. */
    public long latencyNanos() {
        return Math.max(lastSyncNanos, busyNanos());
    }

    /** For how long the thread has been at its present batch; 0 while it is idle. */
    public long busyNanos() {
        return parked ? 0 : System.nanoTime() - busySinceNanos;
    }

    /** Queues an empty synced batch, unless the previous one may still wait. For one thread. */
    public void testSync() {
        long syncs = stats.syncs();
        if (syncs != syncsAtTest && !space.full()) {
            syncsAtTest = syncs;
            submitAnyway(new WriteOp(new Change.Together(List.of()), Durability.FSYNC, 0, new AwaitedCommit("a test")));
        }
    }

    public CommitStats stats() {
        return stats;
    }

    /** How many bytes of operations wait, the overhead of the queue included. */
    public long queuedBytes() {
        return queuedBytes.get();
    }

    /** Refuses new operations, commits and answers all accepted ones, and ends the thread. */
    @Override
    public void close() {
        submitting.close();
        stopping = true;
        LockSupport.unpark(thread);
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException again) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        while (!isDone()) {
            try {
                turn();
            } catch (Throwable failure) {
                // Even Errors: the JVM may throw InternalError for an I/O fault in the memory-mapped file "commit" long
                // after the access, anywhere in this thread.
                breakWith(failure);
                answer();
            }
        }
    }

    /** Whether the thread may end: all accepted operations were answered, and no more can come. */
    private boolean isDone() {
        return stopping && queue.isEmpty();
    }

    private void turn() throws IOException {
        if (queue.isEmpty()) {
            park();
        } else {
            defer();
            busySinceNanos = System.nanoTime();
            letOthersQueue();
            commitUnlessExhausted();
        }
        lookAtSpace();
    }

    /** Waits for an operation that cannot wait, which then shares its sync with those that are queued. */
    private void defer() {
        if (mayDefer()) {
            long endNanos = System.nanoTime() + DEFERRED_NANOS;
            isDeferring = true;
            parked = true;
            for (long left = DEFERRED_NANOS; left > 0 && mayDefer(); left = endNanos - System.nanoTime()) {
                LockSupport.parkNanos(this, left);
            }
            busySinceNanos = System.nanoTime();
            parked = false;
            isDeferring = false;
        }
        isHurried.set(false);
    }

    /** Checks before each batch, because RocksDB must be reopened if it finds no space to begin its next log. */
    private void commitUnlessExhausted() throws IOException {
        if (!stopping && broken.isEmpty() && space.isExhausted()) {
            LockSupport.parkNanos(this, IDLE_LOOK_NANOS);
        } else {
            commitFrom(queue.remove());
        }
    }

    /** Not after a failure, which may have left the database closed. */
    private void lookAtSpace() throws IOException {
        if (broken.isEmpty() && space.lookAgain(System.nanoTime(), sink)) {
            sink.hasRoom(space.freeBytes());
        }
    }

    /**
     * Yields, so that on a busy host more writes join the batch (decision 0008). Where a core is idle, this returns at
     * once.
     */
    @SuppressWarnings("ThreadPriorityCheck") // the yield only improves batching; correctness does not depend on it
    private static void letOthersQueue() {
        Thread.yield();
    }

    private void park() {
        parked = true;
        if (queue.isEmpty() && !stopping) {
            LockSupport.parkNanos(this, IDLE_LOOK_NANOS);
        }
        busySinceNanos = System.nanoTime();
        parked = false;
    }

    /** Keeps the first failure, because later ones may only be its consequences. */
    private void breakWith(Throwable failure) {
        if (broken.isEmpty()) {
            broken = Optional.of(failure);
        }
    }

    private void commitFrom(WriteOp first) {
        answers.add(take(first));
        if (broken.isEmpty()) {
            writeBatch(first);
        }
        answer();
    }

    private void writeBatch(WriteOp first) {
        try {
            if (first.change() instanceof Change.FreeSlots slots) {
                free(slots);
            } else {
                commit(fillBatch(first));
            }
        } catch (Throwable failure) {
            breakWith(failure);
        }
    }

    private void commit(Durability durability) throws IOException {
        long startNanos = System.nanoTime();
        commitOnceThereIsSpace(durability);
        long nanos = System.nanoTime() - startNanos;
        if (durability == Durability.FSYNC) {
            lastSyncNanos = nanos;
        }
        number++;
        sink.reached(number, durability);
        stats = stats.plus(answers.operations(), takenBytes, durability, nanos);
    }

    private void commitOnceThereIsSpace(Durability durability) throws IOException {
        while (true) {
            try {
                sink.commit(number + 1, durability);
                space.onWritten();
                return;
            } catch (NoSpaceException noSpace) {
                if (stopping) {
                    throw noSpace;
                }
                space.onNoSpace();
                reopener.onNoSpace(number + 1, noSpace);
            }
            LockSupport.parkNanos(this, IDLE_LOOK_NANOS);
            lookAtSpace();
        }
    }

    /**
     * Deletes the table files of empty slots. No write can come between the check and the deletion, so a shard that
     * has just moved back loses nothing.
     *
     * <p>A deleted file may hold the tombstone that hides objects in a file which stays. So a new range tombstone goes
     * into the log first. It is repeated afterwards, in case a compaction had already moved it into a deleted file.
     */
    private void free(Change.FreeSlots slots) throws IOException {
        if (sink.isEmpty(slots)) {
            sink.add(slots);
            commit(Durability.FSYNC);
            sink.deleteTables(slots);
            sink.add(slots);
            commit(Durability.FSYNC);
        }
    }

    /**
     * Adds the operations that are queued by now to the batch. Returns the strongest durability that any of them asks
     * for.
     */
    private Durability fillBatch(WriteOp first) throws IOException {
        boolean syncs = first.durability() != Durability.OS;
        sink.add(
                first.change() instanceof Change.Deferred deferred
                        ? deferred.step().run()
                        : first.change());
        for (WriteOp op = next(); op != null; op = next()) {
            answers.add(take(op));
            sink.add(op.change());
            syncs |= op.durability() != Durability.OS;
        }
        return syncs ? Durability.FSYNC : Durability.OS;
    }

    private @Nullable WriteOp next() {
        WriteOp next = takenBytes < BATCH_BYTES ? queue.peek() : null;
        return next == null || beginsBatch(next.change()) ? null : queue.poll();
    }

    private static boolean beginsBatch(Change change) {
        return change instanceof Change.FreeSlots || change instanceof Change.Deferred;
    }

    /**
     * Tells the submitters of the current batch's writes, through their listeners, whether the writes were committed or
     * failed. If one listener throws, the others are still told.
     */
    private void answer() {
        queuedBytes.addAndGet(-takenBytes);
        takenBytes = 0;
        while (answers.operations() > 0) {
            try {
                broken.ifPresentOrElse(answers::failed, answers::committed);
            } catch (Throwable bugOfAListener) {
                breakWith(bugOfAListener);
            }
        }
    }

    private WriteOp take(WriteOp op) {
        takenBytes += op.queuedBytes();
        if (op.durability() == Durability.DEFERRED) {
            deferredBytes.addAndGet(-op.queuedBytes());
        }
        return op;
    }
}
