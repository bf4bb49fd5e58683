package dev.kvorum.client;

import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.route.Subscription;
import dev.kvorum.client.wire.Event;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import java.util.Optional;

/** A running {@link Bucket#watch}. It survives node failures. Any thread may use it. */
public final class Watch implements AutoCloseable {

    private final Subscription subscription;

    Watch(Subscription subscription) {
        this.subscription = subscription;
    }

    /**
     * Succeeds when the watch or its client is closed. Fails if the watch cannot begin within the timeout, if the
     * cluster refuses it permanently, or with what the listener has thrown.
     */
    public Future<Void> ended() {
        return subscription.ended();
    }

    @Override
    public void close() {
        subscription.close();
    }

    /** Empty for a kind of event that a later release has added. */
    static Optional<WatchEvent> decode(Event event) {
        try {
            return switch (event.name()) {
                case "put", "delete" -> Optional.of(new WatchEvent.Changed(KeyState.of(new JsonObject(event.data()))));
                case "reset" -> Optional.of(new WatchEvent.Reset());
                case "progress" -> Optional.of(new WatchEvent.Progress(Objects.requireNonNull(event.id())));
                default -> Optional.empty();
            };
        } catch (RuntimeException malformed) {
            throw KvorumException.notApplied(ErrorCode.UNEXPECTED, "unreadable event: " + malformed);
        }
    }
}
