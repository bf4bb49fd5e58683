package dev.kvorum.client.route;

import dev.kvorum.client.wire.Request;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What an application asks for. Each attempt makes from it the request that its node understands.
 *
 * @param forOlderNodes the same request for a node without the {@code KV.*} commands; null if there is no such form
 */
public record Command(
        Target target, Request request, @Nullable Supplier<Request> forOlderNodes, Once once) {

    /** A request that nodes of every release understand. */
    public static Command of(Target target, Request request) {
        return new Command(target, request, () -> request, Once.NONE);
    }

    boolean writes() {
        return request.purpose() == Request.Purpose.WRITE;
    }
}
