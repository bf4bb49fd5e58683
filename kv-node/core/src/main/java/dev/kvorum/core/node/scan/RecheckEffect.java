package dev.kvorum.core.node.scan;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.ring.Key;
import java.util.Set;

/** What a {@link Recheck} asks its shell to do. It ends with one {@link Done} or one {@link Fail}. */
public sealed interface RecheckEffect {

    /** Carry out this read as a client's, and answer with {@link RecheckInput.Answered}. */
    record Read(ClientRequest request) implements RecheckEffect {}

    /** Answer the client with the page, but without these keys. */
    record Done(Set<Key> dropped) implements RecheckEffect {}

    /** Answer the client with this failure instead of the page. */
    record Fail(ClientReply.Failed failed) implements RecheckEffect {}
}
