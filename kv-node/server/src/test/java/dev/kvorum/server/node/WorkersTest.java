package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.thread.Contexts;
import dev.kvorum.server.thread.Workers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class WorkersTest {

    @Test
    void taskForAClosedPoolFailsWithoutThrowing() throws Exception {
        Vertx vertx = Vertx.vertx();
        LoopbackNodes.await(vertx.close());

        assertThat(Workers.call(vertx, () -> 1).cause()).isInstanceOf(RejectedExecutionException.class);
    }

    @Test
    void resultsThatAreThereAtOnceArriveInALaterTask() throws Exception {
        Vertx vertx = Vertx.vertx(new VertxOptions().setWorkerPoolSize(1));
        Context loop = vertx.getOrCreateContext();
        try {
            List<Boolean> wereComplete = LoopbackNodes.await(Contexts.on(loop, () -> {
                List<Future<Integer>> results = List.of(
                        Workers.call(vertx, () -> 1),
                        Workers.callInOrder(loop, () -> 2),
                        Workers.resultOf(CompletableFuture.completedFuture(3), loop));
                // The pool has one thread, so the others have ended when this runs.
                var last = new CompletableFuture<Boolean>();
                var _ = Workers.callInOrder(loop, () -> last.complete(true));
                last.join();
                return Future.all(results)
                        .map(results.stream().map(Future::isComplete).toList());
            }));

            assertThat(wereComplete).containsExactly(false, false, false);
        } finally {
            LoopbackNodes.await(vertx.close());
        }
    }
}
