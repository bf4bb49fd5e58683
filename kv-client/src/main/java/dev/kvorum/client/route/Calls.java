package dev.kvorum.client.route;

import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.error.Outcome;
import dev.kvorum.client.wire.Address;
import dev.kvorum.client.wire.Exchange;
import dev.kvorum.client.wire.Network;
import dev.kvorum.client.wire.Reply;
import dev.kvorum.client.wire.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks a client's unfinished requests: sends each to a node, retries it, and fails it at its deadline. A request has
 * at most one attempt in flight. Used by one thread.
 */
final class Calls {

    private final Network network;
    private final Router router;
    private final LongSupplier clockMs;
    private final Retries retries = new Retries();

    /** The unfinished requests, in no order. Each tick scans them for deadlines and retries, so none needs a timer. */
    private final List<Call> open = new ArrayList<>();

    private boolean closed;

    Calls(Network network, List<Address> seeds, LongSupplier clockMs) {
        this.network = network;
        this.router = new Router(network, seeds);
        this.clockMs = clockMs;
    }

    /** Starts a request. The receiver gets exactly one reply, at the latest in the first tick after the deadline. */
    void begin(Target target, Request request, long deadlineMs, Consumer<Reply> receiver) {
        Call call = new Call(target, request, deadlineMs, receiver);
        call.index = open.size();
        open.add(call);
        retries.onRequest();
        if (closed) {
            call.abort();
        } else {
            call.attempt();
        }
    }

    void tick() {
        long nowMs = clockMs.getAsLong();
        router.tick(nowMs);
        for (Call call : List.copyOf(open)) {
            if (nowMs >= call.deadlineMs) {
                call.expire();
            } else if (nowMs >= call.dueMs) {
                call.attempt();
            }
        }
    }

    void onAccessChanged() {
        router.onAccessChanged();
    }

    /** Fails the open requests and all later ones. */
    void close() {
        closed = true;
        List.copyOf(open).forEach(Call::abort);
    }

    private final class Call implements Exchange {

        private static final int OVER = -1;

        private final Target target;
        private final Request request;
        private final long deadlineMs;
        private final Consumer<Reply> receiver;
        private int index;
        private long dueMs = Long.MIN_VALUE;
        private boolean sent;
        private @Nullable Address node;
        private @Nullable KvorumException lastFailure;

        Call(Target target, Request request, long deadlineMs, Consumer<Reply> receiver) {
            this.target = target;
            this.request = request;
            this.deadlineMs = deadlineMs;
            this.receiver = receiver;
        }

        @Override
        public Request request() {
            return request;
        }

        @Override
        public boolean isOver() {
            return index == OVER;
        }

        @Override
        public void onSent() {
            sent = true;
        }

        @Override
        public void onReply(Reply reply) {
            sent = false;
            if (reply instanceof Reply.Failed(var failure)) {
                router.onFailure(Objects.requireNonNull(node), failure);
                retryOrFail(withOutcome(failure));
            } else {
                end(reply);
            }
        }

        void attempt() {
            node = switch (target) {
                case Target.HomeOf(int slot) -> router.choose(slot);
                case Target.Only(Address only) -> only;
            };
            if (node != null) {
                dueMs = Retries.NEVER;
                network.send(node, this);
            } else if (router.isShutOut()) {
                end(new Reply.Failed(router.whyNoNode()));
            }
        }

        void expire() {
            if (!sent && lastFailure != null) {
                end(new Reply.Failed(lastFailure));
            } else if (node == null) {
                end(new Reply.Failed(router.whyNoNode()));
            } else {
                giveUp(ErrorCode.TIMEOUT, node + " has not answered before the deadline");
            }
        }

        void abort() {
            giveUp(ErrorCode.CLOSED, "the client was closed together with its verticle or its Vert.x");
        }

        private void retryOrFail(KvorumException failure) {
            lastFailure = failure;
            boolean hasNowhereToGo = target instanceof Target.Only && failure.retryAfterMs() == 0;
            dueMs = isOver() || hasNowhereToGo
                    ? Retries.NEVER
                    : retries.dueMs(failure, clockMs.getAsLong(), deadlineMs);
            if (dueMs == Retries.NEVER) {
                end(new Reply.Failed(failure));
            }
        }

        private void giveUp(ErrorCode code, String detail) {
            Outcome outcome = sent ? Outcome.UNKNOWN : Outcome.NOT_APPLIED;
            end(new Reply.Failed(withOutcome(new KvorumException(code, outcome, detail, 0))));
        }

        /** Reports the failure of anything but a write as "not applied", because only a write can have changed data. */
        private KvorumException withOutcome(KvorumException failure) {
            return request.purpose() == Request.Purpose.WRITE
                    ? failure
                    : new KvorumException(
                            failure.code(), Outcome.NOT_APPLIED, failure.detail(), failure.retryAfterMs());
        }

        private void end(Reply reply) {
            if (isOver()) {
                return;
            }
            Call last = open.getLast();
            last.index = index;
            open.set(index, last);
            open.removeLast();
            index = OVER;
            receiver.accept(reply);
        }
    }
}
