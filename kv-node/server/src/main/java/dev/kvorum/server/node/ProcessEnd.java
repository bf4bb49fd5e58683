package dev.kvorum.server.node;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Retirement;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a process that cannot go on, after recording durably what the next process on this volume has to do. For any
 * thread.
 */
final class ProcessEnd {

    private static final Logger LOG = LoggerFactory.getLogger(ProcessEnd.class);

    private final Vertx vertx;
    private final Supplier<NodeStorage> store;
    private final Runnable halt;
    private final AtomicBoolean decided = new AtomicBoolean();
    private final Promise<Void> retired = Promise.promise();

    private interface Task {
        void run() throws IOException;
    }

    /**
     * @param store called only while the store is open
     */
    ProcessEnd(Vertx vertx, Supplier<NodeStorage> store, Runnable halt) {
        this.vertx = vertx;
        this.store = store;
        this.halt = halt;
    }

    /** Gives up this volume, because it has lost or damaged data. The next process starts on a new volume. */
    void forsake(String why) {
        endAfter(() -> store.get().forsake(why), "the next start begins on a new volume, since " + why);
    }

    /** Ends the process after a disk failure. Nothing is recorded; the next process checks what is on the disk. */
    void leave(String why) {
        if (decided.compareAndSet(false, true)) {
            LOG.error("the process ends, and the next start looks at what is on the disk, since {}", why);
            halt.run();
        }
    }

    /**
     * The cluster was recovered to this generation of the authority (the cluster's Raft group). The next process takes
     * part in it.
     */
    void supersede(long generation) {
        endAfter(
                () -> AuthorityStart.keepGeneration(store.get(), generation),
                "the next start adopts generation " + generation + ", to which the cluster was recovered");
    }

    /** The authority knows this node under another id. The next process uses that id. */
    void rename(NodeId id) {
        endAfter(() -> store.get().becomeNode(id), "the next start is that of node " + id);
    }

    /**
     * Records that the authority has registered this volume, so later starts need not introduce it as a new one. The
     * process goes on.
     */
    void forgetArrival() {
        write(() -> store.get().forgetArrival(), () -> {});
    }

    /** Records that the node is retired, so that the next process starts as a new node. This one goes on. */
    void retire() {
        retired.tryComplete();
        write(() -> Retirement.mark(store.get()), () -> {});
    }

    Future<Void> retired() {
        return retired.future();
    }

    /** Records that the node is retired, and ends the process. */
    void startOver() {
        endAfter(() -> Retirement.mark(store.get()), "the node is retired; the next start is that of a new one");
    }

    /** Ends the process at once, because nothing in it can be trusted. */
    void halt() {
        halt.run();
    }

    /**
     * Records what the next process has to do, then ends this one. If several things fail, only the first is recorded,
     * because the later failures usually follow from it.
     */
    private void endAfter(Task task, String next) {
        if (!decided.compareAndSet(false, true)) {
            return;
        }
        write(task, () -> {
            LOG.warn("the process ends: {}", next);
            halt.run();
        });
    }

    /** If the record cannot be written, the process ends as well, and the next start checks what is on the disk. */
    private void write(Task task, Runnable then) {
        Workers.call(vertx, () -> {
                    task.run();
                    return true;
                })
                .onSuccess(kept -> then.run())
                .onFailure(failure -> {
                    LOG.error("what must be kept could not be: the process ends", failure);
                    halt.run();
                });
    }
}
