package dev.kvorum.server.door;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Operation;
import dev.kvorum.server.memory.Budget;

/** Receives the answer to one request, on the thread of the event loop that submitted it. */
@FunctionalInterface
public interface ReplySink {

    /**
     * Called once, often inside a machine's step. If the client's connection is gone, the answer is dropped. A door
     * that cannot write the answer closes the connection; an exception that it lets out is only logged.
     */
    void reply(ClientReply reply);

    /** This sink for an operation whose value, if it is large, stays charged until the reply. */
    default ReplySink charging(Budget budget, Operation operation) {
        long bytes = operation.sizeBytes();
        if (bytes <= Budget.LARGE_VALUE_BYTES) {
            return this;
        }
        Runnable release = budget.keep(bytes);
        return reply -> {
            release.run();
            reply(reply);
        };
    }
}
