package dev.kvorum.server.thread;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class TurnBudgetTest {

    @Test
    void timersAndShortCommandsRunBetweenAnyTwoLongTasks() throws Exception {
        Vertx vertx = Vertx.vertx();
        StringBuilder ran = new StringBuilder();
        var done = new CompletableFuture<String>();
        vertx.runOnContext(_ -> {
            TurnBudget turn = TurnBudget.current();
            for (int left = 3; left > 0; left--) {
                turn.later(TurnBudget.Part.PROGRAMS, "EVAL", 1, () -> {
                    ran.append("script ");
                    vertx.setTimer(20, _ -> turn.soon("PING", 2, () -> ran.append("ping ")));
                    for (long endMs = Clock.nowMs() + 60; Clock.nowMs() < endMs; ) {
                        LockSupport.parkNanos(1_000_000);
                    }
                });
            }
            turn.later(TurnBudget.Part.PROGRAMS, "EVAL", 1, () -> done.complete(ran.toString()));
        });
        try {
            assertThat(done.get(30, TimeUnit.SECONDS)).isEqualTo("script ping ".repeat(3));
        } finally {
            vertx.close().await();
        }
    }
}
