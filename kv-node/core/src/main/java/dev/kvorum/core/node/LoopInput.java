package dev.kvorum.core.node;

import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationInput.Received;
import dev.kvorum.core.lane.ReplicationInput.Submit;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;

/** What one event loop of a node hands over to another one. */
public sealed interface LoopInput {

    /** Input for the machine of a lane (group of shards) that the other loop drives. */
    record ForLane(ReplicationInput input, long handedMs) implements LoopInput {

        /** The input, with the time that it has waited for the other loop taken off its timeout. */
        public ReplicationInput aged(long nowMs) {
            long ageMs = nowMs - handedMs;
            if (ageMs > 0 && input instanceof Submit(long tag, ClientRequest request)) {
                return new Submit(tag, request.withTimeoutMs((int) Math.max(0, request.timeoutMs() - ageMs)));
            }
            return ageMs > 0 && input instanceof Received(var from, var message)
                    ? new Received(from, message.aged(ageMs))
                    : input;
        }
    }

    /** The answer to a client request that arrived at the other loop. */
    record Answer(long requestId, ClientReply reply) implements LoopInput {}
}
