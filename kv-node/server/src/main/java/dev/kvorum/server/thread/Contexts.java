package dev.kvorum.server.thread;

import dev.kvorum.server.net.Sockets;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The Vert.x contexts of a node. Each has an event loop thread of its own.
 *
 * @param data the event loops that serve clients and replicate data, in order
 * @param control the event loop for membership, the authority and the admin door
 * @param sockets the network transport of all these event loops
 */
public record Contexts(List<Context> data, Context control, Sockets sockets) {

    public Contexts {
        data = List.copyOf(data);
    }

    /**
     * Creates {@code loops} Vert.x contexts for client requests and replication, and one more for membership, the
     * authority and the admin door.
     */
    public static Contexts create(Vertx vertx, Sockets sockets, int loops) {
        List<Context> data = Stream.generate(() -> next(vertx)).limit(loops).toList();
        return new Contexts(data, next(vertx), sockets);
    }

    /** Takes Vert.x's event loops in turn. The public {@code getOrCreateContext} may give two callers the same loop. */
    private static Context next(Vertx vertx) {
        return ((VertxInternal) vertx).createEventLoopContext();
    }

    /** Runs a task on a context, from any thread; completes when the task's future does. */
    public static <T> Future<T> on(Context context, Supplier<Future<T>> task) {
        Promise<T> done = Promise.promise();
        context.runOnContext(here -> task.get().onComplete(done));
        return done.future();
    }

    /** Like {@link #on}, for a task that is done when it returns. */
    public static Future<Void> run(Context context, Runnable task) {
        return on(context, () -> {
            task.run();
            return Future.succeededFuture();
        });
    }

    /** Runs the task when the loop has served its sockets and timers, for which a plain task does not wait. */
    public static void afterSockets(Context loop, Runnable task) {
        var context = (ContextInternal) loop;
        var _ = context.nettyEventLoop().schedule(() -> context.dispatch(task), 0, TimeUnit.NANOSECONDS);
    }
}
