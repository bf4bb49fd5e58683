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
 * the whole database. So it is reused for a multiple of the time that it took, and clients wait only for its beginning.
 */
final class KeyCount {

    private static final int FIRST_WAIT_MS = 500;
    private static final int WAIT_MS = 100;
    private static final int MIN_REUSE_MS = 250;

    private final Inquiries inquiries;
    private final Supplier<Future<Optional<Counted>>> count;
    private final int reuseTimes;
    private Optional<Counted> known = Optional.empty();
    private Future<Void> awaited = Future.succeededFuture();
    private long dueMs = Long.MIN_VALUE;

    KeyCount(Inquiries inquiries, Supplier<Future<Optional<Counted>>> count, int reuseTimes) {
        this.reuseTimes = reuseTimes;
        this.inquiries = inquiries;
        this.count = count;
    }

    /** Empty if no count has succeeded yet. Never fails. */
    Future<Optional<Counted>> get() {
        if (Clock.nowMs() >= dueMs) {
            begin();
        }
        return awaited.map(_ -> known);
    }

    private void begin() {
        long startMs = Clock.nowMs();
        Promise<Void> shown = Promise.promise();
        Future<Optional<Counted>> counting = count.get();
        awaited = shown.future();
        dueMs = Long.MAX_VALUE;
        inquiries.after(known.isPresent() ? WAIT_MS : FIRST_WAIT_MS, shown::tryComplete);
        counting.onComplete(done -> {
            long nowMs = Clock.nowMs();
            boolean isCounted = done.succeeded() && done.result().isPresent();
            known = isCounted ? done.result() : known;
            dueMs = nowMs + Math.max(MIN_REUSE_MS, isCounted ? reuseTimes * (nowMs - startMs) : 0);
            shown.tryComplete();
        });
    }
}
