package dev.kvorum.sim.check;

import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Key;

/**
 * One request as a client sent it. If the client retries, that is another attempt with another value.
 *
 * @param number unique in the run; the value of a put is made from it
 * @param startedUs virtual time at which the client sent the request
 */
public record Attempt(long number, ClientRequest request, long startedUs) {

    public Key key() {
        return request.key();
    }

    /**
     * Whether the outcome of this write depends on the key's present value at the home. That is true of most writes. It
     * is false only for an unconditional write that has a context, and neither keeps the old expiry nor only changes
     * the expiry.
     */
    boolean goesByState() {
        boolean keepsExpiry = request.operation() instanceof Operation.Put put && put.expiry() instanceof Expiry.Keep;
        boolean changesExpiry = request.operation() instanceof Operation.Expire;
        return request.context() == null || !isUnconditional() || keepsExpiry || changesExpiry;
    }

    boolean isUnconditional() {
        return request.operation() instanceof Operation.Write write && write.condition() instanceof Condition.None;
    }

    @Override
    public String toString() {
        String what = request.operation().getClass().getSimpleName();
        return what + " #" + number + " of " + key() + " " + request.levels();
    }
}
