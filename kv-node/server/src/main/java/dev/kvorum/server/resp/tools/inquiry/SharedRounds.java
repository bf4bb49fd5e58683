package dev.kvorum.server.resp.tools.inquiry;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Does the work for one question once at a time. All who ask meanwhile share the next round, so nobody gets an answer
 * that is older than their question, and a hundred clients that poll cost no more than two.
 */
public final class SharedRounds<Q, A> {

    private final Inquiries inquiries;
    private final Function<Q, Future<A>> work;
    private final ToLongFunction<A> restMs;
    private final Set<Q> busy = new HashSet<>();
    private final Map<Q, Promise<A>> waiting = new HashMap<>();

    /**
     * @param work completes on the event loop of the inquiries
     * @param restMs the pause that follows an answer
     */
    public SharedRounds(Inquiries inquiries, Function<Q, Future<A>> work, ToLongFunction<A> restMs) {
        this.inquiries = inquiries;
        this.work = work;
        this.restMs = restMs;
    }

    public Future<A> next(Q question) {
        Future<A> answer =
                waiting.computeIfAbsent(question, _ -> Promise.promise()).future();
        if (busy.add(question)) {
            begin(question);
        }
        return answer;
    }

    private void begin(Q question) {
        Promise<A> round = waiting.remove(question);
        if (round == null) {
            busy.remove(question);
            return;
        }
        Inquiries.attempt(() -> work.apply(question)).onComplete(done -> {
            long pauseMs = done.succeeded() ? restMs.applyAsLong(done.result()) : 0;
            if (pauseMs > 0) {
                inquiries.after(pauseMs, () -> begin(question));
            } else {
                inquiries.execute(() -> begin(question));
            }
            round.handle(done);
        });
    }
}
