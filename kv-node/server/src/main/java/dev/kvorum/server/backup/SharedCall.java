package dev.kvorum.server.backup;

import io.vertx.core.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gives the result of a call that begins after the question. All who ask during one call share the next. */
final class SharedCall<T> {

    private final Supplier<Future<T>> call;
    private Future<T> running = Future.succeededFuture();
    private @Nullable Future<T> next;

    SharedCall(Supplier<Future<T>> call) {
        this.call = call;
    }

    /** For the control loop. */
    Future<T> ask() {
        if (running.isComplete()) {
            return begin();
        }
        if (next == null) {
            next = running.transform(ended -> begin());
        }
        return next;
    }

    private Future<T> begin() {
        next = null;
        running = call.get();
        return running;
    }
}
