package dev.kvorum.server.node;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;

/** Runs blocking tasks, such as disk reads and host name look-ups, on the worker pool. */
final class Workers {

    private Workers() {}

    /** Tasks may run in parallel, so a slow one does not delay the next. The result arrives on the caller's context. */
    static <T> Future<T> call(Vertx vertx, Callable<T> task) {
        try {
            return vertx.executeBlocking(task, false).map(Objects::requireNonNull);
        } catch (RejectedExecutionException closed) {
            // Vert.x closes the worker pool before the event loops. Throwing here would make a normal stop look like a
            // bug.
            return Future.failedFuture(closed);
        }
    }
}
