package dev.kvorum.server.thread;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.net.Sockets;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ContextsTest {

    private final Sockets sockets = Sockets.transport();
    private final Vertx vertx = Vertx.builder()
            .with(new VertxOptions().setEventLoopPoolSize(4))
            .withTransport(sockets)
            .build();
    private final Contexts contexts = Contexts.create(vertx, sockets, 3);

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void everyContextHasAThreadOfItsOwn() {
        Stream<Context> all = Stream.concat(contexts.data().stream(), Stream.of(contexts.control()));
        assertThat(all.map(context -> on(context, Thread::currentThread)))
                .hasSize(4)
                .doesNotHaveDuplicates();
    }

    /** Vert.x derives the event loop of a plain caller from the id of its thread. */
    @Test
    void threadsThatAreCreatedMeanwhileDoNotMakeContextsShareOne() {
        Thread others = Thread.ofPlatform().start(() -> {
            while (!Thread.interrupted()) {
                var _ = Thread.ofPlatform().unstarted(() -> {});
            }
        });
        try {
            for (int round = 0; round < 50; round++) {
                assertThat(Contexts.create(vertx, sockets, 3).data().stream()
                                .map(context -> on(context, Thread::currentThread)))
                        .doesNotHaveDuplicates();
            }
        } finally {
            others.interrupt();
        }
    }

    @Test
    void tasksThatWaitForALoopAreCounted() {
        int pending = on(contexts.control(), () -> {
            contexts.control().runOnContext(later -> {});
            contexts.control().runOnContext(later -> {});
            return sockets.pendingTasks(Thread.currentThread());
        });
        assertThat(pending).isEqualTo(2);
    }

    private static <T> T on(Context context, Supplier<T> question) {
        return CompletableFuture.supplyAsync(question, task -> context.runOnContext(here -> task.run()))
                .join();
    }
}
