package dev.kvorum.server.door;

import dev.kvorum.core.overload.Caller;
import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.overload.GateConfig;
import dev.kvorum.core.request.ClientRequest;

/**
 * Passes on the client requests of one event loop that the {@link Gate} admits, and sheds the others. Each request
 * counts as one waiting client. The RESP door asks the gate directly instead, because it admits a multi-key command as
 * a whole.
 *
 * @param admitted carries out the admitted requests
 */
public record GatedRequests(Gate gate, Requests admitted) implements Requests {

    public GatedRequests(GateConfig config, Requests admitted) {
        this(new Gate(config, nowMs()), admitted);
    }

    /** Monotonic time for the gate, in milliseconds. */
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
