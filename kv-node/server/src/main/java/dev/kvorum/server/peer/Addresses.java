package dev.kvorum.server.peer;

import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.Workers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * Resolves the host names of other nodes. A result is used for 2 s; then the name is resolved again, because a pod that
 * is restarted keeps its name and gets another address. Used on one event loop; a worker thread does the look-up,
 * because it blocks.
 */
public final class Addresses {

    private static final int FRESH_MS = 2_000;

    private record Known(Future<String> address, long atMs) {}

    private final Vertx vertx;
    private final Map<String, Known> known = new HashMap<>();

    public Addresses(Vertx vertx) {
        this.vertx = vertx;
    }

    /** The host's IP address as text. The future fails if the name does not resolve. */
    public Future<String> resolve(String host) {
        Known entry = known.get(host);
        if (entry != null && Clock.nowMs() - entry.atMs() < FRESH_MS) {
            return entry.address();
        }
        Future<String> looked =
                Workers.call(vertx, () -> InetAddress.getByName(host).getHostAddress());
        known.put(host, new Known(looked, Clock.nowMs()));
        return looked;
    }
}
