package dev.kvorum.server.web;

import dev.kvorum.core.request.Presence;
import dev.kvorum.server.door.DoorBugs;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.net.Presences;
import dev.kvorum.server.thread.TurnBudget;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.util.Objects;

/**
 * Runs the work for one request, and closes the request's connection if that work throws. Without it the client would
 * wait for ever, and the exception would reach whoever has supplied the result, which may be a machine in its step.
 */
public record Guard(HttpServerRequest request) {

    public void run(Runnable work) {
        try {
            work.run();
        } catch (Throwable bug) {
            fail(bug);
        }
    }

    /** Runs the work in a later turn of the event loop. */
    void later(Runnable work) {
        TurnBudget.current()
                .later(TurnBudget.Part.CONNECTIONS, "HTTP " + request.method(), request.connection(), () -> run(work));
    }

    /** What the request's writes must carry. An HTTP/2 client that gives up resets only its stream. */
    public Presence presence() {
        WebPeer peer = WebPeers.serving(request);
        if (peer == null) {
            return Presences.ofClosed(Presences.stallsOf(Objects.requireNonNull(Vertx.currentContext())));
        }
        return request.version() == HttpVersion.HTTP_2
                ? peer.presence().ofStream(request.response()::closed)
                : peer.presence();
    }

    /** Closes the connection because of an exception that no answer stands for. */
    public void fail(Throwable bug) {
        DoorBugs.log("the HTTP client " + request.remoteAddress(), bug);
        request.connection().close();
    }

    /** Guards the code that answers the request with the result of a future. */
    public <T> Handler<T> handler(Handler<T> answer) {
        return result -> run(() -> answer.handle(result));
    }

    /** Guards the code that answers the request with the result of a read or write. */
    public ReplySink sink(ReplySink answer) {
        return reply -> run(() -> answer.reply(reply));
    }
}
