package dev.kvorum.core.node;

import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationInput.Received;
import dev.kvorum.core.lane.ReplicationInput.Submit;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;

/**
 * A message from one event loop of a node to another. Each shard is served by one loop, so requests that arrive
 * elsewhere are passed to it, and their answers are passed back.
 */
public sealed interface LoopInput {

    /** A request, message or storage result that concerns a shard which the receiving event loop serves. */
    record ForLane(ReplicationInput input, long handedMs) implements LoopInput {

        /** The input, with the time that it spent queued between the two event loops subtracted from its timeout. */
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

    /** The answer to a client request, on its way back to the event loop that has the client's connection. */
    record Answer(long requestId, ClientReply reply) implements LoopInput {}
}
