package dev.kvorum.server.node;

import dev.kvorum.server.net.Sockets;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The Vert.x contexts of a node. Each has an event loop thread of its own.
 *
 * @param data one per data loop, in order
 * @param control for membership and the authority (the cluster's Raft group)
 * @param sockets the transport of their event loops
 */
public record Contexts(List<Context> data, Context control, Sockets sockets) {

    public Contexts {
        data = List.copyOf(data);
    }

    /** Takes one event loop for each data loop, and one more for the control context. */
    static Contexts create(Vertx vertx, Sockets sockets, int loops) {
        List<Context> data = Stream.generate(() -> next(vertx)).limit(loops).toList();
        return new Contexts(data, next(vertx), sockets);
    }

    /** Vert.x gives each thread that it does not know a new context, on the next of its event loops. */
    private static Context next(Vertx vertx) {
        return CompletableFuture.supplyAsync(vertx::getOrCreateContext, Thread.ofPlatform()::start)
                .join();
    }

    /** Runs a task on a context, from any thread; completes when the task's future does. */
    static Future<Void> on(Context context, Supplier<Future<Void>> task) {
        Promise<Void> done = Promise.promise();
        context.runOnContext(here -> task.get().onComplete(done));
        return done.future();
    }
}
