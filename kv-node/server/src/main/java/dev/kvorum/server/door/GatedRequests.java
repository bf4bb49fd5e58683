package dev.kvorum.server.door;

import dev.kvorum.core.overload.Caller;
import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.overload.GateConfig;
import dev.kvorum.core.request.ClientRequest;

/**
 * Passes on the requests that the gate of an event loop admits, and refuses the others. Each request counts as one
 * client. The RESP API asks the gate itself, because it admits a command on several keys as a whole.
 *
 * @param admitted takes the requests that have passed the gate
 */
public record GatedRequests(Gate gate, Requests admitted) implements Requests {

    public GatedRequests(GateConfig config, Requests admitted) {
        this(new Gate(config, nowMs()), admitted);
    }

    /** The time on the gate's clock, which is {@link System#nanoTime} in milliseconds. */
    public static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }

    @Override
    public void submit(ClientRequest request, ReplySink sink) {
        Caller caller = new Caller(gate);
        if (!caller.admit(nowMs())) {
            sink.reply(Gate.REFUSAL);
            return;
        }
        int bytes = Gate.bytesOf(request.key().bytes(), request.operation());
        caller.begin(bytes);
        admitted.submit(request, reply -> {
            caller.answered(nowMs(), bytes, reply);
            sink.reply(reply);
        });
    }
}
