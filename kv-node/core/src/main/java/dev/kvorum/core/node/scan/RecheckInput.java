package dev.kvorum.core.node.scan;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.ring.Key;

/** What happens to a {@link Recheck}. */
public sealed interface RecheckInput {

    /** The first input. */
    record Begin() implements RecheckInput {}

    record Answered(Key key, ClientReply reply) implements RecheckInput {}
}
