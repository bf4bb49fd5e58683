package dev.kvorum.server.resp.tools.stats;

import dev.kvorum.server.door.HomeKeys.Answer.Counted;
import dev.kvorum.server.resp.tools.inquiry.Inquiries;
import dev.kvorum.server.thread.Clock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Caches the number of keys in one database. Libraries send {@code INFO} whenever they connect, and a count may read
 * the whole database. So it is reused for twenty times as long as it took, and clients wait only for one that is quick.
 */
final class KeyCount {

    private static final int WAIT_MS = 500;
    private static final int MIN_REUSE_MS = 250;
    private static final int REUSE_TIMES = 20;

    /** The result of a count, which is empty if that has failed, and the time to charge for it. */
    record Result(Optional<Counted> counted, long tookMs) {}

    private final Inquiries inquiries;
    private final Supplier<Future<Result>> count;
    private Result known = new Result(Optional.empty(), 0);
    private Future<Void> awaited = Future.succeededFuture();
    private long dueMs = Long.MIN_VALUE;

    KeyCount(Inquiries inquiries, Supplier<Future<Result>> count) {
        this.inquiries = inquiries;
        this.count = count;
    }

    /** Empty if no count has succeeded yet. Never fails. */
    Future<Optional<Counted>> get() {
        if (Clock.nowMs() >= dueMs) {
            begin();
        }
        return awaited.map(_ -> known.counted);
    }

    private void begin() {
        Promise<Void> shown = Promise.promise();
        Future<Result> counting = count.get();
        awaited = shown.future();
        dueMs = Long.MAX_VALUE;
        inquiries.after(known.tookMs < WAIT_MS ? WAIT_MS : 1, shown::tryComplete);
        counting.onComplete(done -> {
            boolean isCounted = done.succeeded() && done.result().counted.isPresent();
            known = isCounted ? done.result() : known;
            dueMs = Clock.nowMs() + Math.max(MIN_REUSE_MS, isCounted ? REUSE_TIMES * known.tookMs : 0);
            shown.tryComplete();
        });
    }
}
