package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.thread.Workers;
import io.vertx.core.Vertx;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class WorkersTest {

    @Test
    void taskForAClosedPoolFailsWithoutThrowing() throws Exception {
        Vertx vertx = Vertx.vertx();
        LoopbackNodes.await(vertx.close());

        assertThat(Workers.call(vertx, () -> 1).cause()).isInstanceOf(RejectedExecutionException.class);
    }
}
