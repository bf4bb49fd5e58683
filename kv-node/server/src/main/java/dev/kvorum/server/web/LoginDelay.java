package dev.kvorum.server.web;

import io.netty.channel.Channel;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Holds one connection still after a failed login. On HTTP/2 further requests may have been read already. They wait
 * here unjudged, or a client could try a hundred passwords in the time of one. Runs on the connection's loop.
 */
final class LoginDelay {

    /** More than a connection may have open. Only a client that cancels its streams gets here. */
    private static final int MAX_WAITING = 256;

    private final Channel channel;
    private final Queue<HttpServerRequest> waiting = new ArrayDeque<>(0);
    private boolean isOn;

    LoginDelay(Channel channel) {
        this.channel = channel;
    }

    boolean isOn() {
        return isOn;
    }

    void begin() {
        isOn = true;
        channel.config().setAutoRead(false);
    }

    void add(HttpServerRequest request) {
        if (waiting.size() < MAX_WAITING) {
            waiting.add(request.pause());
        } else {
            var _ = channel.close();
        }
    }

    /** Serves the waiting requests and reads on, unless one of them begins the next delay. */
    void end(Consumer<HttpServerRequest> serve) {
        isOn = false;
        while (!isOn && !waiting.isEmpty() && channel.isOpen()) {
            HttpServerRequest request = waiting.remove();
            if (!request.response().closed()) {
                serve.accept(request);
            }
            request.resume();
        }
        if (!isOn && channel.isOpen()) {
            channel.config().setAutoRead(true);
            channel.read();
        }
    }
}
