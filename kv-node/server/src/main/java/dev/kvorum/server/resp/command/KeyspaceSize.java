package dev.kvorum.server.resp.command;

import dev.kvorum.server.door.HomeKeys.Answer;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.function.Supplier;

/**
 * Caches an estimate of the number of keys, for {@code INFO}. Monitors and connecting clients send that command often,
 * and an estimate reads some thousand objects. So each count is reused for twenty times as long as it took, and a
 * client waits at most half a second for the first one.
 */
final class KeyspaceSize {

    private static final long WAIT_MS = 500;
    private static final long SHOWN_LEAST_NS = 2_000_000_000L;
    private static final int SHOWN_TIMES = 20;

    private final Vertx vertx;
    private final Supplier<Future<Answer>> estimate;
    private final Promise<String> counted = Promise.promise();
    private String line = "";
    private boolean counting;
    private boolean known;
    private long nextNs;

    KeyspaceSize(Vertx vertx, Supplier<Future<Answer>> estimate) {
        this.estimate = estimate;
        this.vertx = vertx;
    }

    /** The line of {@code INFO} for database 0; empty if there are no keys, or if they have not been counted yet. */
    Future<String> line() {
        if (!counting && (!known || System.nanoTime() - nextNs > 0)) {
            count();
        }
        if (known) {
            return Future.succeededFuture(line);
        }
        Promise<String> answer = Promise.promise();
        counted.future().onSuccess(answer::tryComplete);
        vertx.setTimer(WAIT_MS, late -> answer.tryComplete(""));
        return answer.future();
    }

    private void count() {
        counting = true;
        long startNs = System.nanoTime();
        estimate.get().onComplete(done -> {
            counting = false;
            if (done.succeeded() && done.result() instanceof Answer.Counted(long keys, long expiring)) {
                long endNs = System.nanoTime();
                nextNs = endNs + Math.max(SHOWN_LEAST_NS, SHOWN_TIMES * (endNs - startNs));
                line = keys == 0 ? "" : "db0:keys=" + keys + ",expires=" + expiring + ",avg_ttl=0\r\n";
                known = true;
                counted.tryComplete(line);
            }
        });
    }
}
