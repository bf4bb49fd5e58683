package dev.kvorum.server.backup;

import dev.kvorum.backup.Pacing;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;

/** A task while it runs: what its thread and the control loop tell each other. */
final class Errand implements Pacing {
    private final CompletableFuture<Boolean> abandoned = new CompletableFuture<>();
    private final AtomicLong bytes = new AtomicLong();
    private final LongUnaryOperator restMsAfter;

    Errand(LongUnaryOperator restMsAfter) {
        this.restMsAfter = restMsAfter;
    }

    long bytes() {
        return bytes.get();
    }

    /** Wakes the thread without an interrupt, which would close the files that it uses. */
    void abandon() {
        abandoned.complete(true);
    }

    @Override
    public boolean spend(long more) {
        bytes.addAndGet(more);
        long restMs = restMsAfter.applyAsLong(more);
        return restMs == 0 ? !abandoned.isDone() : rest(restMs);
    }

    boolean rest(long restMs) {
        return await(new CompletableFuture<Boolean>().completeOnTimeout(true, restMs, TimeUnit.MILLISECONDS));
    }

    /** Returns false, possibly early, if the task is abandoned. */
    boolean await(CompletableFuture<?> event) {
        CompletableFuture.anyOf(event, abandoned).join();
        return !abandoned.isDone();
    }
}
