package dev.kvorum.client.wire;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The events of one connection. They are read only on demand, so that a slow application slows the node's sending and
 * fills no memory here. Used by the client's event loop.
 */
public final class EventStream {

    private final Link link;
    private final HttpClientResponse response;
    private final EventReader reader = new EventReader();
    private @Nullable Consumer<List<Event>> receiver;

    EventStream(Link link, HttpClientResponse response) {
        this.link = link;
        this.response = response;
        response.pause().handler(this::onBytes).exceptionHandler(link::onBroken).endHandler(end -> close());
    }

    /** Calls the receiver once: with the next events, or with none if the stream has ended, broken or fallen silent. */
    public void next(Consumer<List<Event>> receiver) {
        this.receiver = receiver;
        if (link.isClosed()) {
            onDisconnected();
        } else {
            link.onHeard();
            response.fetch(1);
        }
    }

    public void close() {
        link.close("the stream has ended");
    }

    boolean isAwaited() {
        return receiver != null;
    }

    void onDisconnected() {
        hand(List.of());
    }

    private void onBytes(Buffer piece) {
        link.onHeard();
        try {
            List<Event> events = reader.read(piece.getBytes());
            if (events.isEmpty()) {
                response.fetch(1);
            } else {
                hand(events);
            }
        } catch (IllegalArgumentException malformed) {
            link.onBroken(malformed);
        }
    }

    private void hand(List<Event> events) {
        Consumer<List<Event>> waiting = receiver;
        receiver = null;
        if (waiting != null) {
            waiting.accept(events);
        }
    }
}
