package dev.kvorum.server.thread;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.internal.ContextInternal;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Runs blocking tasks, such as disk reads, on the worker pool, and brings other threads' results to an event loop.
 *
 * <p>No future of this class is complete within its caller's task. A callback on a complete future runs at once, so a
 * quick worker would otherwise enter the machine or parser that has asked for the work a second time.
 */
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

    /** Like {@link #call(Vertx, Callable)}, but after the earlier tasks that this method got for the event loop. */
    public static <T> Future<T> callInOrder(Context loop, Callable<T> task) {
        return submit(() -> loop.executeBlocking(task, true));
    }

    /** The result of another thread, on this event loop. */
    public static <T> Future<T> resultOf(CompletionStage<T> work, Context loop) {
        return later(Future.fromCompletionStage(work, loop), loop);
    }

    private static <T> Future<T> submit(Supplier<Future<T>> submission) {
        Context caller = Vertx.currentContext();
        Future<T> result = submitted(submission);
        return caller == null ? result : later(result, caller);
    }

    /** Only a result that is there already costs a further task. */
    private static <T> Future<T> later(Future<T> result, Context caller) {
        var loop = (ContextInternal) caller;
        Promise<T> delivered = loop.promise();
        var hasReturned = new AtomicBoolean();
        result.onComplete(ended -> {
            if (hasReturned.get() && loop.inThread()) {
                delivered.handle(ended);
                return;
            }
            try {
                loop.runOnContext(_ -> delivered.handle(ended));
            } catch (RejectedExecutionException _) {
                // The loop has stopped, and would run no callback either.
            }
        });
        hasReturned.set(true);
        return delivered.future();
    }

    private static <T> Future<T> submitted(Supplier<Future<T>> submission) {
        try {
            return submission.get().map(Objects::requireNonNull);
        } catch (RejectedExecutionException closed) {
            // Vert.x closes the worker pool before the event loops. Throwing here would make a normal stop look like a
            // bug.
            return Future.failedFuture(closed);
        }
    }
}
