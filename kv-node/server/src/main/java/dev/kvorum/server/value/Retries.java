package dev.kvorum.server.value;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.thread.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Objects;
import java.util.function.Supplier;

/** Repeats one step of an upload or a download while the shard changes its leader or is overloaded. */
final class Retries {

    private static final int MAX_MS = 20_000;
    private static final int REPEAT_MS = 100;

    /** The last failure of a step. */
    static final class GaveUp extends RuntimeException {

        private static final long serialVersionUID = 1L;

        final transient Failed failed;

        final boolean isAfterRetries;

        GaveUp(Failed failed) {
            this(failed, false);
        }

        private GaveUp(Failed failed, boolean isAfterRetries) {
            super(failed.detail(), null, false, false);
            this.failed = failed;
            this.isAfterRetries = isAfterRetries;
        }
    }

    private Retries() {}

    /** Completes on the caller's event loop, and never within a step of a machine. */
    static Future<ClientReply> ask(Requests store, Supplier<ClientRequest> attempt) {
        Promise<ClientReply> answer = Promise.promise();
        ask(store, attempt, answer, Clock.nowMs() + MAX_MS);
        return answer.future();
    }

    private static void ask(
            Requests store, Supplier<ClientRequest> attempt, Promise<ClientReply> answer, long untilMs) {
        Context loop = Objects.requireNonNull(Vertx.currentContext());
        store.submit(
                attempt.get(),
                reply -> loop.runOnContext(_ -> {
                    Failed failed = reply.failure();
                    if (failed == null) {
                        answer.complete(reply);
                    } else if (isPassing(failed.code()) && Clock.nowMs() < untilMs) {
                        loop.owner().setTimer(REPEAT_MS, _ -> ask(store, attempt, answer, untilMs));
                    } else {
                        answer.fail(new GaveUp(failed, isPassing(failed.code())));
                    }
                }));
    }

    private static boolean isPassing(ErrorCode code) {
        return code == ErrorCode.TIMEOUT || code == ErrorCode.OVERLOADED || code == ErrorCode.QUORUM_UNAVAILABLE;
    }
}
