package dev.kvorum.client.route;

import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.error.Outcome;
import dev.kvorum.client.wire.Address;
import dev.kvorum.client.wire.Exchange;
import dev.kvorum.client.wire.Network;
import dev.kvorum.client.wire.Reply;
import dev.kvorum.client.wire.Request;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks a client's unfinished requests: sends each to a node, retries it, and fails it at its deadline. A request
 * awaits the answer of at most one attempt. Used by one thread.
 */
final class Calls {

    /** For how long after it was first sent a write may be repeated: half the life of the shortest receipt. */
    static final int MAX_REPEAT_MS = 30_000;

    /** After so long without an answer, the client looks whether another node has become the home. */
    static final int OVERDUE_MS = 500;

    private final Network network;
    private final Router router;
    private final LongSupplier clockMs;
    private final Retries retries = new Retries();
    private final Numbering numbering = new Numbering(new SecureRandom().nextLong());

    /** The unfinished requests, in no order. Each tick scans them for deadlines and retries, so none needs a timer. */
    private final List<Call> open = new ArrayList<>();

    private boolean closed;

    Calls(Network network, List<Address> seeds, LongSupplier clockMs) {
        this.network = network;
        this.router = new Router(network, seeds);
        this.clockMs = clockMs;
    }

    /**
     * Starts a request. The receiver gets exactly one reply, at the latest in the first tick after the deadline, unless
     * a large value is on its way.
     */
    void begin(Command command, long deadlineMs, Consumer<Reply> receiver) {
        Call call = new Call(command, deadlineMs, receiver);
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
        if (router.followSeeds()) {
            List.copyOf(open).forEach(Call::onClusterReplaced);
        }
        router.tick(nowMs);
        for (Call call : List.copyOf(open)) {
            call.tick(nowMs);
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

    /** One try of a call at one node. Its answer is ignored once the call has gone on without it. */
    private static final class Attempt implements Exchange {

        private final Call call;
        private final Address node;
        private final Request request;
        private final long begunMs;
        private boolean sent;

        Attempt(Call call, Address node, Request request, long begunMs) {
            this.call = call;
            this.node = node;
            this.request = request;
            this.begunMs = begunMs;
        }

        @Override
        public Request request() {
            return request;
        }

        @Override
        public boolean isOver() {
            return !equals(call.awaited);
        }

        @Override
        public void onSent() {
            sent = true;
        }

        @Override
        public void onProgress(long storingMs) {
            if (!isOver()) {
                call.onProgress(storingMs);
            }
        }

        @Override
        public void onReply(Reply reply) {
            call.onReply(this, reply);
        }
    }

    private final class Call {

        private static final int OVER = -1;

        private final Command command;
        private final Consumer<Reply> receiver;
        private final long timeoutMs;
        private long deadlineMs;

        /** Later than the deadline while the awaited attempt moves a large value. No attempt begins in that time. */
        private long prolongedMs = Long.MIN_VALUE;

        private int index;
        private long dueMs = Long.MIN_VALUE;
        private Once once;
        private Numbering.@Nullable Ticket ticket;
        private @Nullable Attempt awaited;
        private @Nullable KvorumException lastFailure;

        /** Whether an earlier attempt may have been applied. All later ones must then carry the same id. */
        private boolean inDoubt;

        /** Behind a Service, the probes may reach a newer node than this call does. */
        private boolean metOlderNode;

        Call(Command command, long deadlineMs, Consumer<Reply> receiver) {
            this.command = command;
            this.once = command.once();
            this.deadlineMs = deadlineMs;
            this.timeoutMs = deadlineMs - clockMs.getAsLong();
            this.receiver = receiver;
        }

        void tick(long nowMs) {
            if (index == OVER) {
                return;
            }
            if (nowMs >= deadlineMs) {
                if (awaited == null || nowMs >= prolongedMs) {
                    expire();
                }
            } else if (nowMs >= dueMs) {
                attempt();
            } else if (awaited != null && nowMs >= awaited.begunMs + OVERDUE_MS) {
                onOverdue(awaited, nowMs);
            }
        }

        void attempt() {
            Address node = choose();
            if (node != null) {
                sendTo(node);
            } else if (router.isShutOut()) {
                fail(router.whyNoNode());
            }
        }

        void onReply(Attempt attempt, Reply reply) {
            if (reply instanceof Reply.Failed failed) {
                router.onFailure(attempt.node, failed.failure());
                if (!attempt.isOver()) {
                    retryOrFail(attempt, failed.failure());
                }
            } else if (!attempt.isOver()) {
                end(reply);
            }
        }

        /** A repetition that has not left by its deadline must never leave, because the receipt may be gone. */
        void onProgress(long storingMs) {
            if (!inDoubt) {
                prolongedMs = Math.max(prolongedMs, clockMs.getAsLong() + timeoutMs + storingMs);
            }
        }

        /** The new cluster may hold the effect of an earlier attempt, from a backup, but not its receipt. */
        void onClusterReplaced() {
            if (inDoubt) {
                giveUp(ErrorCode.CONNECTION_LOST, "the cluster was replaced before it had answered");
            }
        }

        void abort() {
            giveUp(ErrorCode.CLOSED, "the client was closed together with its verticle or its Vert.x");
        }

        private @Nullable Address choose() {
            if (command.target() instanceof Target.Only only) {
                return only.node();
            }
            int slot = router.slotOf((Target.HomeOf) command.target());
            return olderForm() == null ? router.chooseWithCommands(slot) : router.choose(slot);
        }

        private void sendTo(Address node) {
            dueMs = Retries.NEVER;
            if (ticket == null && once instanceof Once.Numbered numbered && router.takesIds()) {
                ticket = numbering.draw(numbered.series(), this::onAdmitted);
            }
            if (ticket == null || ticket.isAdmitted()) {
                prolongedMs = Long.MIN_VALUE;
                awaited = new Attempt(this, node, requestFor(node), clockMs.getAsLong());
                network.send(node, awaited);
            }
        }

        /** Leaves any failure to the next tick, because each failure here would admit and fail the next call. */
        private void onAdmitted() {
            dueMs = Long.MIN_VALUE;
            Address node = choose();
            if (node != null && !closed) {
                sendTo(node);
            }
        }

        private Request requestFor(Address node) {
            if (once instanceof Once.Own own) {
                return command.request().withId(own.id());
            }
            if (ticket != null) {
                return command.request().withId(ticket.id());
            }
            Supplier<Request> older = olderForm();
            return older != null && (metOlderNode || !router.hasCommands(node)) ? older.get() : command.request();
        }

        private @Nullable Supplier<Request> olderForm() {
            return hasId() ? null : command.forOlderNodes();
        }

        private boolean hasId() {
            return ticket != null || once instanceof Once.Own;
        }

        /** A paused node keeps its connections open, and the cluster replaces it long before they fall silent. */
        private void onOverdue(Attempt attempt, long nowMs) {
            if (command.target() instanceof Target.HomeOf home) {
                router.onOverdue(attempt.node);
                boolean isHarmless = !attempt.sent || !command.writes();
                boolean mayRepeat = isHarmless || (hasId() && nowMs < attempt.begunMs + MAX_REPEAT_MS);
                if (mayRepeat && router.hasReplaced(attempt.node, router.slotOf(home))) {
                    if (!isHarmless) {
                        becomeDoubtful(attempt);
                    }
                    awaited = null;
                    attempt();
                }
            }
        }

        private void retryOrFail(Attempt attempt, KvorumException failure) {
            awaited = null;
            lastFailure = failure;
            if (command.writes() && failure.outcome() == Outcome.UNKNOWN) {
                becomeDoubtful(attempt);
            }
            dueMs = fallsBack(failure) ? Long.MIN_VALUE : retryMs(failure);
            if (dueMs == Retries.NEVER) {
                fail(failure);
            }
        }

        /** Gives up the client's own id, or else the {@code KV.*} form, if the node has refused only that. */
        private boolean fallsBack(KvorumException failure) {
            boolean isTooOld = failure.code() == ErrorCode.NODES_TOO_OLD;
            boolean lacksRoom =
                    failure.code() == ErrorCode.OVERLOADED && failure.detail().contains("receipts");
            if (ticket != null && !inDoubt && (isTooOld || lacksRoom)) {
                once = Once.NONE;
                releaseTicket();
                return true;
            }
            if (isTooOld && !inDoubt && !metOlderNode) {
                metOlderNode = true;
                return true;
            }
            return false;
        }

        private long retryMs(KvorumException failure) {
            boolean hasNowhereToGo = command.target() instanceof Target.Only && failure.retryAfterMs() == 0;
            if (hasNowhereToGo || (inDoubt && !hasId())) {
                return Retries.NEVER;
            }
            long nowMs = clockMs.getAsLong();
            return hasId()
                    ? retries.dueWithIdMs(failure, nowMs, deadlineMs)
                    : retries.dueMs(failure, nowMs, deadlineMs);
        }

        private void becomeDoubtful(Attempt attempt) {
            inDoubt = true;
            deadlineMs = Math.min(deadlineMs, attempt.begunMs + MAX_REPEAT_MS);
        }

        private void expire() {
            if (awaited != null && (awaited.sent || lastFailure == null)) {
                giveUp(ErrorCode.TIMEOUT, awaited.node + " has not answered before the deadline");
            } else if (ticket != null && !ticket.isAdmitted()) {
                giveUp(ErrorCode.TIMEOUT, "earlier writes of this key were still unanswered at the deadline");
            } else {
                fail(lastFailure == null ? router.whyNoNode() : lastFailure);
            }
        }

        private void giveUp(ErrorCode code, String detail) {
            inDoubt |= command.writes() && awaited != null && awaited.sent;
            fail(KvorumException.notApplied(code, detail));
        }

        /**
         * The refusal of a retry says nothing about the earlier attempt. A failed condition does, since the home has
         * looked for the receipt first. Only a leader bucket also keeps that attempt from succeeding later.
         */
        private void fail(KvorumException failure) {
            boolean isUnknown = inDoubt && failure.code() != ErrorCode.PRECONDITION_FAILED;
            Outcome outcome = isUnknown ? Outcome.UNKNOWN : Outcome.NOT_APPLIED;
            end(new Reply.Failed(
                    new KvorumException(failure.code(), outcome, failure.detail(), failure.retryAfterMs())));
        }

        private void end(Reply reply) {
            if (index == OVER) {
                return;
            }
            Call last = open.get(open.size() - 1);
            last.index = index;
            open.set(index, last);
            open.remove(open.size() - 1);
            index = OVER;
            awaited = null;
            releaseTicket();
            receiver.accept(reply);
        }

        private void releaseTicket() {
            if (ticket != null) {
                ticket.release();
                ticket = null;
            }
        }
    }
}
