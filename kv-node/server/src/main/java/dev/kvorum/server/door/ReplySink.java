package dev.kvorum.server.door;

import dev.kvorum.core.request.ClientReply;

/** Receives the answer to one request, on the thread of the event loop that submitted it. */
@FunctionalInterface
public interface ReplySink {

    /**
     * Called once, often inside a machine's step. If the client's connection is gone, the answer is dropped. A door
     * that cannot write the answer closes the connection; an exception that it lets out is only logged.
     */
    void reply(ClientReply reply);
}
