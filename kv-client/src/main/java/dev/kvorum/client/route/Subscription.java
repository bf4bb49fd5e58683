package dev.kvorum.client.route;

import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.wire.Event;
import dev.kvorum.client.wire.EventStream;
import dev.kvorum.client.wire.Reply;
import dev.kvorum.client.wire.Request;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.internal.ContextInternal;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a stream of events open. When it ends, another one is opened from the last cursor, on any node that serves. The
 * public methods are for any thread, and the others for the client's event loop.
 */
public final class Subscription {

    private static final int REOPEN_MS = 200;
    private static final Set<ErrorCode> TEMPORARY =
            Set.of(ErrorCode.UNREACHABLE, ErrorCode.CONNECTION_LOST, ErrorCode.TIMEOUT);

    private final Context loop;
    private final Context caller;
    private final Source source;
    private final Consumer<Event> listener;
    private final Promise<Void> ended;
    private volatile String cursor;
    private @Nullable EventStream stream;
    private long waitMs;
    private boolean hasBegun;

    /**
     * Where the events come from.
     *
     * @param cursor where they begin; empty for the beginning
     * @param timeoutMs how long the opening of a stream may take
     */
    public record Source(String uri, String cursor, long timeoutMs) {}

    Subscription(Context loop, ContextInternal caller, Source source, Consumer<Event> listener) {
        this.loop = loop;
        this.caller = caller;
        this.source = source;
        this.listener = listener;
        this.ended = caller.promise();
        this.cursor = source.cursor();
    }

    public Future<Void> ended() {
        return ended.future();
    }

    public void close() {
        ended.tryComplete();
    }

    void fail(Throwable cause) {
        ended.tryFail(cause);
    }

    /** Opens or closes the stream if that is due. Returns whether nothing is left to do. */
    boolean tick(int tickMs, long nowMs, Calls calls) {
        if (ended().isComplete()) {
            closeStream();
            return true;
        }
        waitMs -= tickMs;
        if (waitMs <= 0) {
            waitMs = Long.MAX_VALUE;
            calls.begin(opening(), nowMs + source.timeoutMs(), this::onOpened);
        }
        return false;
    }

    /** Any node will do, and a random one spreads the watches of all clients. */
    private Command opening() {
        Map<String, String> headers = cursor.isEmpty() ? Map.of() : Map.of("last-event-id", cursor);
        Request request = new Request.Http(Request.Purpose.WATCH, HttpMethod.GET, source.uri(), headers, new byte[0]);
        return new Command(
                new Target.HomeOf(ThreadLocalRandom.current().nextInt(Slots.COUNT)), request, null, Once.NONE);
    }

    private void onOpened(Reply reply) {
        if (reply instanceof Reply.Events opened) {
            hasBegun = true;
            stream = opened.stream();
            pull(opened.stream());
        } else if (!(reply instanceof Reply.Failed failed)) {
            fail(KvorumException.notApplied(ErrorCode.UNEXPECTED, "the answer is not an event stream"));
        } else if (hasBegun && isTemporary(failed.failure())) {
            waitMs = Math.max(REOPEN_MS, failed.failure().retryAfterMs());
        } else {
            fail(failed.failure());
        }
    }

    private void pull(EventStream from) {
        if (ended().isComplete()) {
            closeStream();
            return;
        }
        from.next(events -> {
            if (events.isEmpty()) {
                waitMs = REOPEN_MS;
            } else {
                caller.runOnContext(there -> {
                    events.forEach(this::deliver);
                    loop.runOnContext(back -> pull(from));
                });
            }
        });
    }

    /** After an error the node ends the stream. A refused login is tried again, as its password may be new. */
    private void deliver(Event event) {
        event.failure()
                .filter(failure -> !isTemporary(failure) && !failure.code().shutsOut())
                .ifPresent(this::fail);
        try {
            if (!ended().isComplete()) {
                listener.accept(event);
            }
            String id = event.id();
            if (id != null) {
                cursor = id;
            }
        } catch (RuntimeException | Error thrown) {
            fail(thrown);
        }
    }

    private void closeStream() {
        if (stream != null) {
            stream.close();
        }
    }

    private static boolean isTemporary(KvorumException failure) {
        return failure.retryAfterMs() > 0 || TEMPORARY.contains(failure.code());
    }
}
