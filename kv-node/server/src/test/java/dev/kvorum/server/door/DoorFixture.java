package dev.kvorum.server.door;

import dev.kvorum.server.config.DoorSettings;
import dev.kvorum.server.config.ServerConfig;
import dev.kvorum.server.metrics.Metrics;
import dev.kvorum.server.net.Sockets;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** One event loop with a node in memory behind its doors (network APIs); tests talk to it through sockets. */
public final class DoorFixture implements AutoCloseable {

    public final Vertx vertx;
    public final MapRequests requests = new MapRequests();
    public final FakeNode node = new FakeNode();
    public final Metrics metrics = new Metrics();
    private final Context loop;

    public DoorFixture() {
        vertx = Vertx.builder()
                .with(new VertxOptions().setEventLoopPoolSize(1))
                .withTransport(Sockets.transport())
                .build();
        loop = vertx.getOrCreateContext();
    }

    /** The defaults of a node, with these {@code KVORUM_*} variables. */
    public static ServerConfig config(Map<String, String> variables) {
        return ServerConfig.load(null, variables);
    }

    public static DoorSettings doors() {
        return config(Map.of()).doors();
    }

    /** The node's requests behind a new gate, with these {@code KVORUM_*} variables. */
    public GatedRequests gated(Map<String, String> variables) {
        return new GatedRequests(config(variables).doors().now().gate(), requests);
    }

    /** Runs the work on the event loop, and waits for its future. */
    public <T> T on(Supplier<Future<T>> work) {
        Promise<T> done = Promise.promise();
        loop.runOnContext(now -> work.get().onComplete(done));
        return await(done.future());
    }

    /** Runs on the loop and waits for its end. */
    public void run(Runnable work) {
        on(() -> {
            work.run();
            return Future.succeededFuture("done");
        });
    }

    /** Holds the loop while this is done, as if the process stood still. */
    public <T> T standStillDuring(Supplier<T> work) {
        CountDownLatch still = new CountDownLatch(1);
        CountDownLatch over = new CountDownLatch(1);
        loop.runOnContext(now -> {
            still.countDown();
            await(over);
        });
        await(still);
        try {
            return work.get();
        } finally {
            over.countDown();
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await(20, TimeUnit.SECONDS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits until the fake node holds back this many unanswered requests. */
    public void waitUntilHeld(int count) {
        long deadline = System.nanoTime() + 10_000_000_000L;
        int[] held = {-1};
        while (held[0] != count && System.nanoTime() < deadline) {
            run(() -> held[0] = requests.held());
        }
        if (held[0] != count) {
            throw new AssertionError("the node keeps " + held[0] + " requests, not " + count);
        }
    }

    private static <T> T await(Future<T> future) {
        try {
            return future.toCompletionStage().toCompletableFuture().get(20, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        await(vertx.close().map("closed"));
        metrics.close();
    }
}
