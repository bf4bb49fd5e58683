package dev.kvorum.server.resp.connection;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.server.resp.wire.Reply;

/** Turns an answer of the store, other than a failure, into a RESP reply. */
public interface Shape {

    Reply of(ClientReply answer);

    /** Whether the reply holds a value, for which room in the client's output is reserved. */
    default boolean showsValue() {
        return false;
    }
}
