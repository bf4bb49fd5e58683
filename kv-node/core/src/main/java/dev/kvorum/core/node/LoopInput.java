package dev.kvorum.core.node;

import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.request.ClientReply;

/** What one event loop of a node hands over to another one. */
public sealed interface LoopInput {

    /** Input for the machine of a lane that the other loop drives. */
    record ForLane(ReplicationInput input) implements LoopInput {}

    /** The answer to a client request that arrived at the other loop. */
    record Answer(long requestId, ClientReply reply) implements LoopInput {}
}
