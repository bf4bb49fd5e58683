package dev.kvorum.core.node.connection;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import java.util.function.Consumer;

/** Carries out the requests of a connection. */
@FunctionalInterface
public interface Store {
    /** Answers exactly once, on the connection's thread, and perhaps within this call. */
    void submit(ClientRequest request, Consumer<ClientReply> sink);
}
