package dev.kvorum.core.request;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Version;
import org.jspecify.annotations.Nullable;

/**
 * One operation on one key, as a client asked for it.
 *
 * @param context the version that the client has seen of this key; null when it sent none
 * @param contextHlc the highest timestamp that the client has seen with that context, 0 without one
 * @param timeoutMs how many milliseconds are left from now until the client gives up
 */
public record ClientRequest(
        Key key,
        Operation operation,
        Levels levels,
        @Nullable Version context,
        long contextHlc,
        int timeoutMs) {

    /** A copy of this request with {@code leftMs} as its remaining timeout. */
    public ClientRequest withTimeoutMs(int leftMs) {
        return new ClientRequest(key, operation, levels, context, contextHlc, leftMs);
    }
}
