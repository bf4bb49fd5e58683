package dev.kvorum.core.node.connection;

import dev.kvorum.core.ring.Key;
import org.jspecify.annotations.Nullable;

/**
 * Holds a request back that is free to go, while its connection reads the commands that have arrived with it. They can
 * then {@linkplain JoinedRequest share} its round trip.
 */
final class HeldRequest {
    private @Nullable Key line;
    private @Nullable Runnable begin;

    /** Holds the request that has queued for this {@linkplain KeyOrder#lineOf line}. */
    void hold(Key first, Runnable start) {
        end();
        line = first;
        begin = start;
    }

    /** Lets the held request go first, unless the next one will queue behind it anyway. */
    void before(Key next, ConnectionOrder.@Nullable Place place) {
        if (begin != null
                && place != ConnectionOrder.Place.FIXED
                && !KeyOrder.lineOf(next).equals(line)) {
            end();
        }
    }

    void end() {
        Runnable start = begin;
        if (start != null) {
            begin = null;
            line = null;
            start.run();
        }
    }
}
