package dev.kvorum.server.control;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Retirement;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Ends a process that cannot go on, for example because its data are damaged. It first records on disk what the node
 * has to do differently after the restart. May be used from any thread.
 */
public final class ProcessEnd {

    private static final Logger LOG = LoggerFactory.getLogger(ProcessEnd.class);

    private final Vertx vertx;
    private final Supplier<NodeStorage> store;
    private final Runnable halt;
    private final AtomicBoolean decided = new AtomicBoolean();
    private final Promise<Void> retired = Promise.promise();

    /**
     * Creates the object that ends the process on a fatal error. The store need not be open yet.
     *
     * @param store supplies the store, in which instructions for the next start are recorded; called only once it is
     *     open
     */
    public ProcessEnd(Vertx vertx, Supplier<NodeStorage> store, Runnable halt) {
        this.vertx = vertx;
        this.store = store;
        this.halt = halt;
    }

    /**
     * Marks the stored data as unusable, because some are lost or damaged, and ends the process. After the restart, the
     * node begins with an empty store.
     */
    public void forsake(String why) {
        endAfter(
                () -> store.get().forsake(why),
                "the node restarts with an empty store and a new volume id, because " + why);
    }

    /** Ends the process after a disk failure. Nothing is recorded; the next process checks what is on the disk. */
    public void leave(String why) {
        if (decided.compareAndSet(false, true)) {
            LOG.error("exiting to restart and check the data on disk, because {}", why);
            halt.run();
        }
    }

    /**
     * Records that a recovery by force has begun this generation of the authority, and ends the process. After the
     * restart, the node joins that generation.
     */
    void supersede(long generation) {
        endAfter(
                () -> AuthorityStart.keepGeneration(store.get(), generation),
                "the node restarts in generation " + generation + " after a forced recovery");
    }

    /**
     * Stores the id under which the cluster already knows this node, and ends the process. After the restart, the node
     * uses that id.
     */
    void rename(NodeId id) {
        endAfter(() -> store.get().becomeNode(id), Level.INFO, "the node restarts under the id " + id);
    }

    /**
     * Records that the cluster has registered this node's new volume, so that later starts need not announce it as new.
     * The process keeps running.
     */
    void forgetArrival() {
        write(() -> store.get().forgetArrival(), () -> {});
    }

    /**
     * Records that the node is retired, so that it begins as a new, empty node after a restart. The process keeps
     * running.
     */
    void retire() {
        retired.tryComplete();
        write(() -> Retirement.mark(store.get()), () -> {});
    }

    Future<Void> retired() {
        return retired.future();
    }

    /** Records that the node is retired, and ends the process. After the restart, it begins as a new, empty node. */
    void startOver() {
        endAfter(() -> Retirement.mark(store.get()), "the node was retired, and restarts as a new, empty node");
    }

    /** Ends the process at once, because nothing in it can be trusted. */
    void halt() {
        halt.run();
    }

    /**
     * Runs a task that records what the node has to do after the restart, then ends the process. Only the first call
     * has an effect, because later failures usually follow from the first.
     */
    void endAfter(Workers.Task task, String next) {
        endAfter(task, Level.WARN, next);
    }

    private void endAfter(Workers.Task task, Level level, String next) {
        if (!decided.compareAndSet(false, true)) {
            return;
        }
        write(task, () -> {
            LOG.atLevel(level).log("exiting: {}", next);
            halt.run();
        });
    }

    /**
     * Runs a write to the store on a worker thread, and then {@code then}. If the write fails, ends the process
     * instead; the next start checks what is on the disk.
     */
    void write(Workers.Task task, Runnable then) {
        Workers.run(vertx, task).onSuccess(kept -> then.run()).onFailure(failure -> {
            LOG.error("cannot write the node's state to disk: exiting", failure);
            halt.run();
        });
    }
}
