package dev.kvorum.server.thread;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/** Runs blocking tasks, such as disk reads, on the worker pool. */
public final class Workers {

    /** Blocking work without a result. */
    public interface Task {
        void run() throws Exception;
    }

    private Workers() {}

    /**
     * Runs a blocking task on Vert.x's shared worker pool. Tasks may run in parallel, so a slow one does not delay the
     * next. The result arrives on the caller's event loop.
     */
    public static <T> Future<T> call(Vertx vertx, Callable<T> task) {
        return submit(() -> vertx.executeBlocking(task, false));
    }

    /**
     * Runs a blocking task on the given worker pool, possibly in parallel with others. The result arrives on the
     * caller's event loop.
     */
    public static <T> Future<T> call(WorkerExecutor pool, Callable<T> task) {
        return submit(() -> pool.executeBlocking(task, false));
    }

    /** Like {@link #call(Vertx, Callable)}, for a task without a result. */
    public static Future<Void> run(Vertx vertx, Task task) {
        Future<Boolean> done = call(vertx, () -> {
            task.run();
            return true;
        });
        return done.mapEmpty();
    }

    private static <T> Future<T> submit(Supplier<Future<T>> submission) {
        try {
            return submission.get().map(Objects::requireNonNull);
        } catch (RejectedExecutionException closed) {
            // Vert.x closes the worker pool before the event loops. Throwing here would make a normal stop look like a
            // bug.
            return Future.failedFuture(closed);
        }
    }
}
