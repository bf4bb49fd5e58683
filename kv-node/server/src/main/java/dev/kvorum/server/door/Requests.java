package dev.kvorum.server.door;

import dev.kvorum.core.node.connection.Connection;
import dev.kvorum.core.request.ClientRequest;

/**
 * Carries out the reads and writes of keys that the HTTP and RESP doors of one event loop have parsed. Used by that
 * loop's thread only.
 */
public interface Requests {

    /**
     * Carries out one request and answers it exactly once, on the loop's thread: within this call if the answer is
     * known at once, else later. Never blocks, and throws nothing that a client can cause. A request that cannot be
     * carried out now, because the node is starting or overloaded, is answered with a failure. So is one that takes
     * longer than its {@code timeoutMs}.
     */
    void submit(ClientRequest request, ReplySink sink);

    /** The same for one connection, whose writes' streamed replies stay readable for as long as it owes them. */
    default Requests ofConnection(Connection connection) {
        return this;
    }
}
