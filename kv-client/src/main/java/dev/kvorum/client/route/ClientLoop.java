package dev.kvorum.client.route;

import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.error.Outcome;
import dev.kvorum.client.wire.Access;
import dev.kvorum.client.wire.Address;
import dev.kvorum.client.wire.Event;
import dev.kvorum.client.wire.Links;
import dev.kvorum.client.wire.Reply;
import dev.kvorum.client.wire.Request;
import io.vertx.core.Closeable;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Passes requests from any thread to the client's event loop, and their results back to the caller's Vert.x context. A
 * request is counted before it is passed on, so that the limit on unfinished requests also bounds the loop's task
 * queue.
 */
public final class ClientLoop {

    private static final int TICK_MS = 20;

    private final ContextInternal context;
    private final Links links;
    private final Calls calls;
    private final int openMost;
    private final Supplier<Access> access;
    private final AtomicInteger open = new AtomicInteger();
    private final Queue<Subscription> subscriptions = new ConcurrentLinkedQueue<>();
    private final Promise<Void> ended = Promise.promise();
    private final Closeable closeHook = this::onOwnerClosed;
    private volatile boolean closing;
    private boolean stopped;

    /** A client without TLS and credentials. */
    public ClientLoop(Vertx vertx, List<Address> seeds, int openMost, Function<Context, Links> linksOn) {
        this(vertx, seeds, openMost, linksOn, () -> Access.OPEN);
    }

    /**
     * Uses the caller's event loop if there is one, so that its requests need not change threads.
     *
     * @param access is asked before each request and tick, and must not block
     */
    @SuppressWarnings("deprecation") // applications may use Vert.x 5.0, which lacks the successor of addCloseHook
    public ClientLoop(
            Vertx vertx, List<Address> seeds, int openMost, Function<Context, Links> linksOn, Supplier<Access> access) {
        ContextInternal caller = ((ContextInternal) vertx.getOrCreateContext()).unwrap();
        this.context = caller.isEventLoopContext() ? caller : caller.owner().createEventLoopContext();
        this.links = linksOn.apply(context);
        this.calls = new Calls(links, seeds, ClientLoop::nowMs);
        this.openMost = openMost;
        this.access = access;
        caller.addCloseHook(closeHook);
        ended.future().onComplete(over -> caller.removeCloseHook(closeHook));
        context.runOnContext(first -> tick());
    }

    /** Sends a request. If it succeeds, {@code decoder} makes the result from the reply. */
    public <T> Future<T> call(Target target, Request request, long timeoutMs, Function<Reply, T> decoder) {
        return call(Command.of(target, request), timeoutMs, decoder);
    }

    public <T> Future<T> call(Command command, long timeoutMs, Function<Reply, T> decoder) {
        // Count this request first. Otherwise a concurrent shutdown could see none open, and stop before it runs.
        if (open.incrementAndGet() > openMost || closing) {
            return refuse();
        }
        ContextInternal caller = ContextInternal.current();
        Promise<T> result = (caller == null ? context : caller).promise();
        Consumer<Reply> receiver = reply -> complete(result, command, reply, decoder);
        long deadlineMs = nowMs() + timeoutMs;
        try {
            if (context.inThread()) {
                begin(command, deadlineMs, receiver);
            } else {
                context.runOnContext(onLoop -> begin(command, deadlineMs, receiver));
            }
        } catch (RejectedExecutionException vertxIsClosed) {
            closing = true;
            return refuse();
        }
        return result.future();
    }

    /** Passes events to the listener, on the caller's context, until the subscription or the client is closed. */
    public Subscription subscribe(Subscription.Source source, Consumer<Event> listener) {
        ContextInternal caller = ContextInternal.current();
        Subscription subscription = new Subscription(context, caller == null ? context : caller, source, listener);
        // Add it first. Otherwise a concurrent shutdown could miss it, and it would never end.
        subscriptions.add(subscription);
        if (closing) {
            subscriptions.remove(subscription);
            subscription.fail(KvorumException.notApplied(ErrorCode.CLOSED, "the client was closed"));
        }
        return subscription;
    }

    /** Runs a task that may block on a worker thread, again and again with this pause, until the client closes. */
    public void repeat(long pauseMs, Runnable task) {
        if (!closing) {
            context.setTimer(pauseMs, due -> {
                if (!closing) {
                    context.executeBlocking(Executors.callable(task), false).onComplete(done -> repeat(pauseMs, task));
                }
            });
        }
    }

    /** Refuses new requests, and closes the connections once the requests in flight have ended. */
    public Future<Void> shutdown() {
        closing = true;
        ContextInternal caller = ContextInternal.current();
        Promise<Void> result = caller == null ? Promise.promise() : caller.promise();
        ended.future().onComplete(over -> result.complete());
        return result.future();
    }

    /** Like {@link #shutdown}, but waits for the end unless the caller is an event loop. */
    public void close() {
        closing = true;
        if (!Context.isOnEventLoopThread()) {
            // Wait on a JDK future, because Vert.x's Future.await() throws when called on a worker thread.
            ended.future().toCompletionStage().toCompletableFuture().join();
        }
    }

    private void begin(Command command, long deadlineMs, Consumer<Reply> receiver) {
        followAccess();
        calls.begin(command, deadlineMs, receiver);
    }

    private void followAccess() {
        if (!stopped && links.use(access.get())) {
            calls.onAccessChanged();
        }
    }

    private <T> Future<T> refuse() {
        open.decrementAndGet();
        String full = openMost + " requests are open; wait for some, or raise openRequests";
        return Future.failedFuture(
                closing
                        ? KvorumException.notApplied(ErrorCode.CLOSED, "the client was closed")
                        : KvorumException.notApplied(ErrorCode.QUEUE_FULL, full));
    }

    private <T> void complete(Promise<T> result, Command command, Reply reply, Function<Reply, T> decoder) {
        open.decrementAndGet();
        if (reply instanceof Reply.Failed failed) {
            result.fail(failed.failure());
            return;
        }
        try {
            result.complete(decoder.apply(reply));
        } catch (RuntimeException malformed) {
            Outcome outcome = command.writes() ? Outcome.UNKNOWN : Outcome.NOT_APPLIED;
            result.tryFail(new KvorumException(ErrorCode.UNEXPECTED, outcome, "unreadable answer: " + malformed, 0));
        }
    }

    private void tick() {
        if (closing && open.get() == 0) {
            stop();
        } else if (!stopped) {
            context.setTimer(TICK_MS, next -> tick());
            followAccess();
            links.tick(TICK_MS);
            calls.tick();
            subscriptions.removeIf(subscription -> subscription.tick(TICK_MS, nowMs(), calls));
        }
    }

    /**
     * Fails the unfinished requests when the verticle or Vert.x instance that created the client closes. Vert.x cancels
     * the client's timer then, so the requests would never time out.
     */
    private void onOwnerClosed(Completable<Void> done) {
        closing = true;
        context.runOnContext(onLoop -> stop());
        ended.future().onComplete(over -> done.succeed());
    }

    private void stop() {
        if (!stopped) {
            stopped = true;
            subscriptions.forEach(Subscription::close);
            calls.close();
            // Limit the wait: a socket closes only after its last bytes have left, which a frozen node prevents.
            links.close().timeout(1, TimeUnit.SECONDS).onComplete(closed -> ended.complete());
        }
    }

    private static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }
}
