package dev.kvorum.core.feed;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.Optional;
import java.util.function.Consumer;

/** A read that the leader makes for a watch. Like a client's, it deletes a value that has expired. */
final class OwnRead implements Leading.Call {
    private static final int TIMEOUT_MS = 2_000;

    private final LaneState here;
    private final ClientRequest request;
    private final long endMs;
    private final Consumer<Optional<KvObject>> done;
    private boolean answered;

    /** @param done gets the key's object, or nothing if the read fails. May stay uncalled after the timeout */
    OwnRead(LaneState here, Key key, Consumer<Optional<KvObject>> done) {
        int majority = here.ring().factor() / 2 + 1;
        var levels = new Levels(majority, majority, Durability.FSYNC, 1);
        this.here = here;
        this.request = new ClientRequest(key, new Operation.Read(), levels, null, 0, TIMEOUT_MS);
        this.endMs = here.nowMs() + TIMEOUT_MS;
        this.done = done;
    }

    @Override
    public ClientRequest request() {
        return request;
    }

    @Override
    public boolean isAnswered() {
        return answered || here.nowMs() >= endMs;
    }

    @Override
    public void onJournaled() {
        // No client needs to know whether the deletion of an expired value has taken effect.
    }

    @Override
    public void answer(ClientReply reply) {
        end(reply instanceof ClientReply.Value value ? Optional.of(value.object()) : Optional.empty());
    }

    @Override
    public void routeAnew() {
        end(Optional.empty());
    }

    private void end(Optional<KvObject> object) {
        if (!answered) {
            answered = true;
            done.accept(object);
        }
    }
}
