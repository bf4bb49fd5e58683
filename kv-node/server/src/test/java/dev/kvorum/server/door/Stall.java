package dev.kvorum.server.door;

import io.vertx.core.Context;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Blocks an event loop until it is closed, for at most a minute. */
public final class Stall implements AutoCloseable {
    private final CompletableFuture<Boolean> over = new CompletableFuture<>();

    /** Returns when the loop is blocked. */
    public Stall(Context loop) {
        var begun = new CompletableFuture<Boolean>();
        loop.runOnContext(_ -> {
            begun.complete(true);
            over.completeOnTimeout(true, 1, TimeUnit.MINUTES).join();
        });
        begun.orTimeout(30, TimeUnit.SECONDS).join();
    }

    @Override
    public void close() {
        over.complete(true);
    }
}
