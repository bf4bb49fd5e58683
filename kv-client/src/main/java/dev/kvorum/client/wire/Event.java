package dev.kvorum.client.wire;

import dev.kvorum.client.error.KvorumException;
import io.vertx.core.buffer.Buffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One server-sent event.
 *
 * @param id where a new stream would go on after this event; empty for the beginning, null if that has not changed
 */
public record Event(String name, @Nullable String id, String data) {

    /** The failure that ends the stream, if this event reports one. */
    public Optional<KvorumException> failure() {
        return name.equals("error") ? Optional.of(Failures.ofProblem(200, Buffer.buffer(data))) : Optional.empty();
    }
}
