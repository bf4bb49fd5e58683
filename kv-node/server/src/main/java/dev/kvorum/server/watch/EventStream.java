package dev.kvorum.server.watch;

import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.node.watch.Watch;
import dev.kvorum.core.node.watch.WatchConfig;
import dev.kvorum.core.node.watch.WatchCursor;
import dev.kvorum.core.node.watch.WatchEffect;
import dev.kvorum.core.node.watch.WatchInput;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.memory.Holding;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.web.Answers;
import dev.kvorum.server.web.Guard;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayDeque;
import java.util.Objects;

/** Runs one {@link Watch} on its client's event loop, and writes its events to the response. */
final class EventStream {
    /** What a watch is charged for each shard: its bookmark, and a poll in flight. */
    private static final int SHARD_BYTES = 512;

    /** The socket needs direct memory for what it gets at a time. */
    private static final int PIECE_BYTES = 256 << 10;

    private static final Problem REVOKED =
            Problem.of(403, "forbidden", "the credentials or permissions of this watch are no longer valid");

    private final Watches all;
    private final int dismissals;
    private final HttpServerRequest request;
    private final Watches.Wish wish;
    private final Watch machine;
    private final Holding memory;
    private final Guard guard;
    private final Context loop = Objects.requireNonNull(Vertx.currentContext());

    /** The unsent pieces of long texts. The socket has the first. */
    private final ArrayDeque<Buffer> pieces = new ArrayDeque<>(0);

    private long unsentBytes;
    private long piecesBytes;
    private boolean isOver;

    EventStream(Watches all, HttpServerRequest request, Watches.Wish wish) {
        this.all = all;
        this.dismissals = all.dismissals();
        this.request = request;
        this.wish = wish;
        this.machine = new Watch(wish.selection(), wish.cursor(), WatchConfig.STANDARD);
        this.memory = new Holding(all.config.budget().clients());
        this.guard = new Guard(request);
    }

    /** The last header keeps nginx from holding events back. */
    static HttpServerResponse withHeaders(HttpServerResponse response) {
        return response.putHeader("Content-Type", Events.CONTENT_TYPE)
                .putHeader("Cache-Control", "no-store")
                .putHeader("X-Accel-Buffering", "no");
    }

    void begin() {
        if (all.config.budget().isTight() || !memory.tryResize(sizeBytes())) {
            throw Watches.overloaded("this node has no memory for another watch");
        }
        all.onBegun();
        awaitTick();
        withHeaders(request.response()).setChunked(true);
        step(new WatchInput.Tick(ring().shards()));
    }

    /** Only a tick gives the watch's place back, however it has ended. */
    private void awaitTick() {
        loop.owner().setTimer(Watch.TICK_MS, due -> {
            if (isOpen()) {
                awaitTick();
                guard.run(this::onTick);
            } else {
                memory.release();
                all.onEnded();
            }
        });
    }

    private void onTick() {
        Failed refusal = all.refusalSince(dismissals);
        if (refusal == null) {
            charge();
            step(new WatchInput.Tick(ring().shards()));
        } else {
            fail(Problem.of(refusal));
        }
    }

    private void step(WatchInput input) {
        Failed deletion = Objects.requireNonNull(all.node.founded())
                .deletion(Key.baseOf(wish.selection().bucket()));
        if (isOpen() && deletion != null) {
            fail(Problem.of(deletion));
        }
        if (isOpen() && !wish.isAllowed().getAsBoolean()) {
            fail(REVOKED);
        }
        if (isOpen()) {
            Events events = new Events();
            machine.step(Clock.nowMs(), input, effect -> perform(effect, events));
            write(events.text());
        }
    }

    private void perform(WatchEffect effect, Events events) {
        switch (effect) {
            case WatchEffect.Ask ask ->
                all.node
                        .leaders()
                        .ask(
                                ask.poll(),
                                answer -> loop.runOnContext(guard.handler(here -> onAnswer(ask.id(), answer))));
            case WatchEffect.Changed(var objects) ->
                objects.forEach(each -> events.change(each, wish.values(), all.node.clusterMs()));
            case WatchEffect.Progress(WatchCursor cursor) ->
                events.progress(cursor.text(ring().clusterId(), wish.selection()));
            case WatchEffect.Reset() -> events.reset();
            case WatchEffect.Heartbeat() -> events.heartbeat();
            case WatchEffect.Fail(Failed failed) -> fail(Problem.of(failed));
        }
    }

    /** Without memory for the text of large values, the watch asks again, as if the leader had not answered. */
    private void onAnswer(long id, WatchMessage.Answer answer) {
        long bytes = answer instanceof WatchMessage.Changes changes ? StoredObject.sizeBytes(changes.objects()) : 0;
        boolean fits = bytes <= PIECE_BYTES || (isOpen() && memory.tryResize(memory.bytes() + 3 * bytes));
        step(new WatchInput.Answered(id, fits ? answer : WatchMessage.Unanswered.UNAVAILABLE));
        if (bytes > PIECE_BYTES) {
            charge();
        }
    }

    /** A text stays in memory until its last piece has left. */
    private void charge() {
        memory.resize(isOpen() ? sizeBytes() + piecesBytes : 0);
    }

    private void write(Buffer text) {
        int bytes = text.length();
        if (bytes == 0 || !isOpen()) {
            return;
        }
        if (pieces.isEmpty() && bytes <= PIECE_BYTES) {
            Future<Void> sent = Answers.part(request, text);
            addUnsent(bytes);
            sent.onSuccess(guard.handler(taken -> addUnsent(-bytes))).onFailure(broken -> isOver = true);
            return;
        }
        boolean isFirst = pieces.isEmpty();
        for (int at = 0; at < bytes; at += PIECE_BYTES) {
            pieces.add(text.slice(at, Math.min(bytes, at + PIECE_BYTES)));
        }
        piecesBytes += bytes;
        charge();
        if (isFirst) {
            writePiece();
        }
        addUnsent(bytes);
    }

    private void writePiece() {
        Answers.part(request, pieces.element())
                .onSuccess(taken -> loop.runOnContext(guard.handler(here -> onPieceSent())))
                .onFailure(broken -> isOver = true);
    }

    private void onPieceSent() {
        pieces.remove();
        if (pieces.isEmpty()) {
            long bytes = piecesBytes;
            piecesBytes = 0;
            charge();
            addUnsent(-bytes);
        } else if (isOpen()) {
            writePiece();
        }
    }

    private void addUnsent(long bytes) {
        unsentBytes += bytes;
        step(new WatchInput.Unsent(unsentBytes));
    }

    private void fail(Problem problem) {
        isOver = true;
        if (!pieces.isEmpty()) {
            // An error cannot follow half an event. The client resumes at its last cursor.
            request.response().reset();
            return;
        }
        Events last = new Events();
        last.error(problem);
        request.response().end(last.text());
    }

    private boolean isOpen() {
        return !isOver && !request.response().closed();
    }

    private long sizeBytes() {
        return Budget.CONNECTION_BYTES + (long) SHARD_BYTES * Watch.shardsOf(wish.selection(), ring().shards());
    }

    private Ring ring() {
        return Objects.requireNonNull(all.node.founded()).ring();
    }
}
