package dev.kvorum.core.request;

import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;

/** Builds requests without a context, which ask for fsync and time out after two seconds. */
public final class SampleRequests {

    private SampleRequests() {}

    public static ClientRequest of(Key key, Operation operation, int read, int write) {
        return new ClientRequest(key, operation, new Levels(read, write, Durability.FSYNC, 1), null, 0, 2_000);
    }
}
